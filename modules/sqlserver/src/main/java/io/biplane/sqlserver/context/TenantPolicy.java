package io.biplane.sqlserver.context;

import io.biplane.base.id.ClusterVersion;
import io.biplane.kv.server.ServiceMode;
import io.biplane.kv.server.TenantAccess;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.TenantCapabilities;
import io.biplane.sqlserver.record.TenantRecord;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Restrictions on a cluster's virtual clusters that the modelled system does not make by itself.
 *
 * @param enforcesCapabilities whether a shared service has only its stored capabilities in every
 *     release
 * @param isLimitedToOne whether there may be only one beside the system's, as documented. Source:
 *     docs/reference/cockroachdb-virtual-clusters.md §1.
 */
@NullMarked
public record TenantPolicy(boolean enforcesCapabilities, boolean isLimitedToOne) {
    public static final TenantPolicy DEFAULT = new TenantPolicy(false, false);

    /** Source: cockroachdb/cockroach#119211. */
    private static final ClusterVersion SHARED_HAS_ALL = new ClusterVersion(24, 1);

    /** Whether a shared service has every capability at a storage cluster version. */
    public boolean grantsAllToShared(ClusterVersion version) {
        return !enforcesCapabilities && version.isAtLeast(SHARED_HAS_ALL);
    }

    /** What the kv-server goes by for a virtual cluster, at a storage cluster version. */
    public TenantAccess access(TenantRecord tenant, ClusterVersion version) {
        ServiceMode mode = tenant.serviceMode();
        return mode == ServiceMode.SHARED && grantsAllToShared(version)
                ? TenantAccess.unrestricted(mode)
                : tenant.capabilities().access(mode);
    }

    /**
     * Those of a virtual cluster that is created with its cluster. Up to 23.2 a profile granted
     * all.
     */
    public static TenantCapabilities capabilitiesAtBoot(ClusterVersion version) {
        return version.isAtLeast(SHARED_HAS_ALL)
                ? TenantCapabilities.DEFAULT
                : TenantCapabilities.ALL;
    }

    /** Why no further virtual cluster may be added; empty if one may. Readers do not count. */
    public Optional<SqlError> refusalToAdd(Supplier<Stream<TenantRecord>> tenants) {
        if (!isLimitedToOne) {
            return Optional.empty();
        }
        return tenants.get()
                .filter(tenant -> !tenant.id().isSystem()
                        && tenant.dataState() != DataState.DROPPING
                        && tenant.replication().readerOf().isEmpty())
                .findFirst()
                .map(
                        tenant -> SqlError.of(
                                        SqlState.PROGRAM_LIMIT_EXCEEDED,
                                        "this cluster is limited to one virtual cluster beside system, and has \""
                                                + tenant.name() + "\"")
                                .hint(
                                        "Drop that one, or run without one_virtual_cluster (--one-virtual-cluster)."));
    }

    /** Fails with 54000 if no further virtual cluster may be added. */
    public void checkRoom(List<TenantRecord> tenants) {
        refusalToAdd(tenants::stream).ifPresent(refusal -> {
            throw refusal.toException();
        });
    }
}
