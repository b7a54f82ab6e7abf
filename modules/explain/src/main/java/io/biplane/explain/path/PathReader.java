package io.biplane.explain.path;

import io.biplane.base.id.RangeId;
import io.biplane.kernel.trace.Stage;
import io.biplane.kv.change.KvStage;
import io.biplane.kvserver.change.AdmissionStage;
import io.biplane.kvserver.change.Behind;
import io.biplane.kvserver.change.ReplicaStage;
import io.biplane.sqlserver.change.SqlStage;
import io.biplane.testbed.client.ClientStage;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.OperationPath.Holder;
import io.biplane.testbed.detail.OperationPath.Part;
import io.biplane.testbed.detail.OperationPath.Step;
import io.biplane.testbed.detail.RawSample;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Makes an operation's path of what its requests have reached: each mark ends the step before it.
 */
final class PathReader {
    /** Shorter waits for a processor are no step of their own. */
    private static final long QUEUED_NANOS_MIN = 10_000L;

    private final UnaryOperator<String> rangeNames;
    /** Where the path begins. */
    private final String origin;
    /** Before it the client was busy with something else. */
    private final long sentAtNanos;

    /** Who asks a replica before the path shows any question: it may begin amid a request. */
    private final String firstAsker;

    private final List<Step> steps = new ArrayList<>();
    private final TreeSet<Long> strandedSinceNanos = new TreeSet<>();
    /** What happens at the place reached; its end is not known yet. */
    private Step current;
    /** The range whose log the operation is in; names the log's steps. */
    private String range;
    /** Whether another node works on a part of the query, which its batches go back to. */
    private boolean isInFlow;

    private PathReader(
            Step first,
            List<StageReached> marks,
            String range,
            long sentAtNanos,
            UnaryOperator<String> rangeNames) {
        this.firstAsker = marks.stream()
                .filter(mark -> mark.stage() instanceof KvStage)
                .map(StageReached::host)
                .findFirst()
                .orElse("");
        this.origin = first.host();
        this.current = first;
        this.range = range;
        this.sentAtNanos = sentAtNanos;
        this.rangeNames = rangeNames;
    }

    static OperationPath read(
            PathRecorder.Followed followed, ProcessEnds ends, UnaryOperator<String> rangeNames) {
        long due = followed.operation().dueAtNanos();
        Step queued = new Step(Part.QUEUE, followed.client(), "", due, due, true, List.of());
        PathReader reader =
                new PathReader(queued, followed.marks(), "", followed.sentAtNanos(), rangeNames);
        List<Step> steps = reader.steps(
                followed.marks(),
                followed.operation().doneAtNanos(),
                followed.operation().ending() != RawSample.Ending.INFO,
                ends);
        return new OperationPath(
                followed.entry().invokedLine(),
                followed.client(),
                followed.operation(),
                followed.entry().error(),
                steps,
                List.copyOf(reader.strandedSinceNanos),
                followed.marks().stream()
                        .filter(mark -> mark.stage() == SqlStage.RERUN)
                        .map(mark -> new OperationPath.Rerun(
                                mark.atNanos(), mark.host(), mark.about().toString()))
                        .toList());
    }

    /** @param isAnswered whether it ends with a result that the client gets */
    private List<Step> steps(
            List<StageReached> marks, long end, boolean isAnswered, ProcessEnds ends) {
        StageReached before = StageReached.NONE;
        StageReached own = StageReached.NONE;
        for (StageReached mark : marks) {
            if (mark.atNanos() > end) {
                continue;
            }
            Optional<Long> endedAt = gatewayEnd(own, mark.atNanos(), ends);
            if (endedAt.isPresent()) {
                waitForGateway(own, endedAt.get(), mark.stage() != ClientStage.CONNECT);
                if (!(mark.stage() instanceof ClientStage)) {
                    continue;
                }
            }
            if (mark.stage() instanceof ClientStage || gateway(mark).isPresent()) {
                own = mark;
            } else if (mark.stage() == Forgotten.MIDDLE) {
                own = StageReached.NONE; // the client may have gone to another node meanwhile
            }
            if (mark.stage() == ReplicaStage.LATCH_FREED) {
                current = with(holders((List<?>) mark.about(), mark.atNanos()));
            }
            Optional<Part> part = part(mark);
            if (part.isEmpty()) {
                continue;
            }
            if (mark.hasQueued(QUEUED_NANOS_MIN, before)) {
                begin(
                        mark.wasHeld() ? Part.STAGE : Part.PROCESSOR,
                        mark.host(),
                        mark.wasHeld() ? word(AdmissionStage.ADMISSION_CONTROL) : mark.host(),
                        mark.atNanos() - mark.queuedNanos());
            }
            String asker = part.get() == Part.REFUSED ? lastAsker() : "";
            String host = asker.isEmpty() ? mark.host() : asker;
            begin(part.get(), host, about(mark, part.get()), mark.atNanos());
            before = mark;
        }
        Optional<Long> endedAt = gatewayEnd(own, end, ends);
        if (endedAt.isPresent()) {
            waitForGateway(own, endedAt.get(), isAnswered);
        }
        close(end);
        if (steps.isEmpty()) {
            steps.add(current);
        }
        return steps;
    }

