package io.biplane.jdbc.hook;

import io.biplane.jdbc.substitute.FairWaits;
import io.biplane.jdbc.substitute.QueueWaits;
import io.biplane.jdbc.thread.AppThread;
import io.biplane.jdbc.thread.Monitors;
import io.biplane.jdbc.thread.Waits;

import org.jspecify.annotations.Nullable;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Monitors, latches, semaphores and blocking queues. */
public final class WaitHooks {
    private static final String LATCH = "a latch";
    private static final String PERMIT = "a permit of a semaphore";

    private WaitHooks() {}

    /** Called before each {@code synchronized} block or method. */
    public static void beforeMonitor(@Nullable Object monitor) {
        AppThread me = AppThread.current();
        if (me != null && monitor != null) {
            Monitors.enter(me, monitor);
        }
    }

    @Replaces
    public static void wait(Object monitor) throws InterruptedException {
        wait(monitor, 0, 0);
    }

    @Replaces
    public static void wait(Object monitor, long millis) throws InterruptedException {
        wait(monitor, millis, 0);
    }

    @Replaces
    public static void wait(Object monitor, long millis, int nanos) throws InterruptedException {
        AppThread me = AppThread.current();
        if (me == null || millis < 0 || !Thread.holdsLock(monitor)) {
            monitor.wait(millis, nanos);
        } else {
            Monitors.await(me, monitor, ThreadHooks.timeout(millis, nanos));
        }
    }

    @Replaces
    public static void timedWait(TimeUnit unit, Object monitor, long timeout)
            throws InterruptedException {
        if (timeout > 0) {
            wait(monitor, unit.toMillis(timeout), (int) (unit.toNanos(timeout) % 1_000_000));
        }
    }

    @Replaces
    public static void notify(Object monitor) {
        monitor.notify();
        signal(monitor, false);
    }

    @Replaces
    public static void notifyAll(Object monitor) {
        monitor.notifyAll();
        signal(monitor, true);
    }

    private static void signal(Object monitor, boolean isForAll) {
        AppThread me = AppThread.current();
        if (me != null) {
            Monitors.signal(me, monitor, isForAll);
        }
    }

    @Replaces
    public static void await(CountDownLatch latch) throws InterruptedException {
        Waits.until(LATCH, () -> latch.getCount() == 0);
        latch.await();
    }

    @Replaces
    public static boolean await(CountDownLatch latch, long timeout, TimeUnit unit)
            throws InterruptedException {
        return Waits.until(LATCH, () -> latch.getCount() == 0, unit.toNanos(timeout))
                && latch.await(timeout, unit);
    }

    @Replaces
    public static void acquire(Semaphore semaphore) throws InterruptedException {
        awaitPermits(semaphore, 1, Waits.FOREVER);
        semaphore.acquire();
    }

    @Replaces
    public static void acquire(Semaphore semaphore, int permits) throws InterruptedException {
        awaitPermits(semaphore, permits, Waits.FOREVER);
        semaphore.acquire(permits);
    }

    @Replaces
    public static void acquireUninterruptibly(Semaphore semaphore) {
        awaitPermits(semaphore, 1, isFree -> Waits.uninterruptibly(PERMIT, isFree, Waits.FOREVER));
        semaphore.acquireUninterruptibly();
    }

    @Replaces
    public static void acquireUninterruptibly(Semaphore semaphore, int permits) {
        awaitPermits(
                semaphore, permits, isFree -> Waits.uninterruptibly(PERMIT, isFree, Waits.FOREVER));
        semaphore.acquireUninterruptibly(permits);
    }

    @Replaces
    public static boolean tryAcquire(Semaphore semaphore, long timeout, TimeUnit unit)
            throws InterruptedException {
        return awaitPermits(semaphore, 1, unit.toNanos(timeout))
                && semaphore.tryAcquire(timeout, unit);
    }

    @Replaces
    public static boolean tryAcquire(Semaphore semaphore, int permits, long timeout, TimeUnit unit)
            throws InterruptedException {
        return awaitPermits(semaphore, permits, unit.toNanos(timeout))
                && semaphore.tryAcquire(permits, timeout, unit);
    }

    private static boolean awaitPermits(Semaphore semaphore, int permits, long timeoutNanos)
            throws InterruptedException {
        return awaitPermits(
                semaphore, permits, isFree -> Waits.until(PERMIT, isFree, timeoutNanos));
    }

    private static <E extends Exception> boolean awaitPermits(
            Semaphore semaphore, int permits, FairWaits.Waiting<E> waiting) throws E {
        return FairWaits.awaitExclusive(
                semaphore,
                semaphore.isFair(),
                () -> semaphore.availablePermits() >= permits,
                waiting);
    }

    @Replaces
    public static int getQueueLength(Semaphore semaphore) {
        return semaphore.getQueueLength() + FairWaits.waitersOf(semaphore).size();
    }

    @Replaces
    public static boolean hasQueuedThreads(Semaphore semaphore) {
        return getQueueLength(semaphore) > 0;
    }

    @Replaces
    public static int getQueueLength(ReentrantLock lock) {
        return lock.getQueueLength() + FairWaits.waitersOf(lock).size();
    }

