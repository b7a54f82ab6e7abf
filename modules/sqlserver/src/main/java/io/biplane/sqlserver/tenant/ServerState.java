package io.biplane.sqlserver.tenant;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.Capability;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sqlserver.change.SettingsKnown;
import io.biplane.sqlserver.context.RemoteAccess;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.context.TenantPolicy;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.zone.ZoneDefaults;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a tenant server knows: its rows as last read, what the system virtual cluster imposes.
 * Written by the server's actor, read by its sessions, which run on the same thread and only
 * between the actor's own messages.
 */
final class ServerState implements ServerView {
    private final TenantServerSetup setup;
    private final TenantRecord record;
    private final Users users;
    private final LiveSettings live;
    private final UniqueIds ids;
    private final CatalogStore catalogStore;
    private final JobTable jobTable;
    private Known known;
    private Phase phase = Phase.STARTING;

    /** Present in a reader virtual cluster, from its first poll on. */
    private Optional<Timestamp> readerTime = Optional.empty();

    /** The settings are what presets, rows and overrides say. */
    private record Known(
            OwnRows rows,
            TenantServerProtocol.OverridesChanged overrides,
            SettingsSnapshot settings) {}

    private Known knownOf(OwnRows rows, TenantServerProtocol.OverridesChanged overrides) {
        SortedMap<String, String> own = new TreeMap<>(setup.presets());
        own.putAll(rows.settings());
        return new Known(rows, overrides, SettingsSnapshot.of(own, overrides.settings()));
    }

    private enum Phase {
        STARTING,
        SERVING,
        /** Drained; its instance's row is being taken back. */
        LEAVING,
        ENDED
    }

    ServerState(
            TenantServerSetup setup,
            TenantRecord record,
            TenantServerProtocol.OverridesChanged overrides) {
        this.setup = setup;
        this.record = record;
        this.catalogStore = new CatalogStore(TenantKeys.prefix(record.id()));
        this.jobTable = new JobTable(record.id());
        this.ids = new UniqueIds(setup);
        this.users = new Users();
        this.known = knownOf(OwnRows.NONE, overrides);
        this.live = new LiveSettings(known.settings());
    }

    @Override
    public TenantRecord record() {
        return record;
    }

    @Override
    public CatalogStore catalogStore() {
        return catalogStore;
    }

    @Override
    public JobTable jobTable() {
        return jobTable;
    }

    Users users() {
        return users;
    }

    @Override
    public void users(SortedMap<String, UserRecord> newest) {
        users.know(newest);
    }

    Optional<Timestamp> readerTime() {
        return readerTime;
    }

    void readerTime(Timestamp read) {
        readerTime = Optional.of(read);
    }

    OwnRows rows() {
        return known.rows();
    }

    void rows(OwnRows read) {
        know(
                read.settings().equals(known.rows().settings())
                        ? new Known(read, known.overrides(), known.settings())
                        : knownOf(read, known.overrides()));
    }

    void overrides(TenantServerProtocol.OverridesChanged change) {
        know(knownOf(known.rows(), change));
    }

    private void know(Known newest) {
        known = newest;
        live.set(newest.settings());
        if (setup.services().isMeasuring()) {
            setup.services()
                    .measured(new SettingsKnown(
                            record.id(),
                            record.name(),
                            newest.settings().own(),
                            newest.overrides().settings(),
                            live));
        }
    }

    /** The settings that count, for who reads them often. */
    LiveSettings live() {
        return live;
    }

    boolean isStarting() {
        return phase == Phase.STARTING;
    }

    /** Nothing is begun any more. */
    boolean isLeaving() {
        return phase == Phase.LEAVING || phase == Phase.ENDED;
    }

    boolean isEnded() {
        return phase == Phase.ENDED;
    }

    void serve() {
        phase = Phase.SERVING;
    }

    void leave() {
        phase = Phase.LEAVING;
    }

    void end() {
        phase = Phase.ENDED;
    }

    @Override
    public TenantId tenant() {
        return record.id();
    }

    @Override
    public String name() {
        return record.name();
    }

    @Override
    public ClusterVersion binary() {
        return setup.binary();
    }

    @Override
    public ClusterVersion storageVersion() {
        return record.id().isSystem() ? version() : known.overrides().storageVersion();
    }

    @Override
    public ClusterId clusterId() {
        return setup.rpc().cluster();
    }

    @Override
    public RemoteAccess remoteAccess() {
        return setup.rpc().access();
    }

    @Override
    public ZoneDefaults zoneDefaults() {
        return setup.zoneDefaults();
    }

    @Override
    public TenantPolicy policy() {
        return setup.limits().policy();
    }

    @Override
    public Optional<String> refusal(Capability capability) {
        return setup.limits().refusal().apply(tenant(), capability);
    }

    @Override
    public AddressBook nodes() {
        return setup.nodes();
    }

    @Override
    public SettingsSnapshot settings() {
        return known.settings();
    }

    @Override
    public HybridClock clock() {
        return setup.storage().clock();
    }

    @Override
    public long uniqueId() {
        return ids.next();
    }

    @Override
    public HostServices services() {
        return setup.services();
    }
}
