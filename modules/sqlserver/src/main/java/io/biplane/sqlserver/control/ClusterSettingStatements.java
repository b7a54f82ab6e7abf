package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.settings.registry.ActingSettings;
import io.biplane.settings.registry.RateLimits;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsRegistry;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.Notice;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.parse.Secrets;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * SET, RESET and SHOW CLUSTER SETTING, for oneself and for others. Source:
 * docs/reference/cockroachdb-virtual-clusters.md §6.
 */
final class ClusterSettingStatements {
    private ClusterSettingStatements() {}

    static Promise<ControlReply> setOwn(
            ControlContext context, ControlStatement.SetClusterSetting statement) {
        ServerView server = context.server();
        boolean isSystem = server.tenant().isSystem();
        SettingDefinition setting =
                SettingRules.settable(statement.setting().text(), isSystem, server.settings());
        Optional<String> value =
                statement.value().map(text -> SettingRules.checkedValue(setting, text));
        if (setting.name().equals(SettingNames.VERSION)) {
            return VersionStatements.raise(context, value);
        }
        SettingRules.checkRateLimits(setting, value, server.settings());
        Optional<String> preserved =
                value.filter(any -> setting.name().equals(SettingNames.PRESERVE_DOWNGRADE));
        preserved.ifPresent(version -> VersionStatements.checkPreserved(version, server.version()));
        Key key = SystemTables.setting(server.tenant(), setting.name());

        return Transactions.run(
                        context.kv(),
                        transaction -> preserved
                                .map(version -> VersionStatements.checkPreserved(
                                        transaction, server.tenant(), version))
                                .orElseGet(Promise::done)
                                .then(_ -> write(transaction, key, value)))
                .flatMap(done -> context.coordinator().ask(CoordinatorPort.WaitForSetting.INSTANCE))
                // The row is written, whoever has read it.
                .then(refusal -> emit(context, server.name(), setting, value))
                .map(refusal -> Transactions.done(refusal, SqlState.UNCATEGORIZED));
    }

    static Promise<ControlReply> override(
            ControlContext context,
            ControlStatement.SetClusterSetting statement,
            TenantSpec target) {
        SettingDefinition setting = SettingRules.overridable(statement.setting().text());
        Optional<String> value =
                statement.value().map(text -> SettingRules.checkedValue(setting, text));
        return Transactions.run(
                        context.kv(),
                        transaction -> Transactions.tenants(transaction).map(tenants -> {
                            write(transaction, overrideKey(tenants, target, setting), value);
                            return target == TenantSpec.All.ALL
                                    ? "all virtual clusters"
                                    : Transactions.find(tenants, target).name();
                        }))
                .flatMap(name -> Transactions.published(context)
                        .then(_ -> emit(context, name, setting, value)));
    }

    /** Tells a client that the value it has set changes nothing. */
    static Optional<Notice> notice(
            ServerView server, ControlStatement.SetClusterSetting statement) {
        String name =
                SettingsRegistry.instance().require(statement.setting().text()).name();
        if (name.startsWith(RateLimits.PREFIX)
                && statement.value().isPresent()
                && server.policy().grantsAllToShared(server.storageVersion())) {
            return Optional.of(new Notice(
                    Notice.Severity.NOTICE,
                    SqlError.of(
                                    SqlState.SUCCESSFUL_COMPLETION,
                                    "setting \"" + name + "\" is stored, but "
                                            + RateLimits.SHARED_IS_EXEMPT)
                            .hint("Run with enforce_capabilities (--enforce-capabilities).")));
        }
        return statement
                .value()
                .flatMap(value -> ActingSettings.instance().waitsFor(name))
                .map(mechanism -> new Notice(
                        Notice.Severity.NOTICE,
                        SqlError.of(
                                        SqlState.SUCCESSFUL_COMPLETION,
                                        "setting \"" + name
                                                + "\" is stored, but has no effect in the simulation")
                                .detail("Not modelled: " + mechanism + ".")));
    }

    private static Key overrideKey(
            List<TenantRecord> tenants, TenantSpec target, SettingDefinition setting) {
        return target == TenantSpec.All.ALL
                ? SystemTables.overrideForAll(setting.name())
                : SystemTables.override(Transactions.find(tenants, target).id(), setting.name());
    }

