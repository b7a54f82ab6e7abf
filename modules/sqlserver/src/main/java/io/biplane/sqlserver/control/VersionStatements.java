package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.kv.server.ServiceMode;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsRegistry;
import io.biplane.settings.version.VersionRules;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.change.FinalizationBegun;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.job.Migrations;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.LiveInstances;
import io.biplane.sqlserver.system.Transactions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * SET CLUSTER SETTING version: finalizing an upgrade, of the storage cluster or of one virtual
 * cluster.
 */
public final class VersionStatements {
    /** Version that must not be left by an automatic upgrade; empty for none. */
    public static final Setting<String> PRESERVE_DOWNGRADE =
            Setting.text(SettingNames.PRESERVE_DOWNGRADE, SettingScope.APPLICATION);

    private VersionStatements() {}

    /**
     * Raises the context virtual cluster's version; every refusal is traced as
     * {@code version.refused}.
     */
    static Promise<ControlReply> raise(ControlContext context, Optional<String> value) {
        if (value.isEmpty()) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, "cannot RESET cluster version setting");
        }
        return raise(context, ClusterVersion.parse(value.get()));
    }

    /**
     * Raises the context virtual cluster's version; when it has it already, all are told so again.
     */
    public static Promise<ControlReply> raise(ControlContext context, ClusterVersion to) {
        ServerView server = context.server();
        // Who has stored the version may have died before he told anybody.
        Promise<ControlReply> raised = current(context)
                .flatMap(from -> to.equals(from) ? published(context) : checked(context, from, to));
        return raised.recover(SqlError.class, error -> {
            server.services()
                    .emit(new SqlServerChange.FinalizationRefused(server.name(), error.message()));
            return Promise.failed(error);
        });
    }

    /** The version is raised, also if its own server is too slow to see that. */
    private static Promise<ControlReply> published(ControlContext context) {
        return context.coordinator()
                .ask(CoordinatorPort.WaitForSetting.INSTANCE)
                .map(late -> ControlReply.Done.DONE);
    }

    /** The active version as stored, not as cached. */
    private static Promise<ClusterVersion> current(ControlContext context) {
        Key key = versionKey(context.server().tenant());
        return Transactions.run(
                context.kv(),
                transaction -> transaction
                        .get(List.of(key))
                        .map(values -> values.get(0)
                                .map(bytes -> ClusterVersion.parse(RowCodec.decodeOne(bytes)))
                                .orElseGet(() -> context.server().version())));
    }

    private static Promise<ControlReply> checked(
            ControlContext context, ClusterVersion from, ClusterVersion to) {
        ServerView server = context.server();
        String preserve = PRESERVE_DOWNGRADE.in(server.settings());
        VersionRules.Raise raise = new VersionRules.Raise(from, to, server.binary(), preserve);
        Optional<String> early = server.tenant().isSystem()
                ? Optional.empty()
                : VersionRules.refusalToRaiseAbove(server.storageVersion(), from, to);
        boolean isDowngrade = !to.isAtLeast(from);
        Optional<String> refusal =
                isDowngrade || early.isEmpty() ? VersionRules.refusalToRaise(raise) : early;
        refuse(refusal);
        return server.tenant().isSystem()
                ? raiseStorage(context, from, to)
                : raiseTenant(context, from, to);
    }

    /**
     * First no virtual cluster may be left behind, then every node must know, then the row is
     * written.
     */
    private static Promise<ControlReply> raiseStorage(
            ControlContext context, ClusterVersion from, ClusterVersion to) {
        context.server().services().measured(new FinalizationBegun());
        return Transactions.run(context.kv(), VersionStatements::servedVersions)
                .flatMap(versions -> {
                    refuse(VersionRules.refusalToLeaveBehind(versions, to));
                    return context.coordinator()
                            .ask(new CoordinatorPort.ValidateStorageVersion(to));
                })
                .map(Transactions::done)
                .flatMap(valid -> fence(context, from, to))
                .flatMap(fenced ->
                        context.coordinator().ask(new CoordinatorPort.RaiseStorageVersion(to)))
                .map(Transactions::done)
                .flatMap(raised -> Migrations.run(context, from, to))
                .flatMap(done -> write(context, from, to))
                .flatMap(done -> published(context));
    }

    /** Versions of the virtual clusters that are served, by name. */
    private static Promise<TreeMap<String, ClusterVersion>> servedVersions(
            KvTransaction transaction) {
        return Transactions.tenants(transaction).flatMap(tenants -> {
            List<TenantRecord> served = new ArrayList<>();
            List<Key> keys = new ArrayList<>();
            for (TenantRecord tenant : tenants) {
                if (!tenant.id().isSystem() && tenant.serviceMode() != ServiceMode.NONE) {
                    served.add(tenant);
                    keys.add(versionKey(tenant.id()));
                }
            }
            return keys.isEmpty()
                    ? Promise.ready(new TreeMap<>())
                    : transaction.get(keys).map(values -> byName(served, values));
        });
    }

    private static TreeMap<String, ClusterVersion> byName(
            List<TenantRecord> served, List<Optional<byte[]>> values) {
        TreeMap<String, ClusterVersion> versions = new TreeMap<>();
        for (int i = 0; i < served.size(); i++) {
            String name = served.get(i).name();
            values.get(i)
                    .ifPresent(bytes ->
                            versions.put(name, ClusterVersion.parse(RowCodec.decodeOne(bytes))));
        }
        return versions;
    }

    /**
     * All SQL servers of the virtual cluster must know the version and be reached, then the row is
     * written.
     */
    private static Promise<ControlReply> raiseTenant(
            ControlContext context, ClusterVersion from, ClusterVersion to) {
        return Transactions.run(
                        context.kv(), transaction -> LiveInstances.binaries(context, transaction))
                .flatMap(binaries -> {
                    refuse(VersionRules.refusalByInstances(binaries, to));
                    return context.coordinator()
                            .ask(new CoordinatorPort.ReachServers(List.copyOf(binaries.keySet())));
                })
                .map(Transactions::done)
                .flatMap(reached -> fence(context, from, to))
                .flatMap(fenced -> Migrations.run(context, from, to))
                .flatMap(migrated -> write(context, from, to))
                .flatMap(done -> published(context));
    }

    /**
     * Writes the version and takes the hold on downgrades back, unless somebody else has: a hold
     * may be new by now.
     */
    private static Promise<ControlReply> write(
            ControlContext context, ClusterVersion from, ClusterVersion to) {
        TenantId tenant = context.server().tenant();
        Key key = versionKey(tenant);
        return Transactions.run(
                        context.kv(),
                        transaction -> transaction.get(List.of(key)).map(values -> {
                            ClusterVersion now = values.get(0)
                                    .map(bytes -> ClusterVersion.parse(RowCodec.decodeOne(bytes)))
                                    .orElse(from);
                            if (!now.isAtLeast(to)) {
                                transaction.put(key, RowCodec.encode(to.toString()));
                                transaction.delete(SystemTables.setting(
                                        tenant, SettingNames.PRESERVE_DOWNGRADE));
                            }
                            return to.isAtLeast(now);
                        }))
                .map(isInForce -> {
                    if (isInForce) {
                        context.server()
                                .services()
                                .emit(new SqlServerChange.VersionFinalized(
                                        context.server().name(), to));
                    }
                    return ControlReply.Done.DONE;
                });
    }

    /** Refuses if downgrades are preserved by now; from here on they cannot be. */
    private static Promise<?> fence(
            ControlContext context, ClusterVersion from, ClusterVersion to) {
        if (override(context).isEmpty()) {
            return storeFence(context, from, to);
        }
        // An override that has been taken back must not hide the virtual cluster's own hold.
        return context.coordinator()
                .ask(CoordinatorPort.ReadSettings.INSTANCE)
                .map(Transactions::done)
                .flatMap(read -> storeFence(context, from, to));
    }

    private static Optional<String> override(ControlContext context) {
        return context.server()
                .settings()
                .override(SettingsRegistry.instance().require(PRESERVE_DOWNGRADE.name()));
    }

    private static Promise<?> storeFence(
            ControlContext context, ClusterVersion from, ClusterVersion to) {
        TenantId tenant = context.server().tenant();
        Key option = SystemTables.setting(tenant, SettingNames.PRESERVE_DOWNGRADE);
        return Transactions.run(
                context.kv(),
                transaction -> transaction.get(List.of(option)).then(values -> {
                    String preserved = override(context)
                            .or(() -> values.get(0).map(RowCodec::decodeOne))
                            .orElse("");
                    refuse(VersionRules.refusalToRaise(new VersionRules.Raise(
                            from, to, context.server().binary(), preserved)));
                    transaction.put(SystemTables.fence(tenant), RowCodec.encode(to.toString()));
                }));
    }

    /** Fails unless the stored version is that, and no finalization has begun to leave it. */
    static Promise<Unit> checkPreserved(KvTransaction transaction, TenantId tenant, String value) {
        return transaction
                .get(List.of(versionKey(tenant), SystemTables.fence(tenant)))
                .then(values -> values.stream()
                        .flatMap(Optional::stream)
                        .map(bytes -> ClusterVersion.parse(RowCodec.decodeOne(bytes)))
                        .max(Comparator.naturalOrder())
                        .ifPresent(active -> checkPreserved(value, active)))
                .unit();
    }

    /** The same by a version that is known. */
    static void checkPreserved(String value, ClusterVersion active) {
        VersionRules.refusalToPreserve(value, active).ifPresent(refusal -> {
            throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, refusal);
        });
    }

    private static Key versionKey(TenantId tenant) {
        return SystemTables.setting(tenant, SettingNames.VERSION);
    }

    private static void refuse(Optional<String> refusal) {
        refusal.ifPresent(text -> {
            throw new SqlException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, text);
        });
    }
}
