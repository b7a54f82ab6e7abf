package io.biplane.recovery.standby;

import io.biplane.base.async.Async;
import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.StreamOptions;
import io.biplane.recovery.reader.Readers;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceStream;
import io.biplane.recovery.source.SourceUri;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.parse.Unparser;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The steps that a new stream and a failback share, once the source has created the producer job.
 */
@NullMarked
final class StreamSetup {
    /** A producer that is not reached in this time is left to expire. Our choice. */
    private static final Duration RELEASE_WAIT = Duration.ofSeconds(5);

    /** The virtual cluster that the stream writes to, and the epoch of those writes. */
    record Destination(TenantRecord row, boolean isFailback, long epoch) {}

    private final ControlContext context;
    private final StreamOptions options;
    private final String sourceName;
    private final SourceUri uri;

    StreamSetup(ControlContext context, StreamOptions options, String sourceName, SourceUri uri) {
        this.context = context;
        this.options = options;
        this.sourceName = sourceName;
        this.uri = uri;
    }

    SourceClient source() {
        return new SourceClient(context, uri, List.of());
    }

    /** The source as a job's description shows it, without the password. */
    ReplicationStatement.Source redactedSource() {
        return new ReplicationStatement.Source(sourceName, uri.toString());
    }

    /**
     * Adds the ingestion job and the reader, in one transaction with {@code destination}. If that
     * fails, it cancels the producer job.
     */
    Promise<Unit> addJob(
            SourceStream stream,
            ReplicationStatement description,
            Function<KvTransaction, Promise<Destination>> destination) {
        long id = new Jobs(context).newId();
        return Transactions.run(
                        context.kv(),
                        transaction -> destination
                                .apply(transaction)
                                .then(found ->
                                        createJob(transaction, id, found, stream, description))
                                .flatMap(found -> addReader(transaction, found.row())))
                .then(row -> new Ingestions(context).created(id, row.id()))
                .unit()
                .recover(SqlError.class, error -> undo(stream, error));
    }

    private void createJob(
            KvTransaction transaction,
            long id,
            Destination destination,
            SourceStream stream,
            ReplicationStatement description) {
        IngestionPlan plan = new IngestionPlan(
                destination.row().id(),
                uri.withPassword(),
                sourceName,
                stream.tenant().cluster().toString(),
                stream.tenant().record().id(),
                stream.id(),
                stream.start(),
                destination.isFailback(),
                destination.epoch());
        IngestionState state = IngestionState.initial(
                plan, ReplicatedSpans.of(plan.sourceTenant()), options.retentionOrDefault());
        new Ingestions(context)
                .create(
                        transaction,
                        id,
                        destination.row(),
                        plan,
                        state,
                        Unparser.unparse(description));
    }

    private Promise<TenantRecord> addReader(KvTransaction transaction, TenantRecord row) {
        return options.hasReader()
                ? Readers.add(context, transaction, row.id(), row.name()).map(_ -> row)
                : Promise.ready(row);
    }

    /**
     * After a commit of unknown outcome the ingestion job may exist, and then needs its producer.
     */
    private Promise<Unit> undo(SourceStream stream, SqlError error) {
        return error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN
                ? Promise.failed(error)
                : release(context, source(), stream.id()).andThen(() -> Promise.failed(error));
    }

    /** Cancels a producer job if the source answers soon. It never fails. */
    static Promise<Unit> release(ControlContext context, SourceClient source, long streamId) {
        return Async.within(
                        RELEASE_WAIT,
                        context.timers()::sleep,
                        source.complete(streamId, false),
                        () -> SqlError.of(SqlState.CONNECTION_FAILURE, "the source is silent"))
                .unit()
                .recover(Problem.class, _ -> Promise.done());
    }
}
