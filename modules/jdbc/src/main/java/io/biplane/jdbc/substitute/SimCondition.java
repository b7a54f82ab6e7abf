package io.biplane.jdbc.substitute;

import io.biplane.jdbc.substitute.FairWaits.Waiting;
import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.Clocks;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.Date;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.IntSupplier;

/** A condition of a simulated lock. Waiters are signalled in the order in which they came. */
final class SimCondition implements Condition {
    private static final String WHAT = "a condition";

    private final Lock lock;
    private final IntSupplier holdCount;
    private final Condition real;
    private final Queue<Thread> waiters = new ConcurrentLinkedQueue<>();

    SimCondition(Lock lock, IntSupplier holdCount, Condition real) {
        this.lock = lock;
        this.holdCount = holdCount;
        this.real = real;
    }

    Condition real() {
        return real;
    }

    int waiterCount() {
        waiters.removeIf(AppProcess::isDead);
        return waiters.size();
    }

    @Override
    public void await() throws InterruptedException {
        if (Turns.current() == null) {
            real.await();
        } else {
            unlocked(isSignalled -> SimCommonPool.managed(
                    isSignalled, isOver -> Waits.until(WHAT, isOver, Waits.FOREVER)));
        }
    }

    @Override
    public void awaitUninterruptibly() {
        if (Turns.current() == null) {
            real.awaitUninterruptibly();
        } else {
            unlocked(isSignalled -> SimCommonPool.managed(
                    isSignalled, isOver -> Waits.uninterruptibly(WHAT, isOver, Waits.FOREVER)));
        }
    }

    @Override
    public boolean await(long timeout, TimeUnit unit) throws InterruptedException {
        return Turns.current() == null
                ? real.await(timeout, unit)
                : unlocked(isSignalled -> Waits.until(WHAT, isSignalled, unit.toNanos(timeout)));
    }

    @Override
    public long awaitNanos(long nanos) throws InterruptedException {
        long deadline = Waits.deadline(nanos);
        await(nanos, TimeUnit.NANOSECONDS);
        return Waits.remaining(deadline);
    }

    @Override
    public boolean awaitUntil(Date deadline) throws InterruptedException {
        return await(deadline.getTime() - Clocks.currentTimeMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void signal() {
        real.signal();
        waiters.removeIf(AppProcess::isDead);
        waiters.poll();
    }

    @Override
    public void signalAll() {
        real.signalAll();
        waiters.clear();
    }

    private <E extends Exception> boolean unlocked(Waiting<E> waiting) throws E {
        int holds = holdCount.getAsInt();
        if (holds == 0) {
            throw new IllegalMonitorStateException();
        }
        Thread me = Thread.currentThread();
        waiters.add(me);
        for (int i = 0; i < holds; i++) {
            lock.unlock();
        }
        try {
            return waiting.until(() -> !waiters.contains(me));
        } finally {
            waiters.remove(me);
            for (int i = 0; i < holds; i++) {
                lock.lock();
            }
        }
    }
}
