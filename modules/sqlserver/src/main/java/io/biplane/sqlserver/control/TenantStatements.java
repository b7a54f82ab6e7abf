package io.biplane.sqlserver.control;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.kv.server.ServiceMode;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.types.SqlType;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.DroppedObject;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantCapabilities;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.TenantReplication;
import io.biplane.sqlserver.system.Transactions;

import java.util.List;
import java.util.Optional;

/** SHOW, CREATE, DROP and RENAME VIRTUAL CLUSTER. */
final class TenantStatements {
    private static final Setting<Boolean> CAN_DROP =
            Setting.bool("sql.drop_virtual_cluster.enabled", SettingScope.SYSTEM_ONLY);

    /**
     * First id of an application virtual cluster. Source:
     * docs/reference/cockroachdb-virtual-clusters.md §1.
     */
    private static final long FIRST_ID = 3;

    /** Source: docs/reference/cockroachdb-virtual-clusters.md §2. */
    private static final List<ControlReply.Column> COLUMNS = List.of(
            new ControlReply.Column("id", SqlType.INT8),
            new ControlReply.Column("name", SqlType.STRING),
            new ControlReply.Column("data_state", SqlType.STRING),
            new ControlReply.Column("service_mode", SqlType.STRING));

    private TenantStatements() {}

    static Promise<ControlReply> show(
            ControlContext context,
            ControlStatement.ShowVirtualClusters statement,
            RecoveryPort recovery) {
        return Transactions.run(context.kv(), Transactions::tenants)
                .flatMap(tenants -> chosen(tenants, statement.target(), recovery)
                        .map(rows -> statement.hasCapabilities()
                                ? CapabilityStatements.shown(
                                        new ControlReply.Rows(COLUMNS, rows), tenants)
                                : new ControlReply.Rows(COLUMNS, rows)));
    }

    private static Promise<List<Object[]>> chosen(
            List<TenantRecord> tenants, TenantSpec target, RecoveryPort recovery) {
        List<TenantRecord> chosen = target == TenantSpec.All.ALL
                ? tenants
                : List.of(Transactions.find(tenants, target));
        return Async.collect(
                chosen.stream()
                        .filter(tenant -> tenant.dataState() != DataState.DROPPING)
                        .toList(),
                tenant -> dataState(tenant, recovery).map(state -> new Object[] {
                    tenant.id().value(),
                    tenant.name(),
                    state,
                    tenant.serviceMode().toString()
                }));
    }

    private static Promise<String> dataState(TenantRecord tenant, RecoveryPort recovery) {
        return tenant.replication().hasIngestionJob()
                ? recovery.replicationStatus(tenant.replication().ingestionJob())
                : Promise.ready(tenant.dataState().word());
    }

    /**
     * The new virtual cluster's span is split off first. One transaction then writes its row in
     * {@code system.tenants} and its own rows. A crash in between leaves only the splits.
     */
    static Promise<ControlReply> create(
            ControlContext context, ControlStatement.CreateVirtualCluster statement) {
        return Transactions.run(
                        context.kv(),
                        transaction -> Transactions.tenants(transaction)
                                .map(tenants -> admit(context, tenants, statement)))
                .flatMap(id -> id.isEmpty()
                        ? Promise.<ControlReply>ready(ControlReply.Done.DONE)
                        : create(context, id.get(), statement));
    }

    private static Promise<ControlReply> create(
            ControlContext context, TenantId id, ControlStatement.CreateVirtualCluster statement) {
        return TenantData.splitOff(context, id)
                .flatMap(done -> Transactions.run(
                        context.kv(),
                        transaction -> insertIfFree(context, transaction, id, statement)))
                .flatMap(isNew ->
                        isNew ? Transactions.published(context) : create(context, statement));
    }

    /** Buffers all rows; false when somebody took the id meanwhile. */
    private static Promise<Boolean> insertIfFree(
            ControlContext context,
            KvTransaction transaction,
            TenantId id,
            ControlStatement.CreateVirtualCluster statement) {
        return Transactions.tenants(transaction)
                .flatMap(tenants -> admit(context, tenants, statement).equals(Optional.of(id))
                        ? insert(transaction, tenants, id, statement, DataState.READY)
                                .then(row -> addOwnRows(
                                        transaction, id, context.server().storageVersion()))
                                .map(row -> true)
                        : Promise.ready(false));
    }

