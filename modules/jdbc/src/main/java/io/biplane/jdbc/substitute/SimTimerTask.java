package io.biplane.jdbc.substitute;

import java.util.OptionalLong;
import java.util.TimerTask;

/** A timer task whose state {@link SimTimer} can read. */
public abstract class SimTimerTask extends TimerTask {
    /** Whether a {@link SimTimer} is going to run it. */
    volatile boolean isPending;

    volatile boolean isCancelled;

    /** The wall time of its latest run by a {@link SimTimer}, as it was scheduled. */
    volatile OptionalLong scheduledMillis = OptionalLong.empty();

    protected SimTimerTask() {}

    @Override
    public long scheduledExecutionTime() {
        return scheduledMillis.orElseGet(super::scheduledExecutionTime);
    }

    @Override
    public boolean cancel() {
        boolean wasPending = isPending && !isCancelled;
        isCancelled = true;
        return super.cancel() || wasPending;
    }
}
