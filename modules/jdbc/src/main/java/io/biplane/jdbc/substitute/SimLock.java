package io.biplane.jdbc.substitute;

import io.biplane.jdbc.substitute.FairWaits.Waiting;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A lock that ends a thread's turn only while another thread of the same run holds it. */
public class SimLock extends ReentrantLock {
    private static final long serialVersionUID = 1;

    public SimLock() {}

    public SimLock(boolean fair) {
        super(fair);
    }

    @Override
    public void lock() {
        await(isFree -> Waits.uninterruptibly(describe(), isFree, Waits.FOREVER));
        super.lock();
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        await(isFree -> Waits.until(describe(), isFree, Waits.FOREVER));
        super.lockInterruptibly();
    }

    @Override
    public boolean tryLock(long timeout, TimeUnit unit) throws InterruptedException {
        return await(isFree -> Waits.until(describe(), isFree, unit.toNanos(timeout)))
                && super.tryLock(timeout, unit);
    }

    @Override
    public Condition newCondition() {
        return new SimCondition(this, this::getHoldCount, super.newCondition());
    }

    @Override
    public boolean hasWaiters(Condition condition) {
        return getWaitQueueLength(condition) > 0;
    }

    @Override
    public int getWaitQueueLength(Condition condition) {
        return condition instanceof SimCondition own
                ? super.getWaitQueueLength(own.real()) + own.waiterCount()
                : super.getWaitQueueLength(condition);
    }

    private <E extends Exception> boolean await(Waiting<E> waiting) throws E {
        return isHeldByCurrentThread()
                || FairWaits.awaitExclusive(this, isFair(), this::isFreeInRun, waiting);
    }

    /** A thread of another run may hold a static lock. Waiting for it must not affect this run. */
    private boolean isFreeInRun() {
        Thread owner = getOwner();
        Turns turns = owner == null ? null : Turns.current();
        return turns == null || turns.find(owner) == null;
    }

    private String describe() {
        Thread owner = getOwner();
        return "a lock" + (owner == null ? "" : " held by \"" + owner.getName() + "\"");
    }
}
