package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Waits until a queue of the JDK would not block. Other queues are left to their own code.
 *
 * <p>Both methods return false if the timeout expires first.
 */
public final class QueueWaits {
    private static final String ELEMENT = "an element of a queue";

    private QueueWaits() {}

    public static boolean forElement(BlockingQueue<?> queue, long timeoutNanos)
            throws InterruptedException {
        if (queue instanceof DelayQueue<?> delays && Turns.current() != null) {
            return forExpiry(delays, Waits.deadline(timeoutNanos));
        }
        return !isPlain(queue) || until(ELEMENT, () -> !queue.isEmpty(), timeoutNanos);
    }

    public static boolean forRoom(BlockingQueue<?> queue, long timeoutNanos)
            throws InterruptedException {
        return !isPlain(queue)
                || until("room in a queue", () -> queue.remainingCapacity() > 0, timeoutNanos);
    }

    private static boolean until(String what, BooleanSupplier isOver, long timeoutNanos)
            throws InterruptedException {
        return timeoutNanos == Waits.FOREVER
                ? SimCommonPool.managed(isOver, same -> Waits.until(what, same, timeoutNanos))
                : Waits.until(what, isOver, timeoutNanos);
    }

    private static boolean forExpiry(DelayQueue<?> queue, long deadlineNanos)
            throws InterruptedException {
        while (true) {
            Delayed head = queue.peek();
            long delay = head == null ? Waits.FOREVER : head.getDelay(TimeUnit.NANOSECONDS);
            long left = Waits.remaining(deadlineNanos);
            if (delay <= 0 || left <= 0) {
                return delay <= 0;
            }
            Waits.until(ELEMENT, () -> queue.peek() != head, Math.min(delay, left));
        }
    }

    private static boolean isPlain(BlockingQueue<?> queue) {
        return queue instanceof LinkedBlockingQueue
                || queue instanceof ArrayBlockingQueue
                || queue instanceof LinkedBlockingDeque
                || queue instanceof PriorityBlockingQueue
                || queue instanceof LinkedTransferQueue;
    }
}
