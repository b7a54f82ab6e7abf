package io.biplane.recovery.restore;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.recovery.format.Metadata;
import io.biplane.recovery.storage.StorageTables;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsRegistry;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.sql.admin.ZonePort;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sqlserver.control.SettingRules;
import io.biplane.sqlserver.job.DroppedOwners;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.record.UserRow;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.zone.ZoneTable;
import io.biplane.sqlserver.zone.ZoneTree;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Replaces the users, zones and settings of a cluster by those of a backup. External connections
 * are added to the cluster's own, since the restore may be reading through one of those.
 */
final class SystemRows {
    /** They describe the running cluster. Source: CockroachDB {@code settingsRestoreFunc}. */
    private static final List<String> KEPT_SETTINGS =
            List.of(SettingNames.VERSION, SettingNames.PRESERVE_DOWNGRADE);

    private final Metadata metadata;
    private final TenantId target;

    /** Whether both the backup and the target have system-level settings. */
    private final boolean isSystemLevel;

    SystemRows(Metadata metadata, TenantId source, TenantId target) {
        this.metadata = metadata;
        this.target = target;
        this.isSystemLevel = source.isSystem() && target.isSystem();
    }

    /** @param ids the id in the target of each table and database, by its id in the backup */
    Promise<Unit> replace(KvTransaction transaction, Map<Long, Long> ids) {
        return replaceUsers(transaction, ids)
                .flatMap(done -> delete(transaction, SystemTables.roleMembers(target), key -> true))
                .flatMap(done -> replaceZones(transaction, ids))
                .flatMap(done -> delete(
                        transaction,
                        SystemTables.settings(target),
                        key -> restored(SystemTables.settingOf(target, key)).isPresent()))
                .flatMap(done -> isSystemLevel
                        ? delete(transaction, SystemTables.overridesForAll(), key -> true)
                        : Promise.done())
                .then(done -> {
                    putMemberships(transaction);
                    metadata.connections()
                            .forEach((name, uri) -> transaction.put(
                                    StorageTables.connection(target, name), RowCodec.encode(uri)));
                    putSettings(
                            transaction,
                            metadata.settings(),
                            name -> SystemTables.setting(target, name));
                    if (isSystemLevel) {
                        putSettings(
                                transaction,
                                metadata.overridesForAll(),
                                SystemTables::overrideForAll);
                    }
                });
    }

    private static Promise<Unit> delete(
            KvTransaction transaction, Span span, Predicate<Key> isReplaced) {
        return Transactions.scan(transaction, span, new ArrayList<>()).map(rows -> {
            rows.stream().map(ScanPage.Pair::key).filter(isReplaced).forEach(transaction::delete);
            return Unit.UNIT;
        });
    }

    /** A user whom the target has too keeps that id, and so the session that runs the restore. */
    private Promise<Unit> replaceUsers(KvTransaction transaction, Map<Long, Long> ids) {
        return Transactions.scan(transaction, SystemTables.users(target), new ArrayList<>())
                .flatMap(rows -> {
                    TreeMap<String, UserRow> before = new TreeMap<>();
                    for (ScanPage.Pair row : rows) {
                        before.put(
                                SystemTables.userOf(target, row.key()),
                                UserRow.decode(row.value()));
                        transaction.delete(row.key());
                    }
                    metadata.users()
                            .forEach((name, row) -> transaction.put(
                                    SystemTables.user(target, name),
                                    (before.containsKey(name)
                                                    ? replacing(before.get(name), name, row)
                                                    : row)
                                            .with(row.defaults().renumbered(ids))
                                            .encode()));
                    before.keySet().removeAll(metadata.users().keySet());
                    before.remove(UserRecord.ROOT);
                    return DroppedOwners.detach(transaction, target, before.keySet());
                });
    }

    /** The user may lose roles, unless it is root, whose roles do not matter. */
    private static UserRow replacing(UserRow before, String name, UserRow restored) {
        UserRow row = before.withCredential(restored.credential())
                .with(restored.privileges())
                .with(restored.options());
        return name.equals(UserRecord.ROOT) ? row : row.revised();
    }

    private void putMemberships(KvTransaction transaction) {
        for (SystemTables.Membership membership : metadata.memberships()) {
            transaction.put(
                    SystemTables.roleMember(target, membership.role(), membership.member()),
                    RowCodec.encode(""));
        }
    }

    /**
     * The zones of the target's dropped tables stay until their data is cleared. The default zone
     * keeps its row, without which the servers would stop reconciling.
     */
    private Promise<Unit> replaceZones(KvTransaction transaction, Map<Long, Long> ids) {
        ZoneTable table = new ZoneTable(target);
        return Transactions.scan(transaction, ZoneTable.span(target), new ArrayList<>())
                .map(rows -> {
                    SortedMap<ZonePort.ZoneId, ZoneConfig> stored = table.read(rows);
                    TreeMap<ZonePort.ZoneId, ZoneConfig> next = new TreeMap<>(stored);
                    next.replaceAll((zone, config) ->
                            zone.equals(ZonePort.ZoneId.DEFAULT) ? ZoneConfig.EMPTY : config);
                    next.keySet()
                            .removeIf(zone -> !zone.equals(ZonePort.ZoneId.DEFAULT)
                                    && !zone.equals(ZoneTree.ofDropped(zone.object())));
                    next.putAll(zones(ids));
                    table.write(transaction, stored, next);
                    return Unit.UNIT;
                });
    }

    /** The backup's zones under the target's ids. A dropped object has none, and is left out. */
    private SortedMap<ZonePort.ZoneId, ZoneConfig> zones(Map<Long, Long> ids) {
        TreeMap<ZonePort.ZoneId, ZoneConfig> zones = new TreeMap<>();
        metadata.zones().forEach((zone, config) -> {
            Long object = ids.get(zone.object());
            if (zone.equals(ZonePort.ZoneId.DEFAULT)
                    || zone.equals(ZonePort.ZoneId.SYSTEM_DATABASE)) {
                zones.put(zone, config);
            } else if (object != null) {
                zones.put(new ZonePort.ZoneId(object, zone.index()), config);
            }
        });
        return zones;
    }

    private void putSettings(
            KvTransaction transaction,
            SortedMap<String, String> values,
            Function<String, Key> key) {
        values.forEach((name, value) -> restored(name)
                .ifPresent(setting -> transaction.put(
                        key.apply(name),
                        RowCodec.encode(SettingRules.checkedValue(setting, value)))));
    }

    /** The setting, if this release has it and the restore replaces it. */
    private Optional<SettingDefinition> restored(String name) {
        return SettingsRegistry.instance()
                .find(name)
                .filter(setting -> !KEPT_SETTINGS.contains(name))
                .filter(setting -> isSystemLevel || setting.scope() == SettingScope.APPLICATION);
    }
}
