package io.biplane.jdbc.substitute;

import io.biplane.jdbc.substitute.FairWaits.Waiting;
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

    /** Both kinds of lock are fair, since even the unfair one lets no new reader pass a writer. */
    private <E extends Exception> boolean await(boolean isForWriting, Waiting<E> waiting) throws E {
        boolean isReentrant =
                isWriteLockedByCurrentThread() || !isForWriting && getReadHoldCount() > 0;
        return isReentrant || FairWaits.await(this, !isForWriting, isFree(isForWriting), waiting);
    }

    /** True while no other thread of the caller's run keeps the caller from locking. */
    private BooleanSupplier isFree(boolean isForWriting) {
        Turns turns = Turns.current();
        return () -> {
            Thread writer = getOwner();
            return turns == null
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
            await(false, isFree -> Waits.uninterruptibly(WHAT, isFree, Waits.FOREVER));
            super.lock();
            noteHold();
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            await(false, isFree -> Waits.until(WHAT, isFree, Waits.FOREVER));
            super.lockInterruptibly();
            noteHold();
        }

        @Override
        public boolean tryLock() {
            return super.tryLock() && noteHold();
        }

        @Override
        public boolean tryLock(long timeout, TimeUnit unit) throws InterruptedException {
            return await(false, isFree -> Waits.until(WHAT, isFree, unit.toNanos(timeout)))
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
            await(true, isFree -> Waits.uninterruptibly(WHAT, isFree, Waits.FOREVER));
            super.lock();
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            await(true, isFree -> Waits.until(WHAT, isFree, Waits.FOREVER));
            super.lockInterruptibly();
        }

        @Override
        public boolean tryLock(long timeout, TimeUnit unit) throws InterruptedException {
            return await(true, isFree -> Waits.until(WHAT, isFree, unit.toNanos(timeout)))
                    && super.tryLock(timeout, unit);
        }

        @Override
        public Condition newCondition() {
            return new SimCondition(this, this::getHoldCount, super.newCondition());
        }
    }
}
