package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kv.server.ServiceMode;
import io.biplane.settings.registry.SettingNames;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * Virtual clusters as a job of the system cluster reads or fills them. One that is being filled has
 * the data state {@code add}, and cannot be started.
 */
@NullMarked
public final class TenantData {

    private TenantData() {}

    /** All rows by id, including those of dropped virtual clusters. */
    public static Promise<List<TenantRecord>> all(KvTransaction transaction) {
        return Transactions.tenants(transaction);
    }

    /** The row of a virtual cluster in any state; fails with 42704. */
    public static Promise<TenantRecord> find(KvTransaction transaction, TenantSpec spec) {
        return all(transaction).map(tenants -> Transactions.find(tenants, spec));
    }

    /** The row of a virtual cluster; fails with 42704, or with 55000 unless its data is ready. */
    public static Promise<TenantRecord> findReady(KvTransaction transaction, TenantSpec spec) {
        return find(transaction, spec, DataState.READY);
    }

    private static Promise<TenantRecord> find(
            KvTransaction transaction, TenantSpec spec, DataState wanted) {
        return Transactions.tenants(transaction).map(tenants -> {
            TenantRecord row = Transactions.find(tenants, spec);
            if (row.dataState() != wanted) {
                throw new SqlException(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "tenant \"" + row.name() + "\" (" + row.id().value() + ") is in data state "
                                + row.dataState().word() + ", not " + wanted.word());
            }
            return row;
        });
    }

    /** The active version of a virtual cluster that is ready. */
    public static Promise<ClusterVersion> version(KvTransaction transaction, TenantId id) {
        return transaction
                .get(List.of(SystemTables.setting(id, SettingNames.VERSION)))
                .map(values ->
                        ClusterVersion.parse(RowCodec.decodeOne(values.get(0).orElseThrow())));
    }

    /**
     * Buffers the row of a new virtual cluster in state {@code add}; fails if the name is taken.
     */
    public static Promise<TenantId> add(KvTransaction transaction, Query.Name name) {
        ControlStatement.CreateVirtualCluster create =
                new ControlStatement.CreateVirtualCluster(false, name);
        create.check();
        return Transactions.tenants(transaction).map(tenants -> {
            TenantId id = TenantStatements.newId(tenants, create).orElseThrow();
            transaction.insert(
                    SystemTables.tenant(id),
                    new TenantRecord(id, name.text(), DataState.ADD, ServiceMode.NONE).encode());
            return id;
        });
    }

    /** The same for one that a user asks for: it counts towards the limit, and may have LIKE. */
    public static Promise<TenantRecord> add(
            ControlContext context,
            KvTransaction transaction,
            ControlStatement.CreateVirtualCluster create) {
        create.check();
        return all(transaction)
                .flatMap(tenants -> TenantStatements.insert(
                        transaction,
                        tenants,
                        TenantStatements.admit(context, tenants, create).orElseThrow(),
                        create,
                        DataState.ADD));
    }

    /**
     * Whether no virtual cluster has the name. If one does, it fails with 42710 unless the
     * statement has IF NOT EXISTS. It also fails if the statement would be refused otherwise.
     */
    public static Promise<Boolean> isFree(
            ControlContext context,
            KvTransaction transaction,
            ControlStatement.CreateVirtualCluster create) {
        return all(transaction)
                .map(tenants -> TenantStatements.admit(context, tenants, create).isPresent());
    }

    /** Gives a new virtual cluster's span a range of its own. It can be repeated. */
    public static Promise<Unit> splitOff(ControlContext context, TenantId id) {
        Span span = TenantKeys.span(id);
        return context.ranges()
                .split(span.end(), Timestamp.ZERO)
                .flatMap(done -> context.ranges().split(span.start(), Timestamp.ZERO));
    }

    /**
     * Adds the version to a transaction that has read and rewritten the virtual cluster's own rows.
     * The state is checked after those reads, so a late writer fails here or at its commit.
     */
    public static Promise<Unit> initialize(
            ControlContext context, KvTransaction transaction, TenantId id) {
        return Transactions.run(context.kv(), reads -> findAdded(reads, id))
                .then(_ -> transaction.put(
                        SystemTables.setting(id, SettingNames.VERSION),
                        RowCodec.encode(context.server().storageVersion().toString())))
                .unit();
    }

    /** Buffers the change to state {@code ready}; fails if it was dropped meanwhile. */
    public static Promise<TenantRecord> markReady(KvTransaction transaction, TenantId id) {
        return findAdded(transaction, id)
                .then(row -> put(transaction, row.withDataState(DataState.READY)));
    }

    /** The row of a virtual cluster; fails unless it is being filled. */
    public static Promise<TenantRecord> findAdded(KvTransaction transaction, TenantId id) {
        return find(transaction, new TenantSpec.ById(id.value()), DataState.ADD);
    }

    /** Drops a virtual cluster that never became ready, and clears its data. It can be repeated. */
    public static Promise<Unit> abandon(ControlContext context, TenantId id) {
        return Transactions.run(
                        context.kv(),
                        transaction -> Transactions.tenants(transaction)
                                .then(tenants -> Transactions.lookUp(
                                                tenants, new TenantSpec.ById(id.value()))
                                        .ifPresent(row -> put(
                                                transaction,
                                                row.withDataState(DataState.DROPPING)))))
                .flatMap(dropped -> context.bulk().clearTenant(id));
    }

    /** The reader of a standby virtual cluster, unless it is dropped. */
    public static Optional<TenantRecord> readerOf(List<TenantRecord> tenants, TenantId standby) {
        return tenants.stream()
                .filter(row -> row.dataState() != DataState.DROPPING
                        && row.replication().readerOf().equals(Optional.of(standby)))
                .findFirst();
    }

    /** Drops the reader of a standby virtual cluster, served or not, and notifies the nodes. */
    public static Promise<Unit> dropReader(ControlContext context, TenantId standby) {
        return Transactions.run(
                        context.kv(),
                        transaction -> all(transaction)
                                .map(tenants -> readerOf(tenants, standby)
                                        .map(row -> TenantStatements.markDropped(
                                                transaction,
                                                new Jobs(context),
                                                row.withServiceMode(ServiceMode.NONE),
                                                false))))
                .flatMap(gcJob -> gcJob.isPresent() ? publish(context) : Promise.done());
    }

    /** Has the nodes read {@code system.tenants} before their next poll. */
    public static Promise<Unit> publish(ControlContext context) {
        return context.coordinator().ask(CoordinatorPort.RefreshSystem.INSTANCE).unit();
    }

    /** Buffers a change of a row that the transaction has read. */
    public static void put(KvTransaction transaction, TenantRecord row) {
        transaction.put(SystemTables.tenant(row.id()), row.encode());
    }
}
