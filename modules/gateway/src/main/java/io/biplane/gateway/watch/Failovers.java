package io.biplane.gateway.watch;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.runner.LiveRun;
import io.biplane.testbed.client.Load;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.replication.ClientLedger;
import io.biplane.testbed.replication.Leg;
import io.biplane.testbed.replication.StreamAudit;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.StreamCourse;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
    private Optional<Pair> proposal = Optional.empty();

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

    private record Audited(Leg leg, long atNanos, Optional<StreamCourse.Failover> failover) {}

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
    }

    /** Proposes a stream from a virtual cluster of the first cluster, if the second has room. */
    public void propose(String source) {
        List<SimCluster> clusters = run.clusters().all();
        String copy = source.equals("system") ? "main" : source;
        if (clusters.size() == 2 && clusters.getLast().config().virtualized()) {
            String to = clusters.getLast().fullName(copy);
            proposal = Optional.of(new Pair(to, clusters.getFirst().fullName(source), to))
                    .filter(_ -> !exists(to));
        }
    }

    public List<Pair> pairs() {
        return pairs.isEmpty() ? proposal.stream().toList() : List.copyOf(pairs.values());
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
        if (cluster(pair.to()).storedTables().hasCatalog() && !exists(pair.to())) {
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

    /** The last complete failover of a pair, unless the clients stayed with its source. */
    public Optional<StreamCourse.Failover> lastFailover(Pair pair) {
        List<Leg> legs = run.streams().watch().legs(pair.name());
        Leg leg = legs.reversed().stream().filter(Leg::isComplete).findFirst().orElse(null);
        if (leg == null || ledger == null) {
            return Optional.empty();
        }
        Audited last = audits.get(pair.name());
        if (last == null || last.leg() != leg || isStale(last)) {
            List<String> loads = Stream.of(pair.from(), pair.to())
                    .flatMap(end -> run.loads().servedBy(end).stream())
                    .map(Load::config)
                    .map(config -> config.name())
                    .toList();
            StreamAudit.Zero zero = new StreamAudit.Zero(
                    run.zeroNanos(), run.streams().timestamp(0).wallNanos());
            StreamCourse course = new StreamAudit(
                            pair.name(), run.streams().watch(), ledger, loads, zero)
                    .course(run.sinceZeroNanos());
            last = new Audited(
                    leg,
                    run.sinceZeroNanos(),
                    course.legs().get(legs.indexOf(leg)).failover());
            audits.put(pair.name(), last);
        }
        return last.failover();
    }

    /** Clients write to a live source until they move, which is after the failover's end. */
    private boolean isStale(Audited last) {
        return run.sinceZeroNanos() >= last.atNanos() + SECOND_NANOS
                && last.failover()
                        .filter(one ->
                                one.outage().filter(StreamCourse.Outage::isOver).isEmpty())
                        .flatMap(StreamCourse.Failover::completion)
                        .filter(end -> last.atNanos() < end.atNanos() + FOLLOWED_NANOS)
                        .isPresent();
    }
}
