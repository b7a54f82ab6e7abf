package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;

/** The read-write form of {@link SimLock}. */
public class SimReadWriteLock extends ReentrantReadWriteLock {
    private static final long serialVersionUID = 1;

    /** Application threads that hold the read lock, once for each hold. */
    private final ConcurrentLinkedQueue<Thread> readers = new ConcurrentLinkedQueue<>();

    private final Reading reading = new Reading();
    private final Writing writing = new Writing();

    public SimReadWriteLock() {}

    public SimReadWriteLock(boolean fair) {
        super(fair);
    }

    @Override
    public ReadLock readLock() {
        return reading;
    }

    @Override
    public WriteLock writeLock() {
        return writing;
    }

    /** True while no other thread of the caller's run keeps the caller from locking. */
    private BooleanSupplier isFree(boolean isForWriting) {
        Turns turns = Turns.current();
        Thread me = Thread.currentThread();
        return () -> {
            Thread writer = getOwner();
            return turns == null
                    || writer == me
                    || turns.find(writer) == null
                            && !(isForWriting
                                    && readers.stream().anyMatch(one -> turns.find(one) != null));
        };
    }

    private final class Reading extends ReadLock {
        private static final long serialVersionUID = 1;
        private static final String WHAT = "a read lock";

        Reading() {
            super(SimReadWriteLock.this);
        }

        @Override
        public void lock() {
            Waits.uninterruptibly(WHAT, isFree(false), Waits.FOREVER);
            super.lock();
            noteHold();
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            Waits.until(WHAT, isFree(false));
            super.lockInterruptibly();
            noteHold();
        }

        @Override
        public boolean tryLock() {
            return super.tryLock() && noteHold();
        }

        @Override
        public boolean tryLock(long timeout, TimeUnit unit) throws InterruptedException {
            return Waits.until(WHAT, isFree(false), unit.toNanos(timeout))
                    && super.tryLock(timeout, unit)
                    && noteHold();
        }

        @Override
        public void unlock() {
            super.unlock();
            readers.remove(Thread.currentThread());
        }

        private boolean noteHold() {
            return Turns.current() == null || readers.add(Thread.currentThread());
        }
    }

    private final class Writing extends WriteLock {
        private static final long serialVersionUID = 1;
        private static final String WHAT = "a write lock";

        Writing() {
            super(SimReadWriteLock.this);
        }

        @Override
        public void lock() {
            Waits.uninterruptibly(WHAT, isFree(true), Waits.FOREVER);
            super.lock();
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            Waits.until(WHAT, isFree(true));
            super.lockInterruptibly();
        }

        @Override
        public boolean tryLock(long timeout, TimeUnit unit) throws InterruptedException {
            return Waits.until(WHAT, isFree(true), unit.toNanos(timeout))
                    && super.tryLock(timeout, unit);
        }

        @Override
        public Condition newCondition() {
            return new SimCondition(this, this::getHoldCount, super.newCondition());
        }
    }
}
