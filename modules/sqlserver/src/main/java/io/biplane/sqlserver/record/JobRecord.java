package io.biplane.sqlserver.record;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * A row of {@code system.jobs}. Times are wall times of the hybrid clock.
 *
 * @param user who created it
 * @param modifiedAtNanos time of the last write; for a finished job, when it finished
 * @param error why it is reverting, or has failed or been canceled
 * @param dueAtNanos no server takes it before; 0 for at once
 * @param failures attempts in a row that have failed since the last checkpoint
 */
@NullMarked
public record JobRecord(
        long id,
        JobSpec spec,
        String user,
        long createdAtNanos,
        long modifiedAtNanos,
        JobStatus status,
        JobProgress progress,
        Optional<SqlError> error,
        JobClaim claim,
        long dueAtNanos,
        int failures) {
    /** The error of a canceled job. Source: CockroachDB {@code jobs.errJobCanceled}. */
    public static final SqlError CANCELED =
            SqlError.of(SqlState.UNCATEGORIZED, "job canceled by user");

    /** The job in another state, due at once. A job that needs no server loses its claim. */
    public JobRecord in(JobStatus next) {
        JobClaim kept = next.isActive() ? claim : claim.released();
        return new JobRecord(
                id, spec, user, createdAtNanos, modifiedAtNanos, next, progress, error, kept, 0, 0);
    }

    /** The job as it starts to clean up after {@code cause}. */
    public JobRecord reverting(SqlError cause) {
        return new JobRecord(
                id,
                spec,
                user,
                createdAtNanos,
                modifiedAtNanos,
                JobStatus.REVERTING,
                progress.withRunningStatus(""),
                Optional.of(cause),
                claim,
                0,
                0);
    }

    /** The job after a checkpoint. */
    public JobRecord with(JobProgress checkpoint) {
        return new JobRecord(
                id,
                spec,
                user,
                createdAtNanos,
                modifiedAtNanos,
                status,
                checkpoint,
                error,
                claim,
                dueAtNanos,
                0);
    }

    public JobRecord ownedBy(String next) {
        return new JobRecord(
                id,
                spec,
                next,
                createdAtNanos,
                modifiedAtNanos,
                status,
                progress,
                error,
                claim,
                dueAtNanos,
                failures);
    }

    /** The job once its work can no longer be undone. */
    public JobRecord notCancelable() {
        JobSpec fixed = new JobSpec(
                spec.type(), spec.description(), spec.payload(), false, spec.scheduleId());
        return new JobRecord(
                id,
                fixed,
                user,
                createdAtNanos,
                modifiedAtNanos,
                status,
                progress,
                error,
                claim,
                dueAtNanos,
                failures);
    }

    public JobRecord with(JobClaim next) {
        return new JobRecord(
                id,
                spec,
                user,
                createdAtNanos,
                modifiedAtNanos,
                status,
                progress,
                error,
                next,
                0,
                failures);
    }

    /** The job without a coordinator until a time. */
    public JobRecord suspended(long untilNanos, JobProgress last, int failuresInARow) {
        return new JobRecord(
                id,
                spec,
                user,
                createdAtNanos,
                modifiedAtNanos,
                status,
                last,
                error,
                claim.released(),
                untilNanos,
                failuresInARow);
    }
}
