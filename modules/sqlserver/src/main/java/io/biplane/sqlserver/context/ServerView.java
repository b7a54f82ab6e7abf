package io.biplane.sqlserver.context;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.Capability;
import io.biplane.kv.clock.HybridClock;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.zone.ZoneDefaults;

import java.util.Optional;
import java.util.SortedMap;

/** A tenant server as its statements see it; the answers are the newest this node has. */
public interface ServerView {
    /** Active version. */
    Setting<String> VERSION = Setting.version(SettingNames.VERSION, SettingScope.APPLICATION);

    TenantId tenant();

    /** Its row in {@code system.tenants} when this server started. */
    TenantRecord record();

    /** Name of the virtual cluster. */
    String name();

    /** Version of the process's binary. */
    ClusterVersion binary();

    /** Storage cluster version. */
    ClusterVersion storageVersion();

    SettingsSnapshot settings();

    HostServices services();

    /** Reads and writes the descriptors of {@link #tenant}. */
    CatalogStore catalogStore();

    /** Reads and writes the jobs of {@link #tenant}. */
    default JobTable jobTable() {
        return new JobTable(tenant());
    }

    /** The nodes of the cluster. */
    AddressBook nodes();

    ClusterId clusterId();

    RemoteAccess remoteAccess();

    ZoneDefaults zoneDefaults();

    TenantPolicy policy();

    /** Why this node's kv-server denies the virtual cluster a capability; empty if it has it. */
    Optional<String> refusal(Capability capability);

    /** The node's; rows of SQL servers expire by it. */
    HybridClock clock();

    /** A number that no server of the virtual cluster has given before. */
    long uniqueId();

    /** The users that a statement has left, by name; for what this server's sessions show. */
    void users(SortedMap<String, UserRecord> users);

    /** Active version of the virtual cluster. */
    default ClusterVersion version() {
        return ClusterVersion.parse(VERSION.in(settings()));
    }
}
