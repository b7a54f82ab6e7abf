package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.Waits;

import org.jspecify.annotations.Nullable;

import java.util.AbstractQueue;
import java.util.Collection;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** A view of a queue for JDK code, whose calls are not rewritten. It waits in virtual time. */
final class WorkQueue<E> extends AbstractQueue<E> implements BlockingQueue<E> {
    private final BlockingQueue<E> queue;

    WorkQueue(BlockingQueue<E> queue) {
        this.queue = Objects.requireNonNull(queue);
    }

    BlockingQueue<E> unwrap() {
        return queue;
    }

    @Override
    public E take() throws InterruptedException {
        QueueWaits.forElement(queue, Waits.FOREVER);
        return queue.take();
    }

    @Override
    public @Nullable E poll(long timeout, TimeUnit unit) throws InterruptedException {
        return QueueWaits.forElement(queue, unit.toNanos(timeout))
                ? queue.poll(timeout, unit)
                : null;
    }

    @Override
    public void put(E item) throws InterruptedException {
        QueueWaits.forRoom(queue, Waits.FOREVER);
        queue.put(item);
    }

    @Override
    public boolean offer(E item, long timeout, TimeUnit unit) throws InterruptedException {
        return QueueWaits.forRoom(queue, unit.toNanos(timeout)) && queue.offer(item, timeout, unit);
    }

    @Override
    public boolean offer(E item) {
        return queue.offer(item);
    }

    @Override
    public @Nullable E poll() {
        return queue.poll();
    }

    @Override
    public @Nullable E peek() {
        return queue.peek();
    }

    @Override
    public boolean remove(Object item) {
        return queue.remove(item);
    }

    @Override
    public int remainingCapacity() {
        return queue.remainingCapacity();
    }

    @Override
    public int drainTo(Collection<? super E> target) {
        return queue.drainTo(target);
    }

    @Override
    public int drainTo(Collection<? super E> target, int max) {
        return queue.drainTo(target, max);
    }

    @Override
    public Iterator<E> iterator() {
        return queue.iterator();
    }

    @Override
    public int size() {
        return queue.size();
    }
}
