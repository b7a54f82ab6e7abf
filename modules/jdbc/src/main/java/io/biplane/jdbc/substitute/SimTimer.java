package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.Clocks;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.Date;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/**
 * A timer in virtual time. Each task waits on a thread of the run that scheduled it, so seeds that
 * share a timer, such as pgjdbc's, do not affect each other. Tasks still run one at a time.
 */
public class SimTimer extends Timer {
    private volatile boolean isCancelled;

    public SimTimer() {
        this(false);
    }

    public SimTimer(boolean isDaemon) {
        super(isDaemon || Turns.current() != null);
    }

    public SimTimer(String name) {
        this(name, false);
    }

    public SimTimer(String name, boolean isDaemon) {
        super(name, isDaemon || Turns.current() != null);
    }

    @Override
    public void schedule(TimerTask task, long delay) {
        if (!simulate(task, delay, 0, false)) {
            super.schedule(task, delay);
        }
    }

    @Override
    public void schedule(TimerTask task, Date time) {
        if (!simulate(task, until(time), 0, false)) {
            super.schedule(task, time);
        }
    }

    @Override
    public void schedule(TimerTask task, long delay, long period) {
        if (period <= 0 || !simulate(task, delay, period, false)) {
            super.schedule(task, delay, period);
        }
    }

    @Override
    public void schedule(TimerTask task, Date first, long period) {
        if (period <= 0 || !simulate(task, until(first), period, false)) {
            super.schedule(task, first, period);
        }
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, long delay, long period) {
        if (period <= 0 || !simulate(task, delay, period, true)) {
            super.scheduleAtFixedRate(task, delay, period);
        }
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, Date first, long period) {
        if (period <= 0 || !simulate(task, until(first), period, true)) {
            super.scheduleAtFixedRate(task, first, period);
        }
    }

    @Override
    public void cancel() {
        isCancelled = true;
        super.cancel();
    }

    private static long until(Date time) {
        return Math.max(0, time.getTime() - Clocks.currentTimeMillis());
    }

    /** Returns false if the JDK's timer has to take the task, or to reject it. */
    private boolean simulate(
            TimerTask any, long delayMillis, long periodMillis, boolean isFixedRate) {
        Turns turns = Turns.current();
        if (turns == null
                || delayMillis < 0
                || isCancelled
                || !(any instanceof SimTimerTask task)) {
            return false;
        }
        if (task.isPending || task.isCancelled) {
            throw new IllegalStateException("Task already scheduled or cancelled");
        }
        task.isPending = true;
        long due = Waits.deadline(TimeUnit.MILLISECONDS.toNanos(delayMillis));
        Lock running = turns.local(this, Lock.class, SimLock::new);
        turns.spawn(
                "timer",
                () -> run(
                        task,
                        running,
                        due,
                        TimeUnit.MILLISECONDS.toNanos(periodMillis),
                        isFixedRate));
        return true;
    }

    private void run(
            SimTimerTask task,
            Lock running,
            long firstNanos,
            long periodNanos,
            boolean isFixedRate) {
        long due = firstNanos;
        while (task.isPending) {
            Waits.uninterruptibly(
                    "a timer", () -> task.isCancelled || isCancelled, Waits.remaining(due));
            running.lock();
            try {
                if (task.isCancelled || isCancelled) {
                    return;
                }
                task.isPending = periodNanos > 0;
                due = isFixedRate ? due + periodNanos : Waits.deadline(periodNanos);
                task.run();
            } finally {
                running.unlock();
            }
        }
    }
}
