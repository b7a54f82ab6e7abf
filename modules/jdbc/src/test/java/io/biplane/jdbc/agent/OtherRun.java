package io.biplane.jdbc.agent;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Stands for a seed that runs in parallel. It is not rewritten. */
public final class OtherRun {
    private OtherRun() {}

    /** Returns when a real thread holds the lock, which it does until another one blocks on it. */
    public static void holdUntilContended(ReentrantLock lock) throws InterruptedException {
        CountDownLatch isHeld = new CountDownLatch(1);
        Thread holder = new Thread(() -> {
            lock.lock();
            isHeld.countDown();
            for (int i = 0; i < 60_000 && !lock.hasQueuedThreads(); i++) {
                LockSupport.parkNanos(1_000_000);
            }
            lock.unlock();
        });
        holder.setDaemon(true);
        holder.start();
        isHeld.await();
    }
}