    /**
     * When the node that a statement was sent to has ended, if it has before an instant.
     *
     * @param own the last mark of the client or its session
     */
    private static Optional<Long> gatewayEnd(StageReached own, long before, ProcessEnds ends) {
        return gateway(own).flatMap(node -> ends.first(node, own.atNanos(), before));
    }

    /**
     * From the end of a statement's node on its client waits for that node, whatever the statement
     * was waiting for, and whatever others still do for it; a machine without power tells nobody.
     *
     * @param arrives whether a result that has left does; nobody sends a lost one again
     */
    private void waitForGateway(StageReached own, long endedAtNanos, boolean arrives) {
        if (current.part() != Part.RESULT || !arrives) {
            begin(Part.ASK, origin, gateway(own).orElseThrow(), endedAtNanos);
            strandedSinceNanos.add(own.atNanos());
        }
    }

    /** The node that has a statement, if the mark says so. */
    private static Optional<String> gateway(StageReached mark) {
        if (mark.stage() == ClientStage.SEND) {
            return Optional.of(mark.about().toString());
        }
        return mark.stage() == SqlStage.EXECUTE || mark.stage() == SqlStage.PLANNED
                ? Optional.of(mark.host())
                : Optional.empty();
    }

    private Optional<Part> part(StageReached mark) {
        if (mark.stage() instanceof ClientStage stage) {
            return Optional.of(
                    switch (stage) {
                        case CONNECT -> Part.CONNECT;
                        case CONNECTED -> Part.QUEUE;
                        case SEND -> Part.SEND;
                        case THINK -> Part.THINK;
                        default -> Part.STAGE;
                    });
        } else if (mark.stage() instanceof SqlStage stage) {
            isInFlow = stage == SqlStage.FLOW_WORK;
            return switch (stage) {
                case EXECUTE, FLOW_ENDED, RERUN, COORDINATED -> Optional.of(Part.SESSION);
                case WAIT_FOR_NODE -> Optional.of(Part.NOTIFY);
                case WAIT_FOR_DESCRIPTOR_LEASE -> Optional.of(Part.DESCRIPTOR_LEASE);
                case FLOW -> Optional.of(Part.HELP);
                case FLOW_WORK -> Optional.of(Part.FLOW);
                case FLOW_ROWS -> Optional.of(Part.ANSWER);
                case RESULT -> Optional.of(Part.RESULT);
                case BATCH, COORDINATE, PLANNED -> Optional.empty();
                default -> Optional.of(Part.STAGE);
            };
        } else if (mark.stage() instanceof KvStage stage) {
            return switch (stage) {
                case ROUTE -> Optional.of(Part.ROUTE);
                case ASK -> Optional.of(Part.ASK);
                case ANSWERED -> Optional.empty();
                case FINISHED -> Optional.of(isInFlow ? Part.FLOW : Part.SESSION);
                default -> Optional.of(Part.STAGE);
            };
        } else if (mark.stage() instanceof ReplicaStage stage) {
            return part(stage);
        }
        return Optional.of(mark.stage() == Forgotten.MIDDLE ? Part.MORE : Part.STAGE);
    }

