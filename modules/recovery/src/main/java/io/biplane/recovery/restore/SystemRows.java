package io.biplane.recovery.restore;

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
import io.biplane.sql.exec.Promise;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sqlserver.control.SettingRules;
import io.biplane.sqlserver.control.Transactions;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.zone.ZoneTable;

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
    Promise<Boolean> replace(KvTransaction transaction, Map<Long, Long> ids) {
        return delete(transaction, SystemTables.users(target), key -> true)
                .flatMap(done -> delete(transaction, SystemTables.roleMembers(target), key -> true))
                .flatMap(done -> delete(transaction, ZoneTable.span(target), key -> true))
                .flatMap(done -> delete(
                        transaction,
                        SystemTables.settings(target),
                        key -> restored(SystemTables.settingOf(target, key)).isPresent()))
                .flatMap(done -> isSystemLevel
                        ? delete(transaction, SystemTables.overridesForAll(), key -> true)
                        : Promise.ready(true))
                .then(done -> {
                    putUsers(transaction);
                    putZones(transaction, ids);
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

    private static Promise<Boolean> delete(
            KvTransaction transaction, Span span, Predicate<Key> isReplaced) {
        return Transactions.scan(transaction, span, new ArrayList<>()).map(rows -> {
            rows.stream().map(ScanPage.Pair::key).filter(isReplaced).forEach(transaction::delete);
            return true;
        });
    }

    private void putUsers(KvTransaction transaction) {
        metadata.users()
                .forEach((name, row) ->
                        transaction.put(SystemTables.user(target, name), row.encode()));
        for (SystemTables.Membership membership : metadata.memberships()) {
            transaction.put(
                    SystemTables.roleMember(target, membership.role(), membership.member()),
                    RowCodec.encode(""));
        }
    }

    /** The zone of a dropped object has no id in the target, and is left out. */
    private void putZones(KvTransaction transaction, Map<Long, Long> ids) {
        TreeMap<ZonePort.ZoneId, ZoneConfig> zones = new TreeMap<>();
        metadata.zones().forEach((zone, config) -> {
            Long object = ids.get(zone.object());
            if (zone.equals(ZonePort.ZoneId.DEFAULT)) {
                zones.put(zone, config);
            } else if (object != null) {
                zones.put(new ZonePort.ZoneId(object, zone.index()), config);
            }
        });
        new ZoneTable(target).write(transaction, new TreeMap<>(), zones);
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
