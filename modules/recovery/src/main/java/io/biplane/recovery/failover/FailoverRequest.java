package io.biplane.recovery.failover;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.change.ReplicationStatus;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.Phase;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.session.SystemTime;
import io.biplane.sql.types.SqlType;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.system.Transactions;

import java.util.List;
import java.util.Optional;

/** ALTER VIRTUAL CLUSTER … COMPLETE REPLICATION. It stores the time, and the job does the rest. */
public final class FailoverRequest {
    private record Change(JobRecord before, JobRecord after) {}

    private FailoverRequest() {}

    /** The one column of the result, by release. */
    public static List<ControlReply.Column> columns(ControlContext context) {
        return List.of(new ControlReply.Column(
                ReplicationStatus.timeColumn(context.server().binary()), SqlType.DECIMAL));
    }

    /**
     * Sets the failover time, and resumes the job if it is paused.
     *
     * @param asked empty for {@code LATEST}
     */
    public static Promise<ControlReply> run(
            ControlContext context, TenantSpec target, Optional<Timestamp> asked) {
        Ingestions ingestions = new Ingestions(context);
        return Transactions.run(
                        context.kv(),
                        transaction -> ingestions.find(transaction, target).map(stream -> {
                            IngestionState next = stream.state()
                                    .withFailoverTime(time(stream, asked))
                                    .withError("");
                            return new Change(
                                    stream.job(),
                                    ingestions.update(
                                            transaction, stream, next, JobStatus.RUNNING));
                        }))
                .then(change -> ingestions.changed(change.before(), change.after()))
                .map(change ->
                        new ControlReply.Rows(columns(context), List.<Object[]>of(new Object[] {
                            SystemTime.decimal(IngestionState.of(change.after()).failoverTime())
                        })));
    }

    private static Timestamp time(Ingestions.Stream stream, Optional<Timestamp> asked) {
        IngestionState state = stream.state();
        if (state.phase() == Phase.FAILING_OVER) {
            throw SqlError.of(
                            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                            "job " + stream.job().id()
                                    + " already started cutting over to timestamp "
                                    + state.failoverTime())
                    .hint("If the job is paused, resume it. SHOW JOB WHEN COMPLETE "
                            + stream.job().id() + " waits for its end.")
                    .toException();
        }
        if (asked.isEmpty() && state.replicatedTime().isZero()) {
            throw SqlError.of(
                            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                            "cannot complete replication to LATEST: the initial scan of tenant \""
                                    + stream.tenant().name() + "\" has not completed")
                    .hint("Wait for a replicated time, or name a time with TO SYSTEM TIME.")
                    .toException();
        }
        Timestamp time = asked.orElse(state.replicatedTime());
        if (state.retainedTime().isAfter(time)) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "cutover time " + time + " is before earliest safe cutover time "
                                    + state.retainedTime())
                    .hint(
                            "Name a time from retained_time on, which SHOW VIRTUAL CLUSTERS WITH REPLICATION STATUS shows.")
                    .toException();
        }
        return time;
    }
}
