package io.biplane.sqlserver.record;

import org.jspecify.annotations.NullMarked;

/**
 * A job's last checkpoint.
 *
 * @param fraction of the work that is done, from 0 to 1
 * @param runningStatus what the job is doing or waiting for; may be empty
 * @param state in the job type's own format: where to resume, or the result once it has succeeded
 */
@NullMarked
public record JobProgress(double fraction, String runningStatus, byte[] state) {
    /** Before the first checkpoint. */
    public static final JobProgress NONE = new JobProgress(0, "", new byte[0]);

    public JobProgress withRunningStatus(String text) {
        return new JobProgress(fraction, text, state);
    }
}
