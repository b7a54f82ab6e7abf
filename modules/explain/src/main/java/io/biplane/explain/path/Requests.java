package io.biplane.explain.path;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.change.Asked;
import io.biplane.kv.change.KvStage;
import io.biplane.kvserver.change.Behind;
import io.biplane.kvserver.change.Proposed;
import io.biplane.kvserver.change.ReplicaStage;
import io.biplane.sqlserver.change.SqlStage;
import io.biplane.sqlserver.session.Given;
import io.biplane.sqlserver.session.StatementId;
import io.biplane.testbed.client.ClientStage;
import io.biplane.testbed.cluster.SimClusters;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Which request belongs to which client's operation, while it is under way. A request is known by
 * the id its layer gives it, a batch's part at one range by both.
 */
final class Requests {
    /**
     * Requests of a client that outlive their operation and are still known, as others may wait for
     * them. Our choice.
     */
    private static final int LEFT_MAX = 64;

    private final Map<String, Way> clients = new LinkedHashMap<>();
    /**
     * By machine, the ways of its cluster's requests by their ids: an id says nothing outside its
     * cluster.
     */
    private final Map<String, Map<Object, Way>> ways = new LinkedHashMap<>();

    /** By client, oldest first. */
    private final Map<String, List<Sent>> sent = new LinkedHashMap<>();

    /** By client. */
    private final Map<String, Newest> newest = new LinkedHashMap<>();

    private final BiFunction<String, NodeId, String> machineOf;

    /** @param machineOf where a node runs now, by a machine of its cluster */
    Requests(BiFunction<String, NodeId, String> machineOf) {
        this.machineOf = machineOf;
    }

    /**
     * The last statement of a client that a session has begun.
     *
     * @param isGivenUp whether the client has left that session
     */
    private record Newest(long requestId, boolean isGivenUp) {}

    /**
     * A request of a client.
     *
     * @param host a machine of the cluster that it went to; a failover moves a client to another
     */
    private record Sent(Object id, String host) {}

    /** A batch's part at one range. */
    private record Part(Object batch, RangeId range) {
        // Written out: a record's own goes through method handles, slow in short runs.
        @Override
        public boolean equals(Object other) {
            return other instanceof Part part
                    && part.range.equals(range)
                    && part.batch.equals(batch);
        }

        @Override
        public int hashCode() {
            return 31 * batch.hashCode() + range.hashCode();
        }
    }

    /** Adds a mark to the way of the request that has reached it. */
    Optional<Added> add(StageReached mark, Object request) {
        return wayOf(mark, request).map(way -> {
            StageReached before = way.last();
            StageReached latest = way.latest();
            way.add(
                    mark.stage() == ReplicaStage.LATCH_FREED
                            ? mark.about(held((Behind) mark.about(), before, mark.atNanos()))
                            : withMachine(mark));
            return new Added(before, latest);
        });
    }

    /** A node may be on another machine by the time its path is read. */
    private StageReached withMachine(StageReached mark) {
        Object about = mark.about();
        if (about instanceof Asked asked) {
            about = asked.target();
        } else if (about instanceof Given given) {
            about = given.node();
        }
        return about instanceof NodeId node ? mark.about(machineOf.apply(mark.host(), node)) : mark;
    }

    /**
     * What came before a mark.
     *
     * @param sameWay the last of the same request
     * @param latest the last of the operation
     */
    record Added(StageReached sameWay, StageReached latest) {}

