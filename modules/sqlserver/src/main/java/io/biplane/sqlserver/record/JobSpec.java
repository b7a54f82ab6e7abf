package io.biplane.sqlserver.record;

import org.jspecify.annotations.NullMarked;

/**
 * The part of a job that never changes, except that a job may stop being cancelable.
 *
 * @param type the name of the job type that runs it, such as {@code BACKUP}
 * @param description for SHOW JOBS; must hold no credentials
 * @param payload the job's arguments, in the type's own versioned format
 * @param isCancelable whether CANCEL JOB accepts it
 * @param scheduleId the schedule that created it, or 0
 */
@NullMarked
public record JobSpec(
        String type, String description, byte[] payload, boolean isCancelable, long scheduleId) {
    /** A job that a statement creates and that can be canceled. */
    public JobSpec(String type, String description, byte[] payload) {
        this(type, description, payload, true, 0);
    }
}
