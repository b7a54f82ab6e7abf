package io.biplane.sqlserver.record;

import io.biplane.sql.admin.Cron;

import org.jspecify.annotations.NullMarked;

/**
 * The part of a schedule that its runs do not change.
 *
 * @param jobType the type of the jobs that it starts
 * @param command what it runs, as SHOW SCHEDULES prints it; must hold no credentials
 * @param partnerId a schedule that is dropped together with it, or 0
 */
@NullMarked
public record ScheduleSpec(
        String label,
        String jobType,
        String command,
        Cron recurrence,
        Overlap onPreviousRunning,
        long partnerId,
        OnFailure onFailure) {
    /** One that waits for its next time after a failure. */
    public ScheduleSpec(
            String label,
            String jobType,
            String command,
            Cron recurrence,
            Overlap onPreviousRunning,
            long partnerId) {
        this(
                label,
                jobType,
                command,
                recurrence,
                onPreviousRunning,
                partnerId,
                OnFailure.RESCHEDULE);
    }

    /** What a schedule does when its job fails, is cancelled or cannot be started. */
    public enum OnFailure {
        RETRY,
        RESCHEDULE,
        PAUSE
    }

    /** What a schedule does when it is due and its last job has not finished. */
    public enum Overlap {
        START,
        SKIP,
        WAIT
    }
}