    /**
     * The way to add a mark to; empty for the cluster's own requests, and if nothing is left to
     * add.
     */
    private Optional<Way> wayOf(StageReached mark, Object request) {
        if (mark.stage() instanceof ClientStage) {
            String client = (String) request;
            if (mark.stage() == ClientStage.CONNECT) {
                newest.computeIfPresent(client, (same, last) -> new Newest(last.requestId(), true));
            }
            return Optional.of(clients.computeIfAbsent(client, Way::new));
        } else if (mark.stage() instanceof SqlStage stage) {
            return switch (stage) {
                case EXECUTE -> sender(mark, begun((StatementId) request));
                case PLANNED, RERUN, RESULT -> sender(mark, request);
                case BATCH, COORDINATE -> {
                    sender(mark, mark.about()).ifPresent(from -> begin(request, from, mark));
                    yield Optional.empty();
                }
                case FLOW ->
                    sender(mark, ((Given) mark.about()).statement())
                            .map(from -> begin(request, from, mark));
                case FLOW_WORK, FLOW_ROWS, FLOW_ENDED -> known(mark, request);
                case WAIT_FOR_NODE, WAIT_FOR_DESCRIPTOR_LEASE, COORDINATED -> known(mark, request);
                default -> addUnlisted(mark, request);
            };
        } else if (mark.stage() instanceof KvStage stage) {
            return switch (stage) {
                case ROUTE, FINISHED -> known(mark, request);
                case ASK, ANSWERED -> part(request, ((Asked) mark.about()).range(), mark);
                default -> addUnlisted(mark, request);
            };
        }
        if (!(mark.stage() instanceof ReplicaStage stage)) {
            return addUnlisted(mark, request);
        }
        return switch (stage) {
            case WAIT_FOR_LEASE, WAIT_FOR_LOCK, EVALUATE, READ, REFUSED, ANSWERED ->
                part(request, (RangeId) mark.about(), mark);
            case WAIT_FOR_LATCH, LATCH_FREED ->
                part(request, ((Behind) mark.about()).range(), mark);
            case REPLICATE -> {
                Proposed proposed = (Proposed) mark.about();
                Optional<Way> part = part(request, proposed.range(), mark);
                part.ifPresent(way -> know(mark, proposed.id(), way));
                yield part;
            }
            case LOG_WRITE, LOG_WRITTEN ->
                known(mark, request).filter(way -> isOfProposer(mark, way));
            default -> addUnlisted(mark, request);
        };
    }

    /** Adds a stage without a rule to its request's way, unless that request is over. */
    private Optional<Way> addUnlisted(StageReached mark, Object request) {
        Object target = withMachine(mark).about();
        Object about = target instanceof RangeId ? target : target.toString();
        sender(mark, request)
                .or(() -> Optional.ofNullable(clients.get(request)))
                .filter(way -> !way.isOver())
                .map(way -> request instanceof TxnId ? partOf(way, request, mark) : way)
                .ifPresent(way -> way.add(new StageReached(
                        mark.atNanos(),
                        mark.queuedNanos(),
                        new UnlistedStage(mark.stage().name()),
                        mark.host(),
                        about,
                        mark.cause(),
                        mark.wasHeld())));
        return Optional.empty();
    }

    /** A batch waits in its part at the range that the mark names, or else at the mark's host. */
    private Way partOf(Way batch, Object id, StageReached mark) {
        Optional<Way> named = mark.about() instanceof RangeId range
                ? known(mark, new Part(id, range))
                : Optional.empty();
        return named.orElseGet(() -> batch.partAt(mark.host()));
    }

    /** Only the proposer's log writes are steps; the others' are what it waits for then. */
    private static boolean isOfProposer(StageReached mark, Way way) {
        StageReached last = way.last();
        boolean isInLog = last.stage() == ReplicaStage.REPLICATE
                || last.stage() == ReplicaStage.LOG_WRITE
                || last.stage() == ReplicaStage.LOG_WRITTEN;
        return isInLog && last.host().equals(mark.host());
    }

    /** Who sent a batch or a question, or opened a flow: a statement, or a flow. */
    private Optional<Way> sender(StageReached mark, Object id) {
        return id instanceof StatementId statement
                ? Optional.ofNullable(clients.get(statement.client()))
                        .map(way -> isAwaited(statement) ? way : new Way(statement.client()))
                : known(mark, id);
    }

    private StatementId begun(StatementId statement) {
        newest.merge(
                statement.client(),
                new Newest(statement.requestId(), false),
                (before, now) -> now.requestId() > before.requestId() ? now : before);
        return statement;
    }

    /**
     * A session may go on with a statement that its client has given up. That is no part of the
     * client's later operations, though others may wait for its latches.
     */
    private boolean isAwaited(StatementId statement) {
        Newest last = newest.get(statement.client());
        return last == null || last.requestId() == statement.requestId() && !last.isGivenUp();
    }

    private Optional<Way> known(StageReached mark, Object id) {
        return Optional.ofNullable(waysBeside(mark.host()).get(id));
    }

