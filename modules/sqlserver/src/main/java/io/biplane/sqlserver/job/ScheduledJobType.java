package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.ScheduleRecord;

/**
 * A kind of job that schedules can start. Source: CockroachDB {@code jobs.ScheduledJobExecutor}.
 */
public interface ScheduledJobType extends JobType {
    /**
     * Creates the job of a schedule that is due. Several servers may call this at once, so it must
     * have no effect outside of {@code transaction}.
     *
     * @param context in the name of the schedule's owner
     */
    Promise<?> createJob(
            ControlContext context, KvTransaction transaction, ScheduleRecord schedule, long jobId);
}