    @Replaces
    public static boolean hasQueuedThreads(ReentrantLock lock) {
        return getQueueLength(lock) > 0;
    }

    @Replaces
    public static boolean hasQueuedThread(ReentrantLock lock, Thread thread) {
        return lock.hasQueuedThread(thread) || FairWaits.waitersOf(lock).contains(thread);
    }

    @Replaces
    public static int getQueueLength(ReentrantReadWriteLock lock) {
        return lock.getQueueLength() + FairWaits.waitersOf(lock).size();
    }

    @Replaces
    public static boolean hasQueuedThreads(ReentrantReadWriteLock lock) {
        return getQueueLength(lock) > 0;
    }

    @Replaces
    public static boolean hasQueuedThread(ReentrantReadWriteLock lock, Thread thread) {
        return lock.hasQueuedThread(thread) || FairWaits.waitersOf(lock).contains(thread);
    }

    @Replaces
    public static <E> E take(BlockingQueue<E> queue) throws InterruptedException {
        QueueWaits.forElement(queue, Waits.FOREVER);
        return queue.take();
    }

    @Replaces
    public static <E> @Nullable E poll(BlockingQueue<E> queue, long timeout, TimeUnit unit)
            throws InterruptedException {
        return QueueWaits.forElement(queue, unit.toNanos(timeout))
                ? queue.poll(timeout, unit)
                : null;
    }

    @Replaces
    public static <E> void put(BlockingQueue<E> queue, E item) throws InterruptedException {
        QueueWaits.forRoom(queue, Waits.FOREVER);
        queue.put(item);
    }

    @Replaces
    public static <E> boolean offer(BlockingQueue<E> queue, E item, long timeout, TimeUnit unit)
            throws InterruptedException {
        return QueueWaits.forRoom(queue, unit.toNanos(timeout)) && queue.offer(item, timeout, unit);
    }

    @Replaces
    public static <E> E takeFirst(BlockingDeque<E> queue) throws InterruptedException {
        QueueWaits.forElement(queue, Waits.FOREVER);
        return queue.takeFirst();
    }

    @Replaces
    public static <E> @Nullable E pollFirst(BlockingDeque<E> queue, long timeout, TimeUnit unit)
            throws InterruptedException {
        return QueueWaits.forElement(queue, unit.toNanos(timeout))
                ? queue.pollFirst(timeout, unit)
                : null;
    }

    @Replaces
    public static <E> void putFirst(BlockingDeque<E> queue, E item) throws InterruptedException {
        QueueWaits.forRoom(queue, Waits.FOREVER);
        queue.putFirst(item);
    }

    @Replaces
    public static <E> boolean offerFirst(
            BlockingDeque<E> queue, E item, long timeout, TimeUnit unit)
            throws InterruptedException {
        return QueueWaits.forRoom(queue, unit.toNanos(timeout))
                && queue.offerFirst(item, timeout, unit);
    }

    @Replaces
    public static <E> E takeLast(BlockingDeque<E> queue) throws InterruptedException {
        QueueWaits.forElement(queue, Waits.FOREVER);
        return queue.takeLast();
    }

    @Replaces
    public static <E> @Nullable E pollLast(BlockingDeque<E> queue, long timeout, TimeUnit unit)
            throws InterruptedException {
        return QueueWaits.forElement(queue, unit.toNanos(timeout))
                ? queue.pollLast(timeout, unit)
                : null;
    }

    @Replaces
    public static <E> void putLast(BlockingDeque<E> queue, E item) throws InterruptedException {
        QueueWaits.forRoom(queue, Waits.FOREVER);
        queue.putLast(item);
    }

    @Replaces
    public static <E> boolean offerLast(BlockingDeque<E> queue, E item, long timeout, TimeUnit unit)
            throws InterruptedException {
        return QueueWaits.forRoom(queue, unit.toNanos(timeout))
                && queue.offerLast(item, timeout, unit);
    }

    /** The garbage collector delivers nothing in a run, so that a seed does not depend on it. */
    @Replaces
    public static <T> @Nullable Reference<? extends T> remove(ReferenceQueue<T> queue, long millis)
            throws InterruptedException {
        if (AppThread.current() == null || millis < 0) {
            return queue.remove(millis);
        }
        Waits.until("the garbage collector", () -> false, ThreadHooks.timeout(millis, 0));
        return null;
    }

    @Replaces
    public static <T> @Nullable Reference<? extends T> remove(ReferenceQueue<T> queue)
            throws InterruptedException {
        return AppThread.current() == null ? queue.remove() : remove(queue, 0);
    }

    /** The class narrows the erased return type, so the hook for the interface does not match. */
    @Replaces
    public static <E extends Delayed> E take(DelayQueue<E> queue) throws InterruptedException {
        return take((BlockingQueue<E>) queue);
    }

    @Replaces
    public static <E extends Delayed> @Nullable E poll(
            DelayQueue<E> queue, long timeout, TimeUnit unit) throws InterruptedException {
        return poll((BlockingQueue<E>) queue, timeout, unit);
    }
}