    private static void write(KvTransaction transaction, Key key, Optional<String> value) {
        if (value.isPresent()) {
            transaction.put(key, RowCodec.encode(value.get()));
        } else {
            transaction.delete(key);
        }
    }

    private static void emit(
            ControlContext context,
            String tenant,
            SettingDefinition setting,
            Optional<String> value) {
        context.server()
                .services()
                .emit(new SqlServerChange.SettingChanged(
                        tenant,
                        setting.name(),
                        value.map(text ->
                                Secrets.isSecretSetting(setting.name()) ? Secrets.MASK : text)));
    }

    static Promise<ControlReply> showOne(
            ControlContext context, ControlStatement.ShowClusterSetting statement) {
        ServerView server = context.server();
        String name = statement.setting().text();
        SettingDefinition setting = SettingRules.visible(name, server.tenant().isSystem());
        if (statement.target().isEmpty()) {
            return Promise.ready(SettingReplies.one(
                    name, setting, Optional.of(server.settings().value(setting))));
        }
        return overrides(context, statement.target().get())
                .map(operator -> SettingReplies.one(name, setting, operator.value(setting)));
    }

    static Promise<ControlReply> showAll(
            ControlContext context, ControlStatement.ShowClusterSettings statement) {
        ServerView server = context.server();
        List<SettingDefinition> listed = listed(statement, server.tenant());
        if (statement.target().isEmpty()) {
            SettingReplies.Own rows = new SettingReplies.Own();
            for (SettingDefinition setting : listed) {
                rows.add(
                        setting,
                        server.settings().value(setting),
                        server.settings().origin(setting));
            }
            return Promise.ready(rows.reply());
        }
        return overrides(context, statement.target().get()).map(operator -> {
            SettingReplies.OfOther rows = new SettingReplies.OfOther();
            for (SettingDefinition setting : listed) {
                if (setting.scope() != SettingScope.SYSTEM_ONLY) {
                    rows.add(setting, operator.value(setting), operator.origin(setting));
                }
            }
            return rows.reply();
        });
    }

    private static List<SettingDefinition> listed(
            ControlStatement.ShowClusterSettings statement, TenantId viewer) {
        List<SettingDefinition> listed = new ArrayList<>();
        for (SettingDefinition setting : SettingsRegistry.instance().all()) {
            boolean isVisible = viewer.isSystem() || setting.scope() != SettingScope.SYSTEM_ONLY;
            if (isVisible && (statement.isAll() || setting.isPublic())) {
                listed.add(setting);
            }
        }
        return listed;
    }

    /**
     * What the operator imposes on one virtual cluster, as {@code … FOR VIRTUAL CLUSTER} shows it.
     */
    private record Overrides(SettingsSnapshot.OperatorSettings operator) {
        Optional<String> value(SettingDefinition setting) {
            String mine = operator.forThis().get(setting.name());
            return Optional.ofNullable(mine != null ? mine : operator.forAll().get(setting.name()));
        }

        String origin(SettingDefinition setting) {
            if (operator.forThis().containsKey(setting.name())) {
                return "per-tenant-override";
            }
            return operator.forAll().containsKey(setting.name())
                    ? "all-tenants-override"
                    : "no-override";
        }
    }

    private static Promise<Overrides> overrides(ControlContext context, TenantSpec target) {
        return Transactions.run(
                context.kv(),
                transaction -> Transactions.tenants(transaction).flatMap(tenants -> {
                    TenantId id = Transactions.find(tenants, target).id();
                    return Transactions.scan(transaction, SystemTables.overrides())
                            .map(rows -> overrides(rows, id));
                }));
    }

    private static Overrides overrides(List<ScanPage.Pair> rows, TenantId target) {
        TreeMap<String, String> forThis = new TreeMap<>();
        TreeMap<String, String> forAll = new TreeMap<>();
        for (ScanPage.Pair row : rows) {
            SystemTables.OverrideKey key = SystemTables.overrideOf(row.key());
            String value = RowCodec.decodeOne(row.value());
            if (key.isForAll()) {
                forAll.put(key.name(), value);
            } else if (key.target() == target.value()) {
                forThis.put(key.name(), value);
            }
        }
        return new Overrides(
                new SettingsSnapshot.OperatorSettings(forThis, forAll, new TreeMap<>()));
    }
}
