package io.biplane.gateway.watch;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.Keyspace;
import io.biplane.runner.LiveRun;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.tenant.TenantServerProtocol;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What each plane can do right now. Once a second, one SQL server of each virtual cluster sends the
 * request of each {@link Ability}. A probe fails if it is refused, or has no answer within that
 * second.
 */
public final class Probes {
    private static final long INTERVAL_NANOS = 1_000_000_000L;

    private final LiveRun run;
    private final RangeHealth ranges;
    /** The virtual clusters that have ever served. */
    private final TreeMap<String, Plane> planes = new TreeMap<>();

    private final List<Consumer<State>> listeners = new ArrayList<>();
    private boolean isRunning;

    /**
     * An ability's state, from when it was noticed until the next one.
     *
     * @param failure why it does not work; empty if it works
     */
    public record State(
            String virtualCluster, Ability ability, long sinceNanos, Optional<String> failure) {
        public boolean works() {
            return failure.isEmpty();
        }
    }

    private record Plane(
            SimCluster cluster, TenantId tenant, String name, Map<Ability, Probe> probes) {}

    private final class Probe {
        private final String virtualCluster;
        private final Ability ability;
        private Optional<State> last = Optional.empty();
        private long sent;
        private boolean isPending;

        Probe(String virtualCluster, Ability ability) {
            this.virtualCluster = virtualCluster;
            this.ability = ability;
        }

        void send(Plane plane, Optional<SimNode> node) {
            if (isPending && node.isPresent()) {
                record(Optional.of("no answer within 1 s"));
            }
            long number = ++sent;
            isPending = node.isPresent();
            if (node.isEmpty()) {
                record(Optional.of("no SQL server is running"));
                return;
            }
            node.get()
                    .probe(
                            plane.name(),
                            new TenantServerProtocol.Probe(ability::request, failure -> {
                                if (number == sent) {
                                    isPending = false;
                                    record(failure.or(() -> refusal(plane.cluster())));
                                }
                            }));
        }

        /** A request can succeed where the statement that it stands for is refused. */
        private Optional<String> refusal(SimCluster cluster) {
            if (ability == Ability.LOG_IN) {
                return Balancer.obstacle(cluster);
            }
            return ability == Ability.CREATE_VIRTUAL_CLUSTER
                    ? cluster.config()
                            .policy()
                            .refusalToAdd(cluster.storedTables()::tenants)
                            .map(SqlError::message)
                            .or(() -> obstacleToSplit(cluster))
                    : Optional.empty();
        }

        private void record(Optional<String> failure) {
            if (last().filter(state -> state.failure().equals(failure)).isPresent()) {
                return;
            }
            boolean isNews = last().map(State::works).orElse(true) != failure.isEmpty();
            State state = new State(virtualCluster, ability, run.sinceZeroNanos(), failure);
            last = Optional.of(state);
            if (isNews) {
                listeners.forEach(listener -> listener.accept(state));
            }
        }

        Optional<State> last() {
            return last;
        }
    }

    Probes(LiveRun run, RangeHealth ranges) {
        this.ranges = ranges;
        this.run = run;
        run.simulation().trace().onStateChange(this::onEvent);
    }

    /**
     * A new virtual cluster is split off the last range. That takes a range id, and updates meta.
     */
    private Optional<String> obstacleToSplit(SimCluster cluster) {
        List<RangeDescriptor> all = cluster.ranges();
        return all.stream()
                .filter(range -> range.equals(all.getLast())
                        || range.span().contains(Keyspace.META.start())
                        || range.span().contains(Keyspace.LAST_RANGE_ID))
                .filter(range -> ranges.of(cluster, range) == RangeHealth.State.UNAVAILABLE)
                .findFirst()
                .map(range ->
                        "splitting off its range needs " + range.id() + ", which is unavailable");
    }

    /** The abilities that are probed in a virtual cluster. */
    public static List<Ability> abilitiesOf(SimCluster cluster, TenantId tenant) {
        boolean isControlPlane = tenant.isSystem() && cluster.config().virtualized();
        return Arrays.stream(Ability.values())
                .filter(ability -> isControlPlane || ability != Ability.CREATE_VIRTUAL_CLUSTER)
                .toList();
    }

    private void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.StateChanged changed
                && changed.change() instanceof SqlServerChange.TenantStarted started) {
            String name = SimClusters.beside(event.host(), started.name());
            Plane known = planes.get(name);
            if (known == null || !known.tenant().equals(started.tenant())) {
                SimCluster cluster = run.clusters().of(event.host());
                Map<Ability, Probe> probes = new EnumMap<>(Ability.class);
                abilitiesOf(cluster, started.tenant())
                        .forEach(ability -> probes.put(ability, new Probe(name, ability)));
                planes.put(name, new Plane(cluster, started.tenant(), started.name(), probes));
            }
        }
    }

    /** Probes from now on. This changes the run, so a replay must call it at the same step. */
    public void start() {
        if (!isRunning) {
            isRunning = true;
            run.simulation().after(0, this::round);
        }
    }

    private void round() {
        for (Plane plane : planes.values()) {
            Optional<SimNode> node = Availability.toAsk(
                            plane.cluster(), one -> one.served().contains(plane.name()))
                    .filter(one -> one.served().contains(plane.name()));
            plane.probes().values().forEach(probe -> probe.send(plane, node));
        }
        run.simulation().after(INTERVAL_NANOS, this::round);
    }

    /** Calls the listener when an ability stops working, and when it works again. */
    public void onChange(Consumer<State> listener) {
        listeners.add(listener);
    }

    /** The current state; empty if it has not been probed. */
    public Optional<State> state(String virtualCluster, Ability ability) {
        return probe(virtualCluster, ability).flatMap(Probe::last);
    }

    private Optional<Probe> probe(String virtualCluster, Ability ability) {
        return Optional.ofNullable(planes.get(virtualCluster))
                .map(plane -> plane.probes().get(ability));
    }
}
