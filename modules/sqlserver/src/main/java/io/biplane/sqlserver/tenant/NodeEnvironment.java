package io.biplane.sqlserver.tenant;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.route.FollowerReads;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.sql.pgcatalog.SqlRole;
import io.biplane.sql.session.SessionEnvironment;
import io.biplane.sqlserver.transaction.DescriptorLeases;

import java.util.List;

/** Time and numbers for SQL: the machine's own clock, and row ids made of time and node. */
final class NodeEnvironment implements SessionEnvironment {
    private static final long NANOS_PER_MICRO = 1_000L;

    private final TenantServerSetup setup;
    private final Users users;
    private final DescriptorLeases leases;
    private final LiveSettings settings;
    private final UniqueIds rowIds;

    NodeEnvironment(
            TenantServerSetup setup, Users users, DescriptorLeases leases, LiveSettings settings) {
        this.settings = settings;
        this.setup = setup;
        this.users = users;
        this.leases = leases;
        this.rowIds = new UniqueIds(setup);
    }

    @Override
    public boolean hasDescriptorLease() {
        return leases.held().isPresent();
    }

    @Override
    public List<SqlRole> roles() {
        return users.directory().values().stream()
                .map(user -> new SqlRole(
                        user.name(),
                        user.isAdmin(),
                        user.canLogin(),
                        user.memberOf(),
                        user.roles()))
                .toList();
    }

    @Override
    public ClusterVersion release() {
        return setup.binary();
    }

    @Override
    public Timestamp now() {
        return setup.storage().clock().now();
    }

    @Override
    public long nowMicros() {
        return setup.services().wallNanos() / NANOS_PER_MICRO;
    }

    @Override
    public long followerReadLagMicros() {
        return FollowerReads.lagNanos(settings) / NANOS_PER_MICRO;
    }

    @Override
    public long uniqueRowId() {
        return rowIds.next();
    }
}
