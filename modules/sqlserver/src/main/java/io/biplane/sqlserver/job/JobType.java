package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.record.JobRecord;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * One kind of job. An instance serves all jobs of its kind on a node, and keeps no state. Source:
 * CockroachDB {@code jobs.Resumer}.
 */
public interface JobType {
    /** As {@code job_type} in SHOW JOBS. */
    String name();

    /**
     * Starts the job, or continues it from its last checkpoint. It is called again after an
     * adoption, RESUME JOB, a suspension or a transient error.
     */
    Promise<JobEnd> resume(JobContext job);

    /**
     * Cleans up after a cancellation or a permanent error, even if the job was never resumed. It is
     * repeated until it succeeds.
     */
    Promise<Unit> revert(JobContext job);

    /**
     * Whether to resume the job again after this error. Errors of an unavailable cluster are always
     * transient.
     *
     * @param failures attempts in a row that had failed before, since the last checkpoint
     */
    default boolean isTransient(SqlError error, int failures) {
        return false;
    }

    /**
     * The ids of finished jobs whose rows must outlast {@code jobs.retention_time}.
     *
     * @param jobs all of this type
     */
    default Set<Long> stillNeeded(List<JobRecord> jobs) {
        return Collections.emptySet();
    }
}