    /** Buffers the row, with the capabilities and overrides of the virtual cluster after LIKE. */
    static Promise<TenantRecord> insert(
            KvTransaction transaction,
            List<TenantRecord> tenants,
            TenantId id,
            ControlStatement.CreateVirtualCluster statement,
            DataState state) {
        Optional<TenantRecord> template = statement.like().map(spec -> template(tenants, spec));
        TenantRecord row = new TenantRecord(id, statement.name().text(), state, ServiceMode.NONE)
                .with(template.map(TenantRecord::capabilities).orElse(TenantCapabilities.DEFAULT));
        transaction.insert(SystemTables.tenant(id), row.encode());
        if (template.isEmpty()) {
            return Promise.ready(row);
        }
        return Transactions.scan(transaction, SystemTables.overrides()).map(overrides -> {
            for (ScanPage.Pair override : overrides) {
                SystemTables.OverrideKey key = SystemTables.overrideOf(override.key());
                if (key.target() == template.get().id().value()) {
                    transaction.put(SystemTables.override(id, key.name()), override.value());
                }
            }
            return row;
        });
    }

    private static TenantRecord template(List<TenantRecord> tenants, TenantSpec like) {
        if (like.isSystem()) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE, "cannot use the system tenant as config template");
        }
        return Transactions.find(tenants, like);
    }

    /** As {@link #newId}, but also fails for a wrong LIKE, and if the cluster has no room. */
    static Optional<TenantId> admit(
            ControlContext context,
            List<TenantRecord> tenants,
            ControlStatement.CreateVirtualCluster statement) {
        Optional<TenantId> id = newId(tenants, statement);
        if (id.isPresent()) {
            statement.like().ifPresent(spec -> template(tenants, spec));
            context.server().policy().checkRoom(tenants);
        }
        return id;
    }

    /** The next id; empty when the name exists and that is all right. */
    static Optional<TenantId> newId(
            List<TenantRecord> tenants, ControlStatement.CreateVirtualCluster statement) {
        TenantSpec byName = new TenantSpec.ByName(statement.name().text());
        if (Transactions.lookUp(tenants, byName).isPresent()) {
            if (statement.isIfNotExists()) {
                return Optional.empty();
            }
            throw new SqlException(
                    SqlState.DUPLICATE_OBJECT,
                    "tenant with name \"" + statement.name().text() + "\" already exists");
        }
        long highest = FIRST_ID - 1;
        for (TenantRecord tenant : tenants) {
            highest = Math.max(highest, tenant.id().value());
        }
        return Optional.of(new TenantId(highest + 1));
    }

    private static void addOwnRows(KvTransaction transaction, TenantId id, ClusterVersion version) {
        transaction.put(
                SystemTables.setting(id, SettingNames.VERSION),
                RowCodec.encode(version.toString()));
        transaction.put(SystemTables.user(id, "root"), RowCodec.encode(""));
    }

    static Promise<ControlReply> drop(
            ControlContext context, ControlStatement.DropVirtualCluster statement) {

        if (!CAN_DROP.in(context.server().settings())) {
            return Promise.failed(SqlError.of(
                    SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                    "DROP VIRTUAL CLUSTER is disabled by cluster setting " + CAN_DROP));
        }
        Jobs jobs = new Jobs(context);
        return Transactions.run(
                        context.kv(),
                        transaction -> Transactions.tenants(transaction).map(tenants -> {
                            Optional<Long> stream = Transactions.lookUp(tenants, statement.target())
                                    .map(TenantRecord::replication)
                                    .filter(TenantReplication::hasIngestionJob)
                                    .map(TenantReplication::ingestionJob);
                            return new Dropping(
                                    stream,
                                    stream.isPresent()
                                            ? Optional.empty()
                                            : drop(transaction, jobs, tenants, statement));
                        }))
                .flatMap(step -> step.ingestionJob().isPresent()
                        ? jobs.cancel(step.ingestionJob().get())
                                .flatMap(ended -> drop(context, statement))
                        : dropped(context, step.gcJob(), statement));
    }

    /**
     * @param ingestionJob if present, nothing was dropped: it must end first, or it would write
     *     after the data is cleared
     */
    private record Dropping(Optional<Long> ingestionJob, Optional<Long> gcJob) {}

    private static Promise<ControlReply> dropped(
            ControlContext context,
            Optional<Long> job,
            ControlStatement.DropVirtualCluster statement) {
        Jobs jobs = new Jobs(context);
        return Transactions.published(context).flatMap(done -> {
            if (job.isEmpty() || !statement.isImmediate()) {
                return Promise.ready(done);
            }
            jobs.notifyServers();
            return jobs.await(job.get()).map(cleared -> done);
        });
    }

    /**
     * Returns the job that clears the data. The row stays for good, so that its id is not used
     * again.
     */
    private static Optional<Long> drop(
            KvTransaction transaction,
            Jobs jobs,
            List<TenantRecord> tenants,
            ControlStatement.DropVirtualCluster statement) {
        Optional<TenantRecord> found = Transactions.lookUp(tenants, statement.target());
        if (found.isEmpty() && statement.isIfExists()) {
            return Optional.empty();
        }
        TenantRecord tenant = Transactions.find(tenants, statement.target());
        if (tenant.dataState() == DataState.DROPPING) {
            throw prerequisite(
                    "tenant \"" + tenant.id().value() + "\" is already in data state DROP");
        }
        if (tenant.serviceMode() != ServiceMode.NONE) {
            throw prerequisiteError("cannot drop tenant \"" + tenant.name() + "\" ("
                            + tenant.id().value() + ") in service mode " + tenant.serviceMode())
                    .hint("Use ALTER VIRTUAL CLUSTER STOP SERVICE before dropping a tenant.")
                    .toException();
        }
        return Optional.of(markDropped(transaction, jobs, tenant, statement.isImmediate()));
    }

    /** Returns the job that clears the data. */
    static long markDropped(
            KvTransaction transaction, Jobs jobs, TenantRecord tenant, boolean isImmediate) {
        transaction.put(
                SystemTables.tenant(tenant.id()),
                tenant.withDataState(DataState.DROPPING).encode());
        long job = jobs.newId();
        jobs.create(
                transaction,
                job,
                new DroppedObject(tenant.id(), List.of(), 0, isImmediate)
                        .job("tenant " + tenant.id().value()));
        return job;
    }

    static Promise<ControlReply> rename(
            ControlContext context, ControlStatement.RenameVirtualCluster statement) {
        return Transactions.run(
                        context.kv(),
                        transaction -> Transactions.tenants(transaction)
                                .then(tenants -> rename(transaction, tenants, statement)))
                .flatMap(renamed -> Transactions.published(context));
    }

    private static void rename(
            KvTransaction transaction,
            List<TenantRecord> tenants,
            ControlStatement.RenameVirtualCluster statement) {
        TenantRecord tenant = Transactions.find(tenants, statement.target());
        TenantSpec newName = new TenantSpec.ByName(statement.newName().text());
        if (Transactions.lookUp(tenants, newName).isPresent()) {
            throw new SqlException(
                    SqlState.DUPLICATE_OBJECT,
                    "name \"" + statement.newName().text() + "\" is already taken");
        }
        if (tenant.serviceMode() != ServiceMode.NONE) {
            throw prerequisiteError("cannot rename tenant in service mode " + tenant.serviceMode())
                    .hint("Use ALTER VIRTUAL CLUSTER STOP SERVICE before renaming a tenant.")
                    .toException();
        }
        transaction.put(
                SystemTables.tenant(tenant.id()),
                tenant.withName(statement.newName().text()).encode());
    }

    private static SqlException prerequisite(String message) {
        return prerequisiteError(message).toException();
    }

    private static SqlError prerequisiteError(String message) {
        return SqlError.of(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, message);
    }
}
