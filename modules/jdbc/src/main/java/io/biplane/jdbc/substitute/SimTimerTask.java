package io.biplane.jdbc.substitute;

import java.util.TimerTask;

/** A timer task whose state {@link SimTimer} can read. */
public abstract class SimTimerTask extends TimerTask {
    /** Whether a {@link SimTimer} is going to run it. */
    volatile boolean isPending;

    volatile boolean isCancelled;

    protected SimTimerTask() {}

    @Override
    public boolean cancel() {
        boolean wasPending = isPending && !isCancelled;
        isCancelled = true;
        return super.cancel() || wasPending;
    }
}
