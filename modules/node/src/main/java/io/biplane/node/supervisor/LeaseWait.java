package io.biplane.node.supervisor;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.clock.HybridClock;
import io.biplane.node.change.NodeChange;
import io.biplane.sqlserver.context.CoordinatorPort;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The descriptor leases that a statement still waits for; tells of those that hold it up. */
final class LeaseWait {
    private final String virtualCluster;
    private final HybridClock clock;
    private final HostServices services;
    /** Time of the hybrid clock in nanoseconds at which each expires. */
    private final TreeMap<NodeId, Long> leases;

    private final TreeSet<NodeId> late = new TreeSet<>();

    /** Any other request than for one version waits for none. */
    LeaseWait(CoordinatorPort.Request request, HybridClock clock, HostServices services) {
        this.clock = clock;
        this.services = services;
        if (request instanceof CoordinatorPort.WaitForOneVersion wait) {
            this.virtualCluster = wait.virtualCluster();
            this.leases = new TreeMap<>(wait.leases());
        } else {
            this.virtualCluster = "";
            this.leases = new TreeMap<>();
        }
    }

    List<NodeId> holders() {
        return List.copyOf(leases.keySet());
    }

    Optional<NodeId> firstHolder() {
        return leases.keySet().stream().findFirst();
    }

    void onReleased(NodeId holder) {
        end(holder, false);
    }

    /** The time for answers is over. */
    void onLate(Consumer<NodeId> expired) {
        long nowNanos = clock.peek().wallNanos();
        for (NodeId holder : holders()) {
            if (leases.get(holder) < nowNanos) {
                end(holder, true);
                expired.accept(holder);
            } else if (late.add(holder)) {
                services.emit(new NodeChange.DescriptorLeaseAwaited(virtualCluster, holder));
            }
        }
    }

    private void end(NodeId holder, boolean hasExpired) {
        leases.remove(holder);
        if (late.remove(holder)) {
            services.emit(new NodeChange.DescriptorLeaseEnded(virtualCluster, holder, hasExpired));
        }
    }
}
