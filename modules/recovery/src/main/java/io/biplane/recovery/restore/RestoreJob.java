package io.biplane.recovery.restore;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.collection.Chain;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.Metadata;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.ddl.CatalogImport;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.ClusterRegions;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.DroppedOwners;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.job.JobEnd;
import io.biplane.sqlserver.job.JobType;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.rpc.JobNodes;
import io.biplane.sqlserver.system.LeaseHolders;
import io.biplane.sqlserver.system.Transactions;

import java.util.List;
import java.util.Optional;

/** The job type of RESTORE. */
public final class RestoreJob implements JobType {
    public static final String NAME = "RESTORE";

    @Override
    public String name() {
        return NAME;
    }

    /** What a job that has succeeded wrote. */
    public static Counts counts(JobRecord job) {
        return RestoreState.of(job).orElseThrow().counts();
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        RestorePlan plan = RestorePlan.of(job);
        return BackupCollection.open(plan.uri(), job.control())
                .flatMap(collection -> collection
                        .layer(plan.folder())
                        .flatMap(last -> collection.chain(last, List.of()))
                        .flatMap(chain -> run(job, plan, collection, chain)));
    }

    private static Promise<JobEnd> run(
            JobContext job, RestorePlan plan, BackupCollection collection, Chain chain) {
        Layer last = chain.last();
        Metadata metadata = collection.metadata(last, plan.time());
        Publisher publisher = new Publisher(
                plan,
                metadata,
                last.manifest().coverage().tenant(),
                job.record().user(),
                new ClusterRegions(job.control(), false));
        return RestoreState.of(job.record())
                .map(Promise::ready)
                .orElseGet(() -> prepare(job, plan))
                .flatMap(state -> new Ingestion(
                                job, plan, collection, chain, state, metadata.catalog())
                        .run()
                        .flatMap(ingested -> finish(job, plan, publisher, state)));
    }

    /** Reserves the table ids. An attempt that fails before its checkpoint leaves them unused. */
    private static Promise<RestoreState> prepare(JobContext job, RestorePlan plan) {
        ControlContext context = job.control();
        CatalogImport catalogs = new CatalogImport(TenantKeys.prefix(plan.target()));
        Promise<Unit> target = plan.unit() == RestorePlan.Unit.VIRTUAL_CLUSTER
                ? TenantData.splitOff(context, plan.target())
                : Promise.done();
        return target.flatMap(ready -> Transactions.run(
                        context.kv(),
                        transaction -> catalogs.reserveTableIds(
                                transaction, plan.tables().size())))
                .map(RestoreState::new)
                .flatMap(state ->
                        job.checkpoint(new JobProgress(0, "", state.encode())).map(saved -> state));
    }

    private static Promise<JobEnd> finish(
            JobContext job, RestorePlan plan, Publisher publisher, RestoreState state) {
        ControlContext context = job.control();
        if (plan.unit() != RestorePlan.Unit.VIRTUAL_CLUSTER) {
            return Promise.ready(new JobEnd.Succeeded(
                    state.encode(),
                    // The user may have been dropped during this attempt.
                    transaction -> new Jobs(context)
                            .table()
                            .get(transaction, job.id())
                            .flatMap(stored -> publisher
                                    .as(DroppedOwners.ownerOfResults(stored))
                                    .publish(
                                            transaction,
                                            state.firstTableId(),
                                            () -> LeaseHolders.await(context)))));
        }
        return Transactions.run(
                        context.kv(),
                        transaction -> fill(context, transaction, plan, publisher, state))
                .map(written -> new JobEnd.Succeeded(
                        state.encode(),
                        transaction -> TenantData.markReady(transaction, plan.target())));
    }

    /**
     * Writes the metadata of a new virtual cluster, unless an earlier attempt has. It lies in
     * another range than the job, and no server reads it before the virtual cluster is ready.
     */
    private static Promise<Unit> fill(
            ControlContext context,
            KvTransaction transaction,
            RestorePlan plan,
            Publisher publisher,
            RestoreState state) {
        return new CatalogImport(TenantKeys.prefix(plan.target()))
                .load(transaction)
                .flatMap(catalog -> catalog.isSame(CatalogSnapshot.INITIAL)
                        ? publisher
                                .publish(transaction, state.firstTableId(), Promise::done)
                                .flatMap(published ->
                                        TenantData.initialize(context, transaction, plan.target()))
                        : Promise.done());
    }

    @Override
    public Promise<Unit> revert(JobContext job) {
        // Other nodes finish the spans that they were given, which would outlast a clear.
        return RestoreState.of(job.record()).filter(RestoreState::isSpread).isEmpty()
                ? remove(job)
                : JobNodes.find(job.control(), RestoreService.NAME)
                        .flatMap(nodes -> nodes.callAll(RestoreService.drain(job.id())))
                        .andThen(() -> remove(job));
    }

    private static Promise<Unit> remove(JobContext job) {
        ControlContext context = job.control();
        RestorePlan plan = RestorePlan.of(job);
        if (plan.unit() == RestorePlan.Unit.VIRTUAL_CLUSTER) {
            return TenantData.abandon(context, plan.target());
        }
        Optional<Long> first = RestoreState.of(job.record()).map(RestoreState::firstTableId);
        if (first.isEmpty() || plan.tables().isEmpty()) {
            return Promise.done();
        }
        Span written = new Span(
                TenantKeys.table(plan.target(), first.get()),
                TenantKeys.table(plan.target(), first.get() + plan.tables().size()));
        return context.bulk().clear(written).unit();
    }

    @Override
    public boolean isTransient(SqlError error, int failures) {
        return BackupCollection.isTransient(error, failures);
    }
}
