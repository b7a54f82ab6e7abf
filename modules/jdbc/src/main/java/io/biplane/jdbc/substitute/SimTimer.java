package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.Clocks;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.Comparator;
import java.util.Date;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;

/**
 * A timer in virtual time. Each run has its own queue and thread, so seeds that share a timer, such
 * as pgjdbc's, do not affect each other. That thread is a daemon, and ends when no task is left.
 */
public class SimTimer extends Timer {
    private static final String UNNAMED = "Timer-0";

    private final String name;
    private volatile boolean isCancelled;

    /** @param dueMillis wall time */
    private record Entry(
            SimTimerTask task,
            long dueMillis,
            long number,
            long periodMillis,
            boolean isFixedRate) {}

    public SimTimer() {
        this(false);
    }

    public SimTimer(boolean isDaemon) {
        super(isDaemon || Turns.current() != null);
        this.name = UNNAMED;
    }

    public SimTimer(String name) {
        this(name, false);
    }

    public SimTimer(String name, boolean isDaemon) {
        super(name, isDaemon || Turns.current() != null);
        this.name = name;
    }

    @Override
    public void schedule(TimerTask task, long delay) {
        if (!simulate(task, after(delay), 0, false)) {
            super.schedule(task, delay);
        }
    }

    @Override
    public void schedule(TimerTask task, Date time) {
        if (!simulate(task, time.getTime(), 0, false)) {
            super.schedule(task, time);
        }
    }

    @Override
    public void schedule(TimerTask task, long delay, long period) {
        if (period <= 0 || !simulate(task, after(delay), period, false)) {
            super.schedule(task, delay, period);
        }
    }

    @Override
    public void schedule(TimerTask task, Date first, long period) {
        if (period <= 0 || !simulate(task, first.getTime(), period, false)) {
            super.schedule(task, first, period);
        }
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, long delay, long period) {
        if (period <= 0 || !simulate(task, after(delay), period, true)) {
            super.scheduleAtFixedRate(task, delay, period);
        }
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, Date first, long period) {
        if (period <= 0 || !simulate(task, first.getTime(), period, true)) {
            super.scheduleAtFixedRate(task, first, period);
        }
    }

    @Override
    public void cancel() {
        isCancelled = true;
        super.cancel();
    }

    /** Negative for a delay that the JDK rejects. */
    private static long after(long delayMillis) {
        return delayMillis < 0 ? -1 : Clocks.currentTimeMillis() + delayMillis;
    }

    /** Returns false if the JDK's timer has to take the task, or to reject it. */
    private boolean simulate(
            TimerTask any, long dueMillis, long periodMillis, boolean isFixedRate) {
        Turns turns = Turns.current();
        if (turns == null || dueMillis < 0 || isCancelled || !(any instanceof SimTimerTask task)) {
            return false;
        }
        Schedule schedule = turns.processLocal(this, Schedule.class, Schedule::new);
        if (schedule.hasFailed) {
            throw new IllegalStateException("Timer already cancelled.");
        }
        if (task.isCancelled || task.isPending || task.scheduledMillis.isPresent()) {
            throw new IllegalStateException("Task already scheduled or cancelled");
        }
        schedule.add(task, dueMillis, periodMillis, isFixedRate);
        if (!schedule.hasThread) {
            schedule.hasThread = true;
            turns.spawn(name, schedule::run);
        }
        return true;
    }

    /** The tasks of one run or instance. */
    private final class Schedule {
        private final Queue<Entry> entries = new PriorityQueue<>(
                Comparator.comparingLong(Entry::dueMillis).thenComparingLong(Entry::number));

        private long added;
        private boolean hasThread;

        /** A task that throws ends the timer. */
        private boolean hasFailed;

        void add(SimTimerTask task, long dueMillis, long periodMillis, boolean isFixedRate) {
            task.isPending = true;
            entries.add(new Entry(task, dueMillis, added++, periodMillis, isFixedRate));
        }

        void run() {
            try {
                while (!entries.isEmpty() && !isCancelled) {
                    step(entries.element());
                }
            } catch (RuntimeException | Error thrown) {
                hasFailed = true;
                throw thrown;
            }
            hasThread = false;
        }

        private void step(Entry next) {
            SimTimerTask task = next.task();
            long now = Clocks.currentTimeMillis();
            if (task.isCancelled) {
                entries.remove();
            } else if (now < next.dueMillis()) {
                Waits.uninterruptibly(
                        "a timer",
                        () -> task.isCancelled || isCancelled || !next.equals(entries.peek()),
                        TimeUnit.MILLISECONDS.toNanos(next.dueMillis() - now));
            } else {
                entries.remove();
                task.isPending = false;
                long from = next.periodMillis() > 0 && !next.isFixedRate() ? now : next.dueMillis();
                task.scheduledMillis = OptionalLong.of(from);
                if (next.periodMillis() > 0) {
                    add(
                            task,
                            from + Math.min(next.periodMillis(), Long.MAX_VALUE / 2),
                            next.periodMillis(),
                            next.isFixedRate());
                }
                task.run();
            }
        }
    }
}
