package io.biplane.sqlserver.job;

import io.biplane.base.async.Backoff;
import io.biplane.base.id.NodeId;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobStatus;

import java.time.Duration;

/** The coordinator's transitions of a job, as pure functions. */
final class JobRules {
    /** Our choice: CockroachDB starts at 30 s, which is longer than most simulated faults. */
    private static final Backoff RETRIES =
            Backoff.of(Duration.ofSeconds(1), Duration.ofSeconds(32));

    private JobRules() {}

    /** The job after the attempt that holds its claim has failed. */
    static JobRecord afterFailure(JobRecord job, JobType type, SqlError error, long nowNanos) {
        if (job.status() != JobStatus.RUNNING && job.status() != JobStatus.REVERTING) {
            return job;
        }
        boolean isRetried = job.status() == JobStatus.REVERTING
                || error.equals(JobContext.SUPERSEDED)
                || Jobs.isTransient(error)
                || type.isTransient(error, job.failures());
        if (!isRetried) {
            return job.reverting(error);
        }

        return job.suspended(
                nowNanos + RETRIES.nanosAfter(job.failures() + 1),
                job.progress().withRunningStatus("retrying after: " + error.message()),
                job.failures() + 1);
    }

    /** An active job on which no attempt is at work, after {@code node} has taken it. */
    static JobRecord taken(JobRecord job, NodeId node) {
        if (job.status() == JobStatus.PAUSE_REQUESTED) {
            return job.in(JobStatus.PAUSED);
        }
        JobRecord next = job.status() == JobStatus.CANCEL_REQUESTED
                ? job.reverting(JobRecord.CANCELED)
                : job;
        return next.with(job.claim().next(node));
    }
}
