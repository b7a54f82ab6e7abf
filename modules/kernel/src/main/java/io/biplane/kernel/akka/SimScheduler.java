package io.biplane.kernel.akka;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.event.LoggingAdapter;

import com.typesafe.config.Config;

import io.biplane.kernel.loop.LoopProcess;
import io.biplane.kernel.queue.SimEvent;

import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

import java.util.concurrent.ThreadFactory;

/**
 * Akka's scheduler in virtual time: each timer is an event of the loop and dies with the process
 * that set it.
 *
 * <p>A timer belongs to the process whose task sets it. That may be another than the system's own:
 * an ask of an actor on another host sets its time-out through that actor's system, and must still
 * fire when that host is gone.
 */
public final class SimScheduler extends AbstractScheduler {
    /** Over a century: beyond any run, and no sum with it overflows. */
    private static final long DELAY_NANOS_MAX = Long.MAX_VALUE / 2;

    private final LoopProcess process;
    private final long tickNanos;

    /** Called by Akka; the process is the one that boots on this thread. */
    public SimScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this.process = Booting.process();
        this.tickNanos = config.getDuration("akka.scheduler.tick-duration").toNanos();
    }

    @Override
    public Cancellable scheduleOnce(
            FiniteDuration delay, Runnable runnable, ExecutionContext executor) {
        return start(delay.toNanos(), Repeat.NEVER, runnable, executor);
    }

    /** Akka's interface asks for it still. */
    @Override
    @SuppressWarnings("deprecation")
    public Cancellable schedule(
            FiniteDuration initialDelay,
            FiniteDuration interval,
            Runnable runnable,
            ExecutionContext executor) {
        return start(initialDelay.toNanos(), repeat(interval, true), runnable, executor);
    }

    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration initialDelay,
            FiniteDuration delay,
            Runnable runnable,
            ExecutionContext executor) {
        return start(initialDelay.toNanos(), repeat(delay, false), runnable, executor);
    }

    @Override
    public double maxFrequency() {
        return 1e9;
    }

    /**
     * A task takes no virtual time of its own, so a fixed delay and a fixed rate differ only behind
     * a pause. Source: Akka's {@code Scheduler.scheduleAtFixedRate}.
     *
     * @param catchesUp whether each tick that a pause has missed fires when that is over
     */
    private record Repeat(long periodNanos, boolean catchesUp) {
        static final Repeat NEVER = new Repeat(0, false);
    }

    /** Without a period Akka's own scheduler runs a task at each of its ticks. */
    private Repeat repeat(FiniteDuration period, boolean catchesUp) {
        return new Repeat(period.toNanos() > 0 ? period.toNanos() : tickNanos, catchesUp);
    }

    private Cancellable start(
            long delayNanos, Repeat repeat, Runnable runnable, ExecutionContext executor) {
        LoopProcess running = process.loop().running();
        LoopProcess owner = running == null ? process : running;
        Timer timer = new Timer(owner, repeat, runnable, executor);
        if (owner.isAlive()) {
            long from = owner.taskNowNanos();
            timer.dueAtNanos = from + Math.max(0, Math.min(delayNanos, DELAY_NANOS_MAX));
            process.loop().at(timer.dueAtNanos, timer);
        }
        return timer;
    }

    /** One timer, once or repeating. */
    private static final class Timer extends SimEvent implements Cancellable {
        private final LoopProcess owner;
        private final long periodNanos;
        private final boolean catchesUp;
        private final ExecutionContext executor;
        private Runnable runnable;
        private long dueAtNanos;
        private boolean fired;
        private boolean cancelled;

        Timer(LoopProcess owner, Repeat repeat, Runnable runnable, ExecutionContext executor) {
            this.owner = owner;
            this.periodNanos = Math.min(repeat.periodNanos(), DELAY_NANOS_MAX);
            this.catchesUp = repeat.catchesUp();
            this.runnable = periodNanos > 0 ? () -> runOrEnd(runnable) : runnable;
            this.executor = executor;
        }

        /** As in Akka, a task that throws is not run again. */
        private void runOrEnd(Runnable task) {
            boolean hasReturned = false;
            try {
                task.run();
                hasReturned = true;
            } finally {
                if (!hasReturned) {
                    cancel();
                }
            }
        }

        @Override
        public void fire() {
            if (owner.holdsTimers(this)) {
                return;
            }
            owner.loop()
                    .trace()
                    .timerFired(owner.loop().nowNanos(), owner.hostName(), owner.hostHash());
            Runnable body = runnable;
            if (cancelled) {
                return;
            }
            if (periodNanos > 0) {
                long nowNanos = owner.loop().nowNanos();
                dueAtNanos = (catchesUp ? dueAtNanos : nowNanos) + periodNanos;
                owner.loop().at(Math.max(nowNanos, dueAtNanos), this);
            } else {
                fired = true;
                runnable = null;
            }
            owner.loop().runTask(owner, () -> executor.execute(body));
        }

        @Override
        public long overtakesWithinNanos() {
            return 0;
        }

        @Override
        public boolean belongsTo(Object process) {
            return owner == process;
        }

        @Override
        public boolean cancel() {
            if (fired || cancelled) {
                return false;
            }
            cancelled = true;
            runnable = null;
            owner.loop().cancel(this);
            LoopProcess running = owner.loop().running();
            if (running != null && running != owner && periodNanos == 0) {
                owner.timerCancelledAcross(dueAtNanos);
            }
            return true;
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }
    }
}
