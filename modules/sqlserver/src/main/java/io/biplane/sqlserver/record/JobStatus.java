package io.biplane.sqlserver.record;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;

/**
 * The states of a job. Source: CockroachDB {@code jobs.State}.
 *
 * <pre>
 * running ──────────────────────────────────────▶ succeeded
 * running ── permanent error ───────▶ reverting ─▶ failed
 * running ─▶ cancel-requested ──────▶ reverting ─▶ canceled
 * running, reverting ─▶ pause-requested ─▶ paused ─▶ running, reverting, cancel-requested
 * </pre>
 *
 * <p>Statements request a pause or a cancellation. The coordinator completes the change after its
 * work has stopped.
 */
@NullMarked
public enum JobStatus {
    RUNNING,
    PAUSE_REQUESTED,
    PAUSED,
    CANCEL_REQUESTED,
    REVERTING,
    SUCCEEDED,
    FAILED,
    CANCELED;

    /** As SHOW JOBS prints it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isFinished() {
        return this == SUCCEEDED || this == FAILED || this == CANCELED;
    }

    /** Whether a SQL server has work to do for such a job. */
    public boolean isActive() {
        return !isFinished() && this != PAUSED;
    }
}
