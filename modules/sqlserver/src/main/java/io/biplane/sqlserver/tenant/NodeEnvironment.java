package io.biplane.sqlserver.tenant;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.SimRandom;
import io.biplane.kv.route.FollowerReads;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.pgcatalog.SqlRole;
import io.biplane.sql.session.SessionEnvironment;
import io.biplane.sqlserver.transaction.DescriptorLeases;

import java.util.List;
import java.util.Optional;

/** Time and numbers for SQL: the machine's own clock, and row ids made of time and node. */
final class NodeEnvironment implements SessionEnvironment {
    private static final long NANOS_PER_MICRO = 1_000L;

    private static final Setting<Boolean> READ_COMMITTED =
            Setting.bool("sql.txn.read_committed_isolation.enabled", SettingScope.APPLICATION);
    private static final Setting<Boolean> CHECKS_RANDOM_UUIDS = Setting.bool(
            "sql.optimizer.uniqueness_checks_for_gen_random_uuid.enabled",
            SettingScope.APPLICATION);
    /**
     * Before this release the level is a preview and off. Source: CockroachDB "Read Committed
     * Transactions".
     */
    private static final ClusterVersion READ_COMMITTED_SINCE = new ClusterVersion(24, 1);

    private final TenantServerSetup setup;
    private final ServerState state;
    private final DescriptorLeases leases;
    private final LiveSettings settings;
    private final UniqueIds rowIds;

    NodeEnvironment(TenantServerSetup setup, ServerState state, DescriptorLeases leases) {
        this.settings = state.live();
        this.setup = setup;
        this.state = state;
        this.leases = leases;
        this.rowIds = new UniqueIds(setup);
    }

    @Override
    public boolean hasDescriptorLease() {
        // A reader's lease does not cover the descriptors of its standby.
        return leases.held().isPresent() && state.readerTime().isEmpty();
    }

    @Override
    public Optional<Timestamp> readerTime() {
        return state.readerTime();
    }

    @Override
    public List<SqlRole> roles() {
        return state.users().directory().values().stream()
                .map(user -> new SqlRole(
                        user.name(),
                        user.isAdmin(),
                        user.canLogin(),
                        user.memberOf(),
                        user.roles()))
                .toList();
    }

    @Override
    public int nodeId() {
        return setup.node().value();
    }

    @Override
    public boolean allowsReadCommitted() {
        return setup.binary().isAtLeast(READ_COMMITTED_SINCE)
                && READ_COMMITTED.in(settings.current());
    }

    @Override
    public boolean checksRandomUuids() {
        return CHECKS_RANDOM_UUIDS.in(settings.current());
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

    /** One stream a host: its virtual clusters share it, and a restart continues it. */
    @Override
    public SimRandom random() {
        return setup.services().random("sql.random");
    }
}
