package io.biplane.gateway.http;

import io.biplane.kernel.trace.TraceEvent;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;

import org.jspecify.annotations.NullMarked;

import java.util.Map;
import java.util.stream.Collectors;

/** The names of the virtual clusters that an event refers to by id. */
@NullMarked
final class TenantNames {
    private TenantNames() {}

    /** Full names by id, as they are now. The simulation's thread. */
    static Map<String, String> of(TraceEvent event, SimClusters clusters) {
        if (!(event instanceof TraceEvent.StateChanged changed
                && changed.change() instanceof ReplicationChange)) {
            return Map.of();
        }
        SimCluster cluster = clusters.of(event.host());
        return cluster.storedTables()
                .tenants()
                .collect(Collectors.toMap(
                        tenant -> String.valueOf(tenant.id().value()),
                        tenant -> cluster.fullName(tenant.name())));
    }
}