    private static Optional<Part> part(ReplicaStage stage) {
        return switch (stage) {
            case WAIT_FOR_LEASE -> Optional.of(Part.LEASE);
            case WAIT_FOR_LATCH -> Optional.of(Part.LATCH);
            case LATCH_FREED -> Optional.empty();
            case WAIT_FOR_LOCK -> Optional.of(Part.LOCK);
            case EVALUATE -> Optional.of(Part.EVALUATE);
            case READ -> Optional.of(Part.READ);
            case REPLICATE -> Optional.of(Part.PROPOSE);
            case LOG_WRITE -> Optional.of(Part.SYNC);
            case LOG_WRITTEN -> Optional.of(Part.QUORUM);
            case REFUSED -> Optional.of(Part.REFUSED);
            case ANSWERED -> Optional.of(Part.ANSWER);
            default -> Optional.of(Part.STAGE);
        };
    }

    private String about(StageReached mark, Part part) {
        return switch (part) {
            case LEASE, LATCH, LOCK, EVALUATE, QUORUM, REFUSED -> {
                Object about =
                        mark.about() instanceof Behind behind ? behind.range() : mark.about();
                range = rangeNames.apply(SimClusters.beside(mark.host(), about));
                yield range;
            }
            case PROPOSE -> range;
            case READ, SYNC, PROCESSOR, FLOW -> mark.host();
            case CONNECT, SEND, ASK, HELP, NOTIFY, DESCRIPTOR_LEASE ->
                mark.about().toString();
            case ANSWER -> mark.stage() == ReplicaStage.ANSWERED ? lastAsker() : "";
            case QUEUE, SESSION, ROUTE, RESULT, THINK, MORE -> "";
            case STAGE -> stageAndTarget(mark);
        };
    }

    private String stageAndTarget(StageReached mark) {
        String target = mark.about() instanceof RangeId id
                ? rangeNames.apply(SimClusters.beside(mark.host(), id))
                : mark.about().toString();
        String stage = word(mark.stage());
        return target.isEmpty() ? stage : stage + " for " + target;
    }

    private static String word(Stage stage) {
        return stage.name().toLowerCase(Locale.ROOT);
    }

    /** The node that has asked a replica last; empty when none has. */
    private String lastAsker() {
        if (current.part() == Part.ASK) {
            return current.host();
        }
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (steps.get(i).part() == Part.ASK) {
                return steps.get(i).host();
            }
        }
        return firstAsker;
    }

    // ------------------------------------------------------------------ latches

    /** Who had the latch, each as far as this operation waited for it. */
    private List<Holder> holders(List<?> held, long end) {
        List<Holder> holders = new ArrayList<>();
        int i = 0;
        while (i < held.size()) {
            String client = ((Holding) held.get(i)).client();
            List<StageReached> marks = new ArrayList<>();
            while (i < held.size()
                    && held.get(i) instanceof Holding one
                    && one.client().equals(client)) {
                marks.add(one.mark());
                i++;
            }
            long until = i < held.size() ? ((Holding) held.get(i)).mark().atNanos() : end;
            long from = Math.max(marks.get(0).atNanos(), current.fromNanos());
            Step first = new Step(
                    Part.EVALUATE, marks.get(0).host(), range, from, from, true, List.of());
            PathReader reader = new PathReader(first, marks, range, Long.MIN_VALUE, rangeNames);
            holders.add(new Holder(client, reader.steps(marks, until, true, ProcessEnds.NONE)));
        }
        return holders;
    }

    private Step with(List<Holder> holders) {
        return new Step(
                current.part(),
                current.host(),
                current.about(),
                current.fromNanos(),
                current.untilNanos(),
                current.isOwn(),
                holders);
    }

    // ------------------------------------------------------------------ steps

    /** From {@code at} on it is something else, unless that was so already. */
    private void begin(Part part, String host, String about, long at) {
        boolean isSame = current.part() == part
                && current.host().equals(host)
                && current.about().equals(about);
        // Without a session nobody's operation is under way.
        boolean isOwn = at >= sentAtNanos || part == Part.CONNECT || part == Part.QUEUE;
        if (isSame && current.isOwn() == isOwn) {
            return;
        }
        long from = Math.max(at, current.fromNanos());
        close(from);
        current = new Step(part, host, about, from, from, isOwn, List.of());
    }

    private void close(long at) {
        if (at > current.fromNanos()) {
            steps.add(new Step(
                    current.part(),
                    current.host(),
                    current.about(),
                    current.fromNanos(),
                    at,
                    current.isOwn(),
                    current.holders()));
        }
    }
}
