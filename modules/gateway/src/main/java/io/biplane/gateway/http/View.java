package io.biplane.gateway.http;

import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.testbed.cluster.SimClusters;

import java.util.List;
import java.util.Optional;

/**
 * What a page shows, and to whom.
 *
 * @param status of the virtual cluster's cluster
 * @param virtualCluster whose page it is; empty for that of everything, which is an operator's
 */
record View(
        ClusterStatus status,
        Optional<ClusterStatus.VirtualCluster> virtualCluster,
        Visitor visitor) {
    /** Fields of changes that name a virtual cluster. */
    private static final List<String> NAMING = List.of("tenant", "scope");

    /** Changes of a virtual cluster's service; {@code tenant} is its number there. */
    private static final String SERVICE = "tenant.";

    /** The full name of its virtual cluster. */
    Optional<String> fullName() {
        return virtualCluster.map(own -> status.fullName(own.name()));
    }

    /** Whether it shows the virtual cluster of that full name. */
    boolean covers(String name) {
        return fullName().map(name::equals).orElse(true);
    }

    boolean isSystem() {
        return virtualCluster.filter(ClusterStatus.VirtualCluster::isSystem).isPresent();
    }

    boolean isControlPlane() {
        return isSystem() && status.isVirtualized();
    }

    /** The visitor as a user of this virtual cluster. */
    Principal principal() {
        return visitor.isOperator()
                ? Principal.ROOT
                : user().map(UserRecord::principal).orElse(Principal.PUBLIC);
    }

    boolean has(SystemPrivilege privilege) {
        return principal().isAdmin()
                || user().filter(user -> user.privileges().has(privilege.name()))
                        .isPresent();
    }

    private Optional<UserRecord> user() {
        return virtualCluster.flatMap(own -> own.user(visitor.user()));
    }

    /**
     * Whether an event is for this page: what names its virtual cluster; on the system's also what
     * names none, as nodes and ranges do, and what becomes of the others' service.
     */
    boolean shows(TraceEvent event) {
        if (virtualCluster.isEmpty()) {
            return true;
        }
        if (!SimClusters.nameIn(event.host()).equals(status.name())) {
            return false;
        }
        String own = virtualCluster.get().name();
        boolean isSystem = own.equals(ClusterStatus.SYSTEM);
        if (!(event instanceof TraceEvent.StateChanged changed)) {
            return isSystem;
        }
        if (changed.change().kind().startsWith(SERVICE)) {
            return isSystem || has(changed.change(), "name", own);
        }
        boolean isNamed = NAMING.stream().anyMatch(field -> has(changed.change(), field, own));
        return isNamed || isSystem && !isAnybodys(changed.change());
    }

    private static boolean isAnybodys(StateChange change) {
        return change.fields().stream().anyMatch(field -> NAMING.contains(field.name()));
    }

    private static boolean has(StateChange change, String name, String value) {
        return change.fields().stream()
                .anyMatch(field -> field.name().equals(name)
                        && String.valueOf(field.value()).equals(value));
    }
}
