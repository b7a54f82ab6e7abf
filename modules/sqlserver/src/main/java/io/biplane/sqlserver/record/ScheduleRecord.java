package io.biplane.sqlserver.record;

import org.jspecify.annotations.NullMarked;

import java.util.OptionalLong;

/**
 * A row of {@code system.scheduled_jobs}. A schedule may own the protected timestamp that has its
 * id. Times are wall times of the hybrid clock.
 *
 * @param owner in whose name its jobs run
 * @param nextRunAtNanos empty while it is paused
 * @param state why it is waiting, or why its last run started no job; may be empty
 * @param lastJobId 0 before its first job
 * @param payload in the job type's own versioned format
 */
@NullMarked
public record ScheduleRecord(
        long id,
        ScheduleSpec spec,
        String owner,
        long createdAtNanos,
        OptionalLong nextRunAtNanos,
        String state,
        long lastJobId,
        byte[] payload) {
    public boolean isPaused() {
        return nextRunAtNanos.isEmpty();
    }

    public ScheduleRecord ownedBy(String next) {
        return new ScheduleRecord(
                id, spec, next, createdAtNanos, nextRunAtNanos, state, lastJobId, payload);
    }

    public ScheduleRecord with(ScheduleSpec next) {
        return new ScheduleRecord(
                id, next, owner, createdAtNanos, nextRunAtNanos, state, lastJobId, payload);
    }

    public ScheduleRecord paused() {
        return new ScheduleRecord(
                id, spec, owner, createdAtNanos, OptionalLong.empty(), state, lastJobId, payload);
    }

    public ScheduleRecord dueAt(long atNanos, String newState) {
        return new ScheduleRecord(
                id,
                spec,
                owner,
                createdAtNanos,
                OptionalLong.of(atNanos),
                newState,
                lastJobId,
                payload);
    }

    /** The schedule, due at its next time after now. Runs that were missed are not made up. */
    public ScheduleRecord advanced(long nowNanos, String newState) {
        return dueAt(spec.recurrence().nextNanos(nowNanos), newState);
    }

    /**
     * The schedule after a run has failed. Our choice: a retry waits 5 s, so that it cannot spin.
     */
    public ScheduleRecord failed(long nowNanos, String reason) {
        return switch (spec.onFailure()) {
            case RETRY -> dueAt(nowNanos + 5_000_000_000L, reason);
            case RESCHEDULE -> advanced(nowNanos, reason);
            case PAUSE -> dueAt(nowNanos, reason).paused();
        };
    }

    public ScheduleRecord withLastJob(long jobId) {
        return new ScheduleRecord(
                id, spec, owner, createdAtNanos, nextRunAtNanos, state, jobId, payload);
    }

    public ScheduleRecord withPayload(byte[] newPayload) {
        return new ScheduleRecord(
                id, spec, owner, createdAtNanos, nextRunAtNanos, state, lastJobId, newPayload);
    }
}
