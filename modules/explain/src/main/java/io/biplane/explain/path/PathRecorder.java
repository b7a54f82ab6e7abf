package io.biplane.explain.path;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.trace.Causes;
import io.biplane.kernel.trace.RequestTracer;
import io.biplane.kernel.trace.Stage;
import io.biplane.kvserver.change.ReplicaStage;
import io.biplane.testbed.client.OperationListener;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.CauseListener;
import io.biplane.testbed.detail.Following;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.detail.Waited;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.verdict.Phases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Follows every operation of a run through the layers, and keeps the way of the slowest of each
 * load and tenth of a second, and of one that is asked for. Costs nothing until it is told to
 * follow.
 */
public final class PathRecorder implements RequestTracer {
    /**
     * Of the operations due in so long a time, the slowest of a load is kept. Our choice: shorter
     * than any phase worth reading.
     */
    private static final long KEPT_EVERY_NANOS = 100_000_000L;
    /**
     * From here on a wait for a processor counts. Our choice: several times what a request's work
     * takes.
     */
    private static final long QUEUED_NANOS_MIN = 1_000_000L;
    /**
     * From here on a log write counts as a wait for the disk. Our choice: several times a usual
     * sync.
     */
    private static final long SYNC_NANOS_MIN = 10_000_000L;

    private final Requests requests;
    /** Those that ended ok: by load, then by when they were due. */
    private final Map<String, TreeMap<Long, Followed>> answered = new TreeMap<>();
    /** The others. */
    private final Map<String, TreeMap<Long, Followed>> failed = new TreeMap<>();

    /** When steps fired or were complete. */
    private final TreeSet<Long> edges = new TreeSet<>();
    /** Due times at which the phase that an operation counts in may change. */
    private final TreeSet<Long> cuts = new TreeSet<>();
    /** A tenth of a second may lie in two phases, each with its own slowest operation. */
    private final Map<Stretch, Followed> betweenSteps = new LinkedHashMap<>();

    /** Operations that count in the same phase. */
    private record Stretch(String load, RawSample.Ending ending, long cutNanos, long edgeNanos) {}

    private final Losses losses;
    private final WaitListener waits;
    private final ProcessEnds ends;
    private final Following following;
    private Optional<Followed> wanted = Optional.empty();
    private long zeroNanos;
    private Causes causes = new Causes();

    /**
     * An operation that is over.
     *
     * @param entry where it stands in the history
     * @param sentAtNanos when it was first sent; its end when it never was
     */
    record Followed(
            OperationListener.Entry entry,
            String client,
            RawSample operation,
            long sentAtNanos,
            List<StageReached> marks) {}

    /**
     * A recorder for one run.
     *
     * @param losses is told what the network loses
     * @param waits is told what requests wait for
     * @param ends is asked when a path is read
     * @param following which operations are kept in any case
     * @param machineOf where a node runs at the moment, by a machine of its cluster
     */
    public PathRecorder(
            Losses losses,
            WaitListener waits,
            ProcessEnds ends,
            Following following,
            BiFunction<String, NodeId, String> machineOf) {
        this.requests = new Requests(machineOf);
        this.ends = ends;
        this.waits = waits;
        this.losses = losses;
        this.following = following;
    }

    /** Hears of each wait of an operation's request, to be counted. */
    @FunctionalInterface
    public interface WaitListener {
        void waited(Waited what, String host, long atNanos);
    }

    /**
     * Says when the run's zero is, in simulation time.
     *
     * @param runs what led to what is carried out in it
     */
    public void startAt(long simulationNanos, Causes runs) {
        zeroNanos = simulationNanos;
        causes = runs;
    }

    @Override
    public void reached(
            long atNanos,
            String host,
            long queuedNanos,
            boolean wasHeld,
            Stage stage,
            Object request,
            Object about) {
        StageReached mark = new StageReached(
                atNanos - zeroNanos, queuedNanos, stage, host, about, causes.now(), wasHeld);
        requests.add(mark, request).ifPresent(before -> count(before, mark));
    }

    private void count(Requests.Added before, StageReached mark) {
        long at = mark.atNanos();
        Stage stage = mark.stage();
        if (mark.hasQueued(QUEUED_NANOS_MIN, before.latest())) {
            waits.waited(Waited.PROCESSOR, mark.host(), at);
        }
        if (stage == ReplicaStage.WAIT_FOR_LEASE) {
            waits.waited(Waited.LEASE, mark.host(), at);
        } else if (stage == ReplicaStage.WAIT_FOR_LATCH) {
            waits.waited(Waited.LATCH, mark.host(), at);
        } else if (stage == ReplicaStage.REFUSED) {
            waits.waited(Waited.RETRY, mark.host(), at);
        } else if (stage == ReplicaStage.LOG_WRITTEN
                && at - before.sameWay().atNanos() >= SYNC_NANOS_MIN) {
            waits.waited(Waited.DISK, mark.host(), at);
        }
    }

    @Override
    public void lost(long atNanos, String from, String to, String verdict) {
        losses.lost(atNanos - zeroNanos, from, to, verdict);
    }

