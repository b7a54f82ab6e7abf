package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.exec.KvTransaction;

import org.jspecify.annotations.NullMarked;

/** One session's access to the jobs that run schema changes. */
@NullMarked
public interface SchemaJobs {
    /**
     * Buffers a job for the pending change of a table, and returns its id.
     *
     * @param isPublished whether the change can no longer be rolled back
     */
    long create(KvTransaction transaction, long tableId, String description, boolean isPublished);

    /**
     * Completes when a committed job has succeeded. Fails if it fails, is canceled or is paused.
     */
    Promise<Unit> await(long id);

    /**
     * Completes after a wait for another statement's job, which may have finished by then or not.
     */
    Promise<Unit> waitBehind(long id);

    /** Brings the schedules of row-level TTL in line with the committed descriptors. */
    Promise<Unit> scheduleTtl();
}
