package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.JobStatement;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * A session's access to the jobs of its virtual cluster. Users see and control their own jobs;
 * those of others need VIEWJOB and CONTROLJOB.
 */
@NullMarked
public interface JobPort {
    /** The rows of {@code crdb_internal.jobs}: unfinished jobs first, then the latest finished. */
    Promise<List<Object[]>> jobs();

    /** Changes all the jobs or none. It does not wait for their coordinators. */
    Promise<?> control(JobStatement.Command command, List<Long> ids);

    /** Completes when the job has succeeded, failed or been canceled. */
    Promise<?> awaitFinished(long id);

    /**
     * The rows of {@code crdb_internal.schedules}; fails with 42501 unless the user is an admin.
     */
    Promise<List<Object[]>> schedules();

    /** Likewise only for admins. Returns how many of the schedules exist. */
    Promise<Integer> control(JobStatement.ScheduleCommand command, List<Long> ids);
}