    private Map<Object, Way> waysBeside(String host) {
        Map<Object, Way> known = ways.get(host);
        if (known == null) {
            String cluster = SimClusters.nameIn(host);
            known = ways.entrySet().stream()
                    .filter(other -> SimClusters.nameIn(other.getKey()).equals(cluster))
                    .findFirst()
                    .map(Map.Entry::getValue)
                    .orElseGet(LinkedHashMap::new);
            ways.put(host, known);
        }
        return known;
    }

    private Optional<Way> part(Object batch, RangeId range, StageReached mark) {
        Part id = new Part(batch, range);
        Optional<Way> part = known(mark, id);
        return part.isPresent() ? part : known(mark, batch).map(whole -> begin(id, whole, mark));
    }

    private Way begin(Object id, Way from, StageReached mark) {
        Way way = new Way(from, mark.atNanos());
        from.add(way);
        know(mark, id, way);
        return way;
    }

    /**
     * A node that has started again may give an id a second time; it is the newer request's then.
     */
    private void know(StageReached mark, Object id, Way way) {
        Map<Object, Way> known = waysBeside(mark.host());
        Way before = known.put(id, way);
        if (before != null) {
            sent.get(before.client())
                    .removeIf(old -> old.id().equals(id)
                            && SimClusters.nameIn(old.host())
                                    .equals(SimClusters.nameIn(mark.host())));
        }
        sent.computeIfAbsent(way.client(), client -> new ArrayList<>())
                .add(new Sent(id, mark.host()));
    }

    // ------------------------------------------------------------------ latches

    /**
     * What the one that had a latch did while another waited for it. What it waited for itself
     * stands in its place.
     */
    private List<Holding> held(Behind behind, StageReached waiting, long until) {
        Optional<Way> holder = behind.batch().flatMap(batch -> known(waiting, batch));
        Holdings held = Holdings.of(List.of());
        if (holder.isPresent()) {
            for (StageReached mark : holder.get().critical(until)) {
                held = mark.stage() == ReplicaStage.LATCH_FREED
                        ? withWait(held, (Holdings) mark.about(), waiting.atNanos())
                        : held.plus(new Holding(holder.get().client(), mark));
            }
        }
        return held.since(waiting.atNanos());
    }

    /** Replaces the last holding, a wait, by what it waited for. */
    private static Holdings withWait(Holdings held, Holdings awaited, long sinceNanos) {
        List<Holding> before = held.subList(0, held.size() - 1);
        if (!awaited.isEmpty()
                && awaited.get(0).mark().atNanos() <= sinceNanos
                && before.stream().allMatch(one -> one.mark().atNanos() <= sinceNanos)) {
            return awaited;
        }
        return Holdings.of(Stream.concat(before.stream(), awaited.stream()).toList());
    }

    // ------------------------------------------------------------------ operations

    /** What was over before {@code at} does not concern the client's next operation. */
    void forgetBefore(String client, long at) {
        Way way = clients.get(client);
        if (way != null) {
            way.forgetBefore(at);
        }
    }

    /** What decided how long a client's operation took that ended at {@code end}. */
    List<StageReached> marks(String client, long end) {
        Way way = clients.get(client);
        if (way == null) {
            return List.of();
        }
        List<StageReached> marks = way.critical(end);
        StageReached last = marks.isEmpty() ? StageReached.NONE : marks.get(marks.size() - 1);
        if (last.about() instanceof Behind behind) {
            marks.add(new StageReached(
                    end, 0, ReplicaStage.LATCH_FREED, last.host(), held(behind, last, end)));
        }
        return marks;
    }

    /** The transactions whose batches a client's operation has sent. */
    List<TxnId> transactions(String client) {
        return sent.getOrDefault(client, List.of()).stream()
                .map(Sent::id)
                .filter(TxnId.class::isInstance)
                .map(TxnId.class::cast)
                .toList();
    }

    /** Forgets what the client's operation has asked for, as far as it is over. */
    void ended(String client) {
        List<Sent> left = sent.get(client);
        if (left == null) {
            return;
        }
        left.removeIf(request -> {
            Map<Object, Way> known = waysBeside(request.host());
            boolean isOver = known.get(request.id()).isOver();
            if (isOver) {
                known.remove(request.id());
            }
            return isOver;
        });
        while (left.size() > LEFT_MAX) {
            Sent oldest = left.remove(0);
            waysBeside(oldest.host()).remove(oldest.id());
        }
    }
}
