package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.DroppedData;
import io.biplane.sql.admin.EventSink;
import io.biplane.sql.admin.FingerprintPort;
import io.biplane.sql.admin.JobPort;
import io.biplane.sql.admin.RangePort;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.admin.SchemaJobs;
import io.biplane.sql.admin.StatusPort;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.admin.ZonePort;
import io.biplane.sql.ast.AlterCapabilities;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Restricted;
import io.biplane.sql.ast.UserStatement;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.error.Notice;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.job.GcJobs;
import io.biplane.sqlserver.job.SchemaChangeJobs;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.system.EventLog;
import io.biplane.sqlserver.system.LeaseHolders;
import io.biplane.sqlserver.system.UserDirectory;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A session's handle on the control plane of its node: carries each statement out with that
 * session's own transactions.
 */
public final class NodeControlPlane
        implements ControlPlane, ControlStatement.Handler<Promise<ControlReply>> {
    private static final Setting<Boolean> AUTO_UNLOCK =
            Setting.bool("sql.schema.auto_unlock.enabled", SettingScope.APPLICATION);

    private ControlContext context;
    private final Supplier<Promise<Long>> userCheck;
    private final Function<ControlContext, RecoveryPort> recovery;
    private final Runnable onSchemaWait;

    /**
     * The handle of the session that the context belongs to.
     *
     * @param userCheck implements {@link #checkUser}
     * @param recovery implements {@link #recovery}
     * @param onSchemaWait is run whenever a statement pauses for a schema change
     */
    public NodeControlPlane(
            ControlContext context,
            Supplier<Promise<Long>> userCheck,
            Function<ControlContext, RecoveryPort> recovery,
            Runnable onSchemaWait) {
        this.onSchemaWait = onSchemaWait;
        this.recovery = recovery;
        this.userCheck = userCheck;
        this.context = context;
    }

    @Override
    public Promise<ControlReply> submit(ControlStatement statement) {
        return Promise.of(() -> SystemPrivileges.isTrusted(context.user())
                        ? statement.accept(this)
                        : authorize(statement).andThen(() -> statement.accept(this)))
                .recover(SqlError.class, NodeControlPlane::refusedUnlessUnknown);
    }

    @Override
    public Promise<Unit> tellOfTables(boolean hasReplaced, TableRelease tables) {
        return hasReplaced
                ? LeaseHolders.awaitAfter("the schema change", context, tables)
                : context.coordinator().ask(CoordinatorPort.RefreshOwn.INSTANCE).unit();
    }

    @Override
    public Promise<Unit> awaitLeases(TableRelease tables) {
        return LeaseHolders.await(context, tables);
    }

    @Override
    public Promise<RangePort> ranges(RangeStatement statement) {
        RangeRules.check(statement, context.server());
        return Promise.ready(context.ranges());
    }

    @Override
    public Promise<FingerprintPort> fingerprints(FingerprintStatement statement) {
        Fingerprints.check(statement, context.server());
        return (statement instanceof FingerprintStatement.FromVirtualCluster
                        ? require(SystemPrivilege.MANAGEVIRTUALCLUSTER)
                        : Promise.done())
                .map(allowed -> new Fingerprints(context, recovery()));
    }

    @Override
    public Promise<ZonePort> zones(ZoneStatement statement) {
        ZoneRules.checkAccess(statement, context.server());
        return Promise.ready(new ZoneStatements(context));
    }

    @Override
    public RecoveryPort recovery() {
        return recovery.apply(context);
    }

    @Override
    public JobPort jobs() {
        return new JobStatements(context);
    }

    @Override
    public StatusPort status() {
        return new StatusStatements(context);
    }

    @Override
    public Optional<EventSink> eventSink() {
        return EventLog.ENABLED.in(context.server().settings())
                ? Optional.of(new EventLog(context))
                : Optional.empty();
    }

    @Override
    public Optional<SchemaJobs> schemaJobs() {
        return Optional.of(new SchemaChangeJobs(context, onSchemaWait));
    }

    @Override
    public RegionPort regions(boolean overridesZones) {
        return new ClusterRegions(context, overridesZones);
    }

    @Override
    public DroppedData droppedData() {
        return new GcJobs(context);
    }

    @Override
    public void actAs(String user) {
        context = context.as(user);
    }

    @Override
    public Promise<Long> checkUser() {
        return userCheck.get();
    }

    @Override
    public boolean unlocksSchema() {
        return AUTO_UNLOCK.in(context.server().settings());
    }

    @Override
    public void checkSchemaChange() {
        SettingRules.checkSchemaChange(
                context.server().tenant().isSystem(), context.server().settings());
    }

    @Override
    public Promise<Unit> authorize(Restricted statement) {
        return SystemPrivileges.authorize(context, statement);
    }

    @Override
    public Promise<Unit> require(SystemPrivilege privilege) {
        return SystemPrivileges.require(context, privilege);
    }

    @Override
    public Promise<SortedMap<String, Principal>> users() {
        return UserDirectory.refresh(context.server(), context.kv())
                .map(NodeControlPlane::principals);
    }

    @Override
    public Promise<SortedMap<String, Principal>> users(KvTransaction transaction) {
        return UserDirectory.read(transaction, context.server().tenant())
                .map(NodeControlPlane::principals);
    }

    private static SortedMap<String, Principal> principals(SortedMap<String, UserRecord> users) {
        TreeMap<String, Principal> principals = new TreeMap<>();
        users.forEach((name, user) -> principals.put(name, user.principal()));
        return principals;
    }

    /**
     * A refusal is an answer; a statement whose outcome is unknown, or that nobody could take,
     * fails.
     */
    private static Promise<ControlReply> refusedUnlessUnknown(SqlError error) {
        return switch (error.state()) {
            case STATEMENT_COMPLETION_UNKNOWN, CONNECTION_EXCEPTION, SERIALIZATION_FAILURE ->
                Promise.failed(error);
            default -> Promise.ready(new ControlReply.Refused(error));
        };
    }

    @Override
    public Promise<ControlReply> users(UserStatement statement) {
        return UserStatements.run(context, statement);
    }

    @Override
    public Promise<ControlReply> showVirtualClusters(
            ControlStatement.ShowVirtualClusters statement) {
        return TenantStatements.show(context, statement, recovery());
    }

    @Override
    public Promise<ControlReply> createVirtualCluster(
            ControlStatement.CreateVirtualCluster statement) {
        return TenantStatements.create(context, statement);
    }

    @Override
    public Promise<ControlReply> dropVirtualCluster(ControlStatement.DropVirtualCluster statement) {
        return TenantStatements.drop(context, statement);
    }

    @Override
    public Promise<ControlReply> renameVirtualCluster(
            ControlStatement.RenameVirtualCluster statement) {
        return TenantStatements.rename(context, statement);
    }

    @Override
    public Promise<ControlReply> alterService(ControlStatement.AlterService statement) {
        return ServiceStatements.alter(context, statement);
    }

    @Override
    public Promise<ControlReply> alterCapabilities(AlterCapabilities statement) {
        return CapabilityStatements.alter(context, statement);
    }

    @Override
    public Optional<Notice> notice(ControlStatement statement) {
        return statement instanceof ControlStatement.SetClusterSetting set
                ? ClusterSettingStatements.notice(context.server(), set)
                : Optional.empty();
    }

    @Override
    public Promise<ControlReply> setClusterSetting(ControlStatement.SetClusterSetting statement) {
        return statement.target().isPresent()
                ? ClusterSettingStatements.override(
                        context, statement, statement.target().get())
                : ClusterSettingStatements.setOwn(context, statement);
    }

    @Override
    public Promise<ControlReply> showClusterSetting(ControlStatement.ShowClusterSetting statement) {
        return ClusterSettingStatements.showOne(context, statement);
    }

    @Override
    public Promise<ControlReply> showClusterSettings(
            ControlStatement.ShowClusterSettings statement) {
        return ClusterSettingStatements.showAll(context, statement);
    }
}
