package io.biplane.recovery.standby;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.StreamOptions;
import io.biplane.recovery.producer.ProducerJobs;
import io.biplane.recovery.reader.Readers;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceStream;
import io.biplane.recovery.source.SourceUri;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.parse.Unparser;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * CREATE VIRTUAL CLUSTER … FROM REPLICATION. The source's producer job is created first, so that
 * its refusals are the statement's. Then one transaction adds the virtual cluster and the ingestion
 * job.
 */
final class StreamCreation {
    /** A producer that is not reached in this time is left to expire. Our choice. */
    private static final Duration RELEASE_WAIT = Duration.ofSeconds(5);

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
        return Transactions.run(
                        context.kv(),
                        transaction -> checkVirtualized(transaction)
                                .flatMap(allowed -> TenantData.isFree(
                                        context, transaction, creation(statement.isIfNotExists()))))
                .flatMap(isFree -> isFree
                        ? SourceUri.resolve(statement.source().uri(), context).flatMap(this::start)
                        : Promise.done())
                .map(done -> ControlReply.Done.DONE);
    }

    /**
     * A former primary without virtualization may fail back. Source: docs/reference/replication.md
     * §6.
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

    private Promise<Unit> start(SourceUri uri) {
        SourceClient source = new SourceClient(context, uri, List.of());
        return source.create(
                        statement.source().name(), Optional.empty(), options.expirationWindow())
                .flatMap(stream -> addJob(uri, stream)
                        .recover(SqlError.class, error -> undo(source, stream, error)))
                .flatMap(added -> context.coordinator().ask(CoordinatorPort.RefreshSystem.INSTANCE))
                .unit();
    }

    private Promise<Unit> addJob(SourceUri uri, SourceStream stream) {
        Ingestions ingestions = new Ingestions(context);
        long id = new Jobs(context).newId();
        String description = Unparser.unparse(new ReplicationStatement.Create(
                false,
                statement.name(),
                statement.like(),
                new ReplicationStatement.Source(statement.source().name(), uri.toString()),
                statement.options()));
        return Transactions.run(
                        context.kv(),
                        transaction -> TenantData.add(context, transaction, creation(false))
                                .then(row -> {
                                    IngestionPlan plan = plan(row.id(), uri, stream);
                                    ingestions.create(
                                            transaction,
                                            id,
                                            row,
                                            plan,
                                            IngestionState.initial(
                                                    plan,
                                                    ReplicatedSpans.of(plan.sourceTenant()),
                                                    options.retentionOrDefault()),
                                            description);
                                })
                                .flatMap(row -> options.hasReader()
                                        ? Readers.add(
                                                        context,
                                                        transaction,
                                                        row.id(),
                                                        statement.name().text())
                                                .map(added -> row)
                                        : Promise.ready(row)))
                .then(row -> ingestions.created(id, row.id()))
                .unit();
    }

    private ControlStatement.CreateVirtualCluster creation(boolean isIfNotExists) {
        return new ControlStatement.CreateVirtualCluster(
                isIfNotExists, statement.name(), statement.like());
    }

    private IngestionPlan plan(TenantId destination, SourceUri uri, SourceStream stream) {
        return new IngestionPlan(
                destination,
                uri.withPassword(),
                statement.source().name(),
                stream.tenant().cluster().toString(),
                stream.tenant().record().id(),
                stream.id(),
                stream.start(),
                false,
                FIRST_EPOCH);
    }

    /**
     * After a commit of unknown outcome the ingestion job may exist, and then needs its producer.
     */
    private Promise<Unit> undo(SourceClient source, SourceStream stream, SqlError error) {
        if (error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN) {
            return Promise.failed(error);
        }
        // The name that is taken may also be the reader's.
        boolean isIgnored = statement.isIfNotExists()
                && error.state() == SqlState.DUPLICATE_OBJECT
                && error.message().contains('"' + statement.name().text() + '"');
        return release(context, source, stream.id())
                .flatMap(released -> isIgnored ? Promise.done() : Promise.failed(error));
    }

    /** Cancels a producer job if the source answers soon. It never fails. */
    static Promise<Unit> release(ControlContext context, SourceClient source, long streamId) {
        Promise<Unit> first = Promise.pending();
        for (Promise<?> end : List.<Promise<?>>of(
                source.complete(streamId, false), context.timers().sleep(RELEASE_WAIT))) {
            end.onComplete(outcome -> {
                if (!first.isComplete()) {
                    first.complete(Unit.UNIT);
                }
            });
        }
        return first;
    }
}
