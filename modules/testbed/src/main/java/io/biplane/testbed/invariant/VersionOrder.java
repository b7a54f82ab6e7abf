package io.biplane.testbed.invariant;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.server.ServiceMode;
import io.biplane.settings.version.Releases;
import io.biplane.sqlserver.change.FinalizationBegun;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.change.VersionRead;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.ControlState;
import io.biplane.sqlserver.tenant.VirtualClusters;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Watches in which order the virtual clusters of one cluster are finalized: none goes ahead of the
 * system, and the system goes no further than each that is served can follow in one upgrade: no
 * binary could serve it any more. A virtual cluster counts as served while every node says so, by
 * the rows it read last. What is written before its version is active, {@link VersionGates} and
 * {@link InstanceRows} find. Source: docs/reference/cockroachdb-virtual-clusters.md.
 */
public final class VersionOrder {
    private static final String SYSTEM = "system";

    /** Active versions by virtual cluster; one that was made meanwhile begins at the system's. */
    private final Map<String, ClusterVersion> active;
    /** Virtual clusters with a service, as each machine's process knows it. */
    private final Map<String, Set<String>> served = new TreeMap<>();

    /** Those of them whose service is being stopped. */
    private final Map<String, List<String>> stopping = new TreeMap<>();

    /** Those of them that are served within the nodes' processes. */
    private final Map<String, List<String>> shared = new TreeMap<>();

    /** Who had each name when a server last read its version; a name may be given again. */
    private final Map<String, TenantId> ids = new TreeMap<>();

    /**
     * Those that a node served when the system's last finalization began; it waits for no others.
     */
    private Predicate<String> isAwaited = name -> true;

    private final VersionGates gates;
    private final InstanceRows instances;
    private final FirstBreak broken;

    /**
     * A watch over one cluster.
     *
     * @param active versions at the start, by virtual cluster, {@code system} among them
     * @param activeById the same by the numbers that keys have
     * @param nowNanos the simulation's time
     */
    public VersionOrder(
            Map<String, ClusterVersion> active,
            Map<TenantId, ClusterVersion> activeById,
            LongSupplier nowNanos) {
        this.broken = new FirstBreak(nowNanos);
        this.active = new TreeMap<>(active);
        this.gates = new VersionGates(active.get(SYSTEM), broken);
        this.instances = new InstanceRows(activeById, broken);
    }

    /** The first break, in words; empty while the order was kept. */
    public Optional<String> broken() {
        return broken.text();
    }

    /** When that was, in the simulation's time. */
    public OptionalLong brokenAtNanos() {
        return broken.atNanos();
    }

    /**
     * Hears of everything it needs from now on.
     *
     * @param isOurs whether a machine is one of the cluster's
     */
    public void watch(Trace trace, Predicate<String> isOurs) {
        gates.watch(trace, isOurs);
        instances.watch(trace, isOurs);
        trace.onRareMeasurement((host, measurement) -> {
            if (measurement instanceof VersionRead read && isOurs.test(host)) {
                learn(read);
            } else if (measurement instanceof FinalizationBegun && isOurs.test(host)) {
                Set<String> names = new TreeSet<>();
                served.values().forEach(names::addAll);
                isAwaited = names::contains;
            }
        });
        trace.onStateChange(event -> {
            if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
                ended(fault.host());
            } else if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof SqlServerChange.VersionFinalized finalized
                    && isOurs.test(changed.host())) {
                finalized(finalized.virtualCluster(), finalized.version());
            }
        });
        trace.onDelivery(List.of(VirtualClusters.Control.class), event -> {
            if (event instanceof TraceEvent.Delivery delivery
                    && delivery.message() instanceof VirtualClusters.Control control
                    && isOurs.test(delivery.host())) {
                ControlState state = control.state();
                read(delivery.host(), named(state, mode -> mode != ServiceMode.NONE));
                shared.put(delivery.host(), named(state, mode -> mode == ServiceMode.SHARED));
                stopping.put(delivery.host(), named(state, mode -> mode == ServiceMode.STOPPING));
            }
        });
    }

    /**
     * Also holds each version that a node stores against the binaries of the others.
     *
     * @param members the binaries of the members that serve, by machine
     */
    public void watchBinaries(
            Trace trace, Predicate<String> isOurs, Supplier<Map<String, ClusterVersion>> members) {
        new OlderBinaries(members, broken).watch(trace, isOurs);
    }

    private static List<String> named(ControlState state, Predicate<ServiceMode> isMeant) {
        return state.tenants().values().stream()
                .filter(tenant -> !tenant.id().isSystem() && isMeant.test(tenant.serviceMode()))
                .map(TenantRecord::name)
                .toList();
    }

    /**
     * Whether a virtual cluster has a service that is not being stopped, by the rows that a node
     * has read last.
     */
    public boolean hasService(String host, String virtualCluster) {
        return virtualCluster.equals(SYSTEM)
                || served.containsKey(host)
                        && served.get(host).contains(virtualCluster)
                        && !stopping.getOrDefault(host, List.of()).contains(virtualCluster);
    }

    /**
     * The virtual clusters that a node takes to have a shared service, and that its binary can
     * serve.
     */
    public List<String> toServe(String host, ClusterVersion binary) {
        return shared.getOrDefault(host, List.of()).stream()
                .filter(name -> binary.isAtLeast(active.get(name))
                        && active.get(name).isAtLeast(Releases.minSupported(binary)))
                .toList();
    }

    /** A node has read which virtual clusters are to be served; the system is none of them. */
    public void read(String host, Collection<String> virtualClusters) {
        virtualClusters.forEach(name -> active.putIfAbsent(name, active.get(SYSTEM)));
        served.put(host, new TreeSet<>(virtualClusters));
    }

    private void learn(VersionRead read) {
        boolean isAnother = !read.tenant().equals(ids.put(read.virtualCluster(), read.tenant()));
        active.merge(
                read.virtualCluster(),
                read.version(),
                (known, now) -> isAnother || now.isAtLeast(known) ? now : known);
    }

    /**
     * The active version of a virtual cluster; empty for one that was made meanwhile and never
     * served.
     */
    public Optional<ClusterVersion> active(String virtualCluster) {
        return Optional.ofNullable(active.get(virtualCluster));
    }

    /** A machine's process is gone, and what it knew with it. */
    public void ended(String host) {
        served.remove(host);
        shared.remove(host);
    }

    /** A virtual cluster's version was raised for good. */
    public void finalized(String virtualCluster, ClusterVersion version) {
        active.put(virtualCluster, version);
        if (!active.get(SYSTEM).isAtLeast(version)) {
            broken.found("a virtual cluster was finalized ahead of the system");
        } else if (virtualCluster.equals(SYSTEM)) {
            leftBehind(version)
                    .ifPresent(name -> broken.found("the system was finalized to " + version
                            + ", and '" + name + "' at " + active.get(name) + " cannot follow"));
        }
    }

    private Optional<String> leftBehind(ClusterVersion system) {
        ClusterVersion least = Releases.minSupported(system);
        return active.keySet().stream()
                .filter(name -> !served.isEmpty()
                        && served.values().stream().allMatch(known -> known.contains(name)))
                .filter(name -> isAwaited.test(name) && !active.get(name).isAtLeast(least))
                .findFirst();
    }
}
