package io.biplane.recovery.standby;

import io.biplane.base.async.Promise;
import io.biplane.recovery.change.ReplicationStatus;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.reader.Readers;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.JobClaim;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.function.BiFunction;

/** PAUSE, RESUME and SET REPLICATION on one stream. */
final class StreamControl {
    private record Change(JobRecord before, JobRecord after) {}

    private final ControlContext context;
    private final Ingestions ingestions;
    private final TenantSpec target;

    StreamControl(ControlContext context, TenantSpec target) {
        this.context = context;
        this.ingestions = new Ingestions(context);
        this.target = target;
    }

    Promise<ControlReply> pause() {
        return update((transaction, stream) -> stream.job().status() == JobStatus.RUNNING
                ? ingestions.update(
                        transaction,
                        stream,
                        stream.state().withError(""),
                        JobStatus.PAUSE_REQUESTED)
                : stream.job());
    }

    /**
     * The job's own pause, which keeps its error. A failover that is due or another attempt
     * overrules it.
     */
    Promise<ControlReply> pauseAfterError(JobClaim claim) {
        return update((transaction, stream) -> stream.job().status() == JobStatus.RUNNING
                        && stream.job().claim().equals(claim)
                        && !stream.state().isFailoverDue()
                ? ingestions.update(transaction, stream, stream.state(), JobStatus.PAUSE_REQUESTED)
                : stream.job());
    }

    /** It also withdraws a pause that the job has not yet acted on. */
    Promise<ControlReply> resume() {
        return update((transaction, stream) -> ingestions.update(
                transaction, stream, stream.state().withError(""), JobStatus.RUNNING));
    }

    Promise<ControlReply> setRetention(Duration retention) {
        return update((transaction, stream) -> ingestions.update(
                transaction,
                stream,
                stream.state().withRetention(retention),
                stream.job().status()));
    }

    Promise<ControlReply> addReader() {
        return Transactions.run(
                        context.kv(),
                        transaction -> ingestions.find(transaction, target).flatMap(stream -> {
                            ReplicationStatus status = Ingestions.status(stream.job());
                            if (status != ReplicationStatus.REPLICATING) {
                                throw SqlError.of(
                                                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                                                "cannot add a reader to tenant \""
                                                        + stream.tenant().name() + "\" in status \""
                                                        + status.word(
                                                                context.server().binary()) + "\"")
                                        .hint("Try again when its status is \"replicating\".")
                                        .toException();
                            }
                            return Readers.add(
                                    context,
                                    transaction,
                                    stream.tenant().id(),
                                    stream.tenant().name());
                        }))
                .then(added -> new Jobs(context).notifyServers())
                .map(added -> ControlReply.Done.DONE);
    }

    /** @param write buffers the change, and returns the job's new row */
    private Promise<ControlReply> update(
            BiFunction<KvTransaction, Ingestions.Stream, JobRecord> write) {
        return Transactions.run(
                        context.kv(),
                        transaction -> ingestions
                                .find(transaction, target)
                                .map(stream ->
                                        new Change(stream.job(), write.apply(transaction, stream))))
                .then(change -> ingestions.changed(change.before(), change.after()))
                .map(change -> ControlReply.Done.DONE);
    }
}
