package io.biplane.recovery.standby;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.recovery.ingestion.StreamOptions;
import io.biplane.recovery.producer.ProducerJobs;
import io.biplane.recovery.source.SourceStream;
import io.biplane.recovery.source.SourceUri;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.system.Transactions;

import java.util.Optional;

/**
 * CREATE VIRTUAL CLUSTER … FROM REPLICATION. The source's producer job is created first, so that
 * its refusals are the statement's. Then one transaction adds the virtual cluster and the ingestion
 * job.
 */
final class StreamCreation {
    /** Above 0, which the job uses to empty the destination. */
    private static final long FIRST_EPOCH = 1;

    private final ControlContext context;
    private final ReplicationStatement.Create statement;
    private final StreamOptions options;

    StreamCreation(
            ControlContext context, ReplicationStatement.Create statement, StreamOptions options) {
        this.context = context;
        this.statement = statement;
        this.options = options;
    }

    Promise<ControlReply> run() {
        return Transactions.run(context.kv(), this::isNameFree)
                .flatMap(isFree -> isFree ? start() : Promise.done())
                .map(_ -> ControlReply.Done.DONE);
    }

    private Promise<Boolean> isNameFree(KvTransaction transaction) {
        return checkVirtualized(transaction)
                .andThen(() -> TenantData.isFree(
                        context, transaction, creation(statement.isIfNotExists())));
    }

    /**
     * A former primary without virtualization may fail back. Source:
     * docs/reference/cockroachdb-replication.md §6.
     */
    private Promise<Unit> checkVirtualized(KvTransaction transaction) {
        if (context.server().zoneDefaults().isVirtualized()) {
            return Promise.done();
        }
        return new Jobs(context).all(transaction).map(jobs -> {
            if (jobs.stream().noneMatch(job -> job.spec().type().equals(ProducerJobs.TYPE))) {
                throw SqlError.of(
                                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                                "cannot replicate into a cluster that is not virtualized")
                        .hint(
                                "Run the statement on the standby, which must be a virtualized cluster.")
                        .toException();
            }
            return Unit.UNIT;
        });
    }

    private Promise<Unit> start() {
        return SourceUri.resolve(statement.source().uri(), context)
                .map(uri -> new StreamSetup(context, options, statement.source().name(), uri))
                .flatMap(setup -> createProducer(setup).flatMap(stream -> addJob(setup, stream)))
                .andThen(() -> context.coordinator().ask(CoordinatorPort.RefreshSystem.INSTANCE))
                .unit();
    }

    private Promise<SourceStream> createProducer(StreamSetup setup) {
        return setup.source()
                .create(statement.source().name(), Optional.empty(), options.expirationWindow());
    }

    private Promise<Unit> addJob(StreamSetup setup, SourceStream stream) {
        ReplicationStatement description = new ReplicationStatement.Create(
                false,
                statement.name(),
                statement.like(),
                setup.redactedSource(),
                statement.options());
        return setup.addJob(stream, description, this::addDestination)
                .recover(
                        SqlError.class,
                        error -> isIgnored(error) ? Promise.done() : Promise.failed(error));
    }

    private Promise<StreamSetup.Destination> addDestination(KvTransaction transaction) {
        return TenantData.add(context, transaction, creation(false))
                .map(row -> new StreamSetup.Destination(row, false, FIRST_EPOCH));
    }

    /** The name that is taken may also be the reader's. */
    private boolean isIgnored(SqlError error) {
        return statement.isIfNotExists()
                && error.state() == SqlState.DUPLICATE_OBJECT
                && error.message().contains('"' + statement.name().text() + '"');
    }

    private ControlStatement.CreateVirtualCluster creation(boolean isIfNotExists) {
        return new ControlStatement.CreateVirtualCluster(
                isIfNotExists, statement.name(), statement.like());
    }
}
