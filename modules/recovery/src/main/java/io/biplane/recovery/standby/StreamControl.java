package io.biplane.recovery.standby;

import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.StreamOptions;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.exec.Promise;
import io.biplane.sqlserver.control.ControlContext;
import io.biplane.sqlserver.control.Transactions;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobStatus;

import java.util.function.UnaryOperator;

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
        return update(
                state -> state,
                status -> status == JobStatus.RUNNING ? JobStatus.PAUSE_REQUESTED : status);
    }

    /** It also withdraws a pause that the job has not yet acted on. */
    Promise<ControlReply> resume() {
        return update(state -> state.withError(""), status -> JobStatus.RUNNING);
    }

    Promise<ControlReply> set(StreamOptions options) {
        return update(
                state -> options.retention().map(state::withRetention).orElse(state),
                status -> status);
    }

    private Promise<ControlReply> update(
            UnaryOperator<IngestionState> state, UnaryOperator<JobStatus> status) {
        return Transactions.run(
                        context.kv(),
                        transaction -> ingestions
                                .find(transaction, target)
                                .map(stream -> new Change(
                                        stream.job(),
                                        ingestions.update(
                                                transaction,
                                                stream,
                                                state.apply(stream.state()),
                                                status.apply(stream.job().status())))))
                .then(change -> ingestions.changed(change.before(), change.after()))
                .map(change -> ControlReply.Done.DONE);
    }
}
