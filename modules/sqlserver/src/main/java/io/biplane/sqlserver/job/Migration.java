package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.PrivilegeSet;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.system.UserDirectory;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The work that a finalization does on a virtual cluster's stored rows before it raises the
 * version. Each one may run again after a crash.
 */
@NullMarked
public enum Migration {
    /** Source: CockroachDB {@code upgrades.FirstUpgradeFromReleasePrecondition}. */
    CHECK_DESCRIPTORS(1, Optional.empty(), "check that all descriptors can be read"),

    /** Source: CockroachDB {@code upgrades.setUiDefaultTimezoneSetting}. */
    COPY_TIME_ZONE(
            2,
            Optional.of(new ClusterVersion(25, 2)),
            "set ui.default_timezone from ui.display_timezone"),

    /** Our choice, so that the user who ran a standby before the upgrade still can. */
    DIVIDE_REPLICATION(
            3,
            Optional.of(new ClusterVersion(25, 2)),
            "grant REPLICATIONSOURCE and REPLICATIONDEST to holders of REPLICATION");

    private static final String OLD_TIME_ZONE = "ui.display_timezone";
    private static final String NEW_TIME_ZONE = "ui.default_timezone";

    /** The enumeration stores its values in lower case, and zone names are case-sensitive. */
    private static final List<String> ZONE_NAMES = List.of("Etc/UTC", "America/New_York");

    /** Stored in job rows and in {@code system.migrations}, so it never changes. */
    private final int step;

    /** Empty if every finalization runs it. */
    private final Optional<ClusterVersion> release;

    private final String purpose;

    Migration(int step, Optional<ClusterVersion> release, String purpose) {
        this.step = step;
        this.release = release;
        this.purpose = purpose;
    }

    /** The migrations of an upgrade, in order, including those of a release that it skips. */
    static List<Migration> between(ClusterVersion from, ClusterVersion to) {
        return Stream.of(values())
                .filter(migration -> migration
                        .release
                        .map(release -> !from.isAtLeast(release) && to.isAtLeast(release))
                        .orElse(true))
                .toList();
    }

    static Migration ofStep(long step) {
        return Stream.of(values())
                .filter(migration -> migration.step == step)
                .findFirst()
                .orElseThrow(() -> new SqlException(
                        SqlState.DATA_CORRUPTED, "this release has no migration " + step));
    }

    int step() {
        return step;
    }

    String purpose() {
        return purpose;
    }

    /** Does the work in {@code transaction}, within the range of the system tables. */
    public Promise<?> apply(KvTransaction transaction, TenantId tenant) {
        return switch (this) {
            case CHECK_DESCRIPTORS -> new CatalogStore(TenantKeys.prefix(tenant)).load(transaction);
            case COPY_TIME_ZONE -> copyTimeZone(transaction, tenant);
            case DIVIDE_REPLICATION -> divideReplication(transaction, tenant);
        };
    }

    private static Promise<?> divideReplication(KvTransaction transaction, TenantId tenant) {
        String old = SystemPrivilege.REPLICATION.name();
        List<String> parts = List.of(
                SystemPrivilege.REPLICATIONSOURCE.name(), SystemPrivilege.REPLICATIONDEST.name());
        return UserDirectory.stored(transaction, tenant)
                .then(stored -> stored.rows().forEach((name, row) -> {
                    PrivilegeSet held = row.privileges();
                    if (held.grantable().containsKey(old)) {
                        PrivilegeSet divided =
                                held.with(PrivilegeSet.of(parts, held.mayGrant(old)));
                        transaction.put(
                                SystemTables.user(tenant, name),
                                row.with(divided).encode());
                    }
                }));
    }

    /** A value that the new setting already has is kept. */
    private static Promise<?> copyTimeZone(KvTransaction transaction, TenantId tenant) {
        Key target = SystemTables.setting(tenant, NEW_TIME_ZONE);
        return transaction
                .get(List.of(SystemTables.setting(tenant, OLD_TIME_ZONE), target))
                .then(rows -> rows.get(0)
                        .filter(old -> rows.get(1).isEmpty())
                        .map(RowCodec::decodeOne)
                        .map(zone -> ZONE_NAMES.stream()
                                .filter(zone::equalsIgnoreCase)
                                .findFirst()
                                .orElse(zone))
                        .ifPresent(zone -> transaction.put(target, RowCodec.encode(zone))));
    }
}