    /**
     * An operation is about to be sent for the first time: what was over before it was due does not
     * concern it.
     */
    public void begins(String client, long dueAtNanos) {
        requests.forgetBefore(client, dueAtNanos);
    }

    /**
     * An operation is over.
     *
     * @param entry where it stands in {@code history.jsonl}
     */
    public void ended(
            String client, RawSample operation, long sentAtNanos, OperationListener.Entry entry) {
        if (!following.isOn()) {
            return;
        }
        int line = following.line().orElse(-1);
        boolean isWanted = line == entry.invokedLine() || line == entry.endedLine();
        TreeMap<Long, Followed> ofLoad = (operation.ending() == RawSample.Ending.OK
                        ? answered
                        : failed)
                .computeIfAbsent(operation.load(), load -> new TreeMap<>());
        long bucket = operation.dueAtNanos() / KEPT_EVERY_NANOS;
        Followed best = ofLoad.get(bucket);
        boolean isSlowest =
                best == null || operation.responseNanos() > best.operation().responseNanos();
        Stretch stretch = new Stretch(
                operation.load(),
                operation.ending(),
                Objects.requireNonNullElse(cuts.floor(operation.dueAtNanos()), -1L),
                Objects.requireNonNullElse(edges.floor(operation.doneAtNanos()), -1L));
        Followed rival = betweenSteps.get(stretch);
        boolean isSlowestOfStretch =
                rival == null || operation.responseNanos() > rival.operation().responseNanos();
        if (isWanted || isSlowest || isSlowestOfStretch || following.causes().isPresent()) {
            Followed followed = new Followed(
                    entry,
                    client,
                    operation,
                    sentAtNanos,
                    requests.marks(client, operation.doneAtNanos()));
            if (isSlowest) {
                ofLoad.put(bucket, followed);
            }
            if (isSlowestOfStretch) {
                betweenSteps.put(stretch, followed);
            }
            if (isWanted) {
                wanted = Optional.of(followed);
            }
            following.causes().ifPresent(listener -> tell(listener, followed));
        }
        requests.ended(client);
    }

    private void tell(CauseListener listener, Followed followed) {
        IntStream steps = followed.marks().stream().mapToInt(mark -> (int) mark.cause());
        listener.ended(
                new CauseListener.Operation(
                        followed.entry().invokedLine(),
                        followed.entry().endedLine(),
                        followed.client(),
                        followed.operation(),
                        requests.transactions(followed.client()),
                        ranges(followed.marks())),
                IntStream.concat(steps, IntStream.of((int) causes.now())).toArray(),
                rangeNames -> PathReader.read(followed, ends, rangeNames));
    }

    private static List<String> ranges(List<StageReached> marks) {
        return marks.stream()
                .filter(mark -> mark.about() instanceof RangeId)
                .map(mark -> SimClusters.beside(mark.host(), mark.about()))
                .distinct()
                .toList();
    }

    /** The operations that were asked for, as far as they ended. */
    public List<OperationPath> wanted(UnaryOperator<String> rangeNames) {
        List<Followed> found = new ArrayList<>(wanted.stream().toList());
        following
                .atNanos()
                .ifPresent(at -> kept().stream()
                        .filter(each -> each.operation().dueAtNanos() <= at
                                && each.operation().doneAtNanos() >= at)
                        .collect(Collectors.groupingBy(
                                each -> each.operation().load(),
                                TreeMap::new,
                                Collectors.maxBy(Comparator.comparingLong(
                                        each -> each.operation().responseNanos()))))
                        .values()
                        .forEach(slowest -> slowest.ifPresent(found::add)));
        return found.stream()
                .map(each -> PathReader.read(each, ends, rangeNames))
                .toList();
    }

    /** The slowest operations, load by load, in order of when they were due; call at the end. */
    public List<OperationPath> slowest(UnaryOperator<String> rangeNames) {
        return read(kept(), rangeNames);
    }

    private List<OperationPath> read(List<Followed> operations, UnaryOperator<String> rangeNames) {
        // A name is searched among all tables, and thousands of marks ask for a few.
        Map<String, String> names = new TreeMap<>();
        return operations.stream()
                .map(followed -> PathReader.read(
                        followed, ends, range -> names.computeIfAbsent(range, rangeNames)))
                .toList();
    }

    /** A step has fired or is complete, at an instant since the run's zero. */
    public void stepEdge(long atNanos) {
        edges.add(atNanos);
        // A step catches operations that were due shortly before it; see Phases.caught.
        long outageNanos = Silences.OUTAGE_NANOS_MIN;
        cuts.addAll(List.of(
                atNanos - outageNanos + 1,
                atNanos - Phases.HANGS_NANOS,
                atNanos,
                atNanos + outageNanos));
    }

    /** With {@link #slowest}, these include the slowest operation of each phase and load. */
    public List<OperationPath> slowestBetweenSteps(UnaryOperator<String> rangeNames) {
        return read(List.copyOf(betweenSteps.values()), rangeNames);
    }

    private List<Followed> kept() {
        List<Followed> kept = new ArrayList<>();
        answered.values().forEach(ofLoad -> kept.addAll(ofLoad.values()));
        failed.values().forEach(ofLoad -> kept.addAll(ofLoad.values()));
        return kept;
    }
}
