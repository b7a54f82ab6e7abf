package io.biplane.gateway.watch;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.runner.LiveRun;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.replication.ClientLedger;
import io.biplane.testbed.replication.Leg;
import io.biplane.testbed.replication.StreamAudit;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.StreamCourse;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The streams between a session's two clusters, with their failovers and what those have lost. A
 * stream that was created in SQL is tracked too, from its first status report.
 */
@NullMarked
public final class Failovers {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /** After a failover, the clients' outage is measured again for this long, until it is over. */
    private static final long FOLLOWED_NANOS = 120 * SECOND_NANOS;

    private final LiveRun run;
    private final RangeHealth ranges;
    private final FaultLog faults;
    private final Map<String, Pair> pairs = new LinkedHashMap<>();

    /** By the name of a pair. An audit reads every version, so pages share it. */
    private final Map<String, Audited> audits = new TreeMap<>();

    /** Null until there is a stream, since it keeps every operation. */
    private @Nullable ClientLedger ledger;

    /** Offered while there is no stream. */
    private Optional<TenantId> proposedSource = Optional.empty();

    /** The name that it last had; a cluster that is down has no list of names. */
    private String proposedName = "";

    private final List<Consumer<Move>> moveListeners = new ArrayList<>();
    private final Set<Leg> moved = new LinkedHashSet<>();
    private volatile Optional<Move> lastMove = Optional.empty();

    /**
     * A step has sent the clients of one virtual cluster to another.
     *
     * @param job of the stream that ended with it
     */
    public record Move(String from, String to, long job) {}

    /**
     * Two virtual clusters, by their full names, of which one replicates the other.
     *
     * @param name that of the scenario's stream, or else {@code to}
     * @param from the first primary
     */
    public record Pair(String name, String from, String to) {}

    /** Where a pair is in the cycle of replication, failover and failback. */
    public enum Stage {
        NO_STREAM,
        INITIAL_SCAN,
        REPLICATING,
        FAILED_OVER,
        FAILED_BACK
    }

    /** A complete failover, and the stream that it ended. */
    public record Outcome(Leg leg, StreamCourse.Failover failover) {}

    private record Audited(Leg leg, long atNanos, int otherCommitCount, List<Outcome> outcomes) {}

    Failovers(LiveRun run, RangeHealth ranges, FaultLog faults) {
        this.run = run;
        this.ranges = ranges;
        this.faults = faults;
        run.scenario()
                .streams()
                .forEach(stream -> add(new Pair(stream.name(), stream.from(), stream.to())));
        run.simulation().trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof ReplicationChange.StatusChanged status) {
                discover(run.clusters().of(event.host()), status);
            }
        });
        faults.onChange(window -> {
            if (isSwitch(window) && !FaultLog.isActive(window)) {
                pairs.values().stream()
                        .flatMap(pair -> leg(pair).stream())
                        .forEach(this::announceMove);
            }
        });
    }

    private void announceMove(Leg leg) {
        if (leg.hasSwitchedClients() && moved.add(leg)) {
            Move move = new Move(leg.from(), leg.to(), leg.job());
            lastMove = Optional.of(move);
            moveListeners.forEach(listener -> listener.accept(move));
        }
    }

    public void onMove(Consumer<Move> listener) {
        moveListeners.add(listener);
    }

    /** Any thread. */
    public Optional<Move> lastMove() {
        return lastMove;
    }

    /** Proposes a stream from a virtual cluster of the first cluster, if the second has room. */
    public void propose(String source) {
        List<SimCluster> clusters = run.clusters().all();
        if (clusters.size() == 2 && clusters.getLast().config().virtualized()) {
            proposedSource = clusters.getFirst().storedTables().tenantOf(source);
            proposedName = source;
            proposedSource =
                    proposedSource.filter(_ -> !exists(proposal().orElseThrow().to()));
        }
    }

    /** It follows a rename of its source, and ends with a drop. */
    private Optional<Pair> proposal() {
        SimCluster primary = run.clusters().all().getFirst();
        return proposedSource
                .flatMap(id -> primary.storedTables().hasCatalog()
                        ? nameOf(primary, id)
                        : Optional.of(proposedName))
                .map(source -> {
                    proposedName = source;
                    String to = run.clusters()
                            .all()
                            .getLast()
                            .fullName(source.equals("system") ? "main" : source);
                    return new Pair(to, primary.fullName(source), to);
                });
    }

    private static Optional<String> nameOf(SimCluster cluster, TenantId id) {
        return id.isSystem()
                ? Optional.of("system")
                : cluster.storedTables()
                        .tenants()
                        .filter(row -> row.id().equals(id))
                        .map(TenantRecord::name)
                        .findFirst();
    }

    /** The full name that an end of a stream has now. */
    public String currentName(String end, TenantId id) {
        return nameOf(cluster(end), id).map(cluster(end)::fullName).orElse(end);
    }

    /** Those without a stream are left out once their source is gone. */
    public List<Pair> pairs() {
        List<Pair> known = pairs.values().stream()
                .filter(pair -> !isGone(pair.from()) || stage(pair) != Stage.NO_STREAM)
                .toList();
        return known.isEmpty() ? proposal().stream().toList() : known;
    }

    /** Whether no virtual cluster has that name any more, as after a rename or a drop. */
    public boolean isGone(String virtualCluster) {
        return cluster(virtualCluster).storedTables().hasCatalog() && !exists(virtualCluster);
    }

    /** Whether a failover has left both virtual clusters open for writes. */
    public boolean areBothServed(Pair pair) {
        return leg(pair).filter(Leg::isComplete).isPresent()
                && Stream.of(pair.from(), pair.to())
                        .allMatch(end -> running(end)
                                .anyMatch(node -> node.isReady()
                                        && node.served().contains(run.clusters().addressOf(end))));
    }

    /** Follows a pair from now on, unless it is followed already. */
    public void follow(Pair pair) {
        if (!pair.equals(pairs.get(pair.name()))) {
            add(pair);
            run.streams().watch().watch(pair.name(), pair.from(), pair.to());
        }
    }

    private void add(Pair pair) {
        pairs.put(pair.name(), pair);
        if (ledger == null) {
            ledger = new ClientLedger(run.simulation(), run.loads()::gatewayOf);
            ledger.keepOtherCommits(run.simulation(), run::sinceZeroNanos);
            run.onOperation(ledger);
        }
    }

    private void discover(SimCluster standby, ReplicationChange.StatusChanged status) {
        boolean isKnown = pairs.values().stream()
                .flatMap(pair -> leg(pair).stream())
                .anyMatch(leg -> leg.job() == status.job() && standby == cluster(leg.to()));
        if (isKnown) {
            return;
        }
        Optional<String> to = standby.storedTables()
                .tenants()
                .filter(tenant -> tenant.id().equals(status.tenant()))
                .map(tenant -> standby.fullName(tenant.name()))
                .findFirst();
        standby.storedTables()
                .jobsOf(TenantId.SYSTEM)
                .filter(job -> job.id() == status.job())
                .map(IngestionPlan::of)
                .flatMap(plan -> run.clusters().all().stream()
                        .filter(source -> source != standby
                                && source.id().toString().equals(plan.sourceCluster()))
                        .map(source -> source.fullName(plan.sourceName())))
                .findFirst()
                .flatMap(from -> to.map(name -> new Pair(name, from, name)))
                .ifPresent(this::follow);
    }

    /** The newest ingestion job, in either direction. */
    public Optional<Leg> leg(Pair pair) {
        return run.streams().watch().leg(pair.name());
    }

    public Stage stage(Pair pair) {
        Leg leg = leg(pair).orElse(null);
        if (leg == null) {
            return exists(pair.to()) ? Stage.INITIAL_SCAN : Stage.NO_STREAM;
        }
        if (isGone(pair.to())) {
            return Stage.NO_STREAM;
        }
        if (leg.isComplete()) {
            return leg.to().equals(pair.to()) ? Stage.FAILED_OVER : Stage.FAILED_BACK;
        }
        return leg.replicatedTime().isZero() ? Stage.INITIAL_SCAN : Stage.REPLICATING;
    }

    private boolean exists(String virtualCluster) {
        return tenantOf(virtualCluster).isPresent();
    }

    private Optional<TenantId> tenantOf(String virtualCluster) {
        return cluster(virtualCluster)
                .storedTables()
                .tenantOf(run.clusters().within(virtualCluster));
    }

    private SimCluster cluster(String virtualCluster) {
        return run.clusters().of(virtualCluster);
    }

    /** Whether a step is a failover or a failback. */
    public static boolean isSwitch(FaultWindow window) {
        return List.of("failover", "failback").contains(window.action().verb());
    }

    /** The newest failover or failback step of a pair that is not over. */
    public Optional<FaultWindow> switching(Pair pair) {
        return faults.windows().reversed().stream()
                .filter(window -> isSwitch(window) && FaultLog.isActive(window))
                .filter(window -> window.label().split("[ ,]", -1)[1].equals(pair.name()))
                .findFirst();
    }

    /**
     * Why the stream into a virtual cluster cannot advance. Its job says {@code replicating} all
     * the same, until it has retried for minutes.
     */
    public Optional<String> obstacle(String standby) {
        return pairs.values().stream()
                .flatMap(pair -> leg(pair).stream())
                .filter(leg -> leg.to().equals(standby) && !leg.isComplete())
                .findFirst()
                .flatMap(leg -> outage(leg.from()).or(() -> outage(leg.to())).or(() -> cut(leg)));
    }

    /** Whether no node of a virtual cluster's cluster runs. */
    public boolean isDown(String virtualCluster) {
        return running(virtualCluster).findAny().isEmpty();
    }

    private Stream<SimNode> running(String virtualCluster) {
        return cluster(virtualCluster).nodes().stream().filter(SimNode::isRunning);
    }

    private Optional<String> outage(String virtualCluster) {
        SimCluster cluster = cluster(virtualCluster);
        if (isDown(virtualCluster)) {
            return Optional.of(cluster.name() + " is down");
        }
        return tenantOf(virtualCluster).stream()
                .flatMap(tenant -> cluster.ranges(TenantKeys.tables(tenant)).stream())
                .filter(range -> ranges.of(cluster, range) == RangeHealth.State.UNAVAILABLE)
                .findFirst()
                .map(range -> "range " + range.id() + " of " + virtualCluster + " is unavailable");
    }

    private Optional<String> cut(Leg leg) {
        boolean isLinked = running(leg.from())
                .anyMatch(source -> running(leg.to())
                        .anyMatch(standby -> Links.connect(
                                run.simulation().network(), source.name(), standby.name())));
        return isLinked ? Optional.empty() : Optional.of("the clusters cannot reach each other");
    }

    /**
     * The complete failovers of a pair, oldest first, unless the clients stayed with the source.
     */
    public List<Outcome> outcomes(Pair pair) {
        List<Leg> legs = run.streams().watch().legs(pair.name());
        Leg leg = legs.reversed().stream().filter(Leg::isComplete).findFirst().orElse(null);
        if (leg == null || ledger == null) {
            return List.of();
        }
        Audited last = audits.get(pair.name());
        if (last == null || last.leg() != leg || isStale(last, pair, ledger)) {
            List<String> loads = Stream.of(pair.from(), pair.to())
                    .flatMap(end -> run.loads().servedBy(end).stream())
                    .map(load -> load.config().name())
                    .toList();
            StreamAudit.Zero zero = new StreamAudit.Zero(
                    run.zeroNanos(), run.streams().timestamp(0).wallNanos());
            StreamCourse course = new StreamAudit(
                            pair.name(), run.streams().watch(), ledger, loads, zero)
                    .course(run.sinceZeroNanos());
            last = new Audited(
                    leg,
                    run.sinceZeroNanos(),
                    ledger.otherCommitCount(),
                    IntStream.range(0, legs.size())
                            .boxed()
                            .filter(i -> legs.get(i).isComplete())
                            .flatMap(i -> course
                                    .legs()
                                    .get(i)
                                    .failover()
                                    .map(failover -> new Outcome(legs.get(i), failover))
                                    .stream())
                            .toList());
            audits.put(pair.name(), last);
        }
        return last.outcomes();
    }

    /** Loads write to a live source until they move, and other clients for as long as it serves. */
    private boolean isStale(Audited last, Pair pair, ClientLedger commits) {
        boolean areLoadsMoving = last.outcomes().stream()
                .filter(outcome -> outcome.leg() == last.leg())
                .map(Outcome::failover)
                .filter(one -> one.outage().filter(StreamCourse.Outage::isOver).isEmpty())
                .flatMap(one -> one.completion().stream())
                .anyMatch(end -> last.atNanos() < end.atNanos() + FOLLOWED_NANOS);
        return run.sinceZeroNanos() >= last.atNanos() + SECOND_NANOS
                && (areLoadsMoving
                        || commits.otherCommitCount() > last.otherCommitCount()
                                && areBothServed(pair));
    }
}
