package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

/** A hand-off between application threads, first come, first served. */
public class SimSynchronousQueue<E> extends SynchronousQueue<E> {
    private static final long serialVersionUID = 1;

    private final transient Queue<Slot<E>> takers = new ArrayDeque<>();
    private final transient Queue<Slot<E>> givers = new ArrayDeque<>();

    /** A waiting thread's side of a hand-off. */
    private static final class Slot<E> {
        private final Thread thread = Thread.currentThread();
        private @Nullable E item;
        private boolean isMatched;
    }

    public SimSynchronousQueue() {}

    public SimSynchronousQueue(boolean fair) {
        super(fair);
    }

    @Override
    public boolean offer(E item) {
        if (Turns.current() == null) {
            return super.offer(item);
        }
        Objects.requireNonNull(item);
        Slot<E> taker = nextOf(takers);
        if (taker != null) {
            taker.item = item;
            taker.isMatched = true;
        }
        return taker != null;
    }

    @Override
    public @Nullable E poll() {
        if (Turns.current() == null) {
            return super.poll();
        }
        Slot<E> giver = nextOf(givers);
        if (giver == null) {
            return null;
        }
        giver.isMatched = true;
        return giver.item;
    }

    @Override
    public boolean offer(E item, long timeout, TimeUnit unit) throws InterruptedException {
        if (Turns.current() == null) {
            return super.offer(item, timeout, unit);
        }
        Slot<E> slot = new Slot<>();
        slot.item = item;
        return offer(item) || await(givers, slot, unit.toNanos(timeout));
    }

    @Override
    public @Nullable E poll(long timeout, TimeUnit unit) throws InterruptedException {
        if (Turns.current() == null) {
            return super.poll(timeout, unit);
        }
        Slot<E> slot = new Slot<>();
        slot.item = poll();
        if (slot.item == null) {
            await(takers, slot, unit.toNanos(timeout));
        }
        return slot.item;
    }

    @Override
    public void put(E item) throws InterruptedException {
        if (Turns.current() == null) {
            super.put(item);
        } else {
            offer(item, Waits.FOREVER, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public E take() throws InterruptedException {
        return Turns.current() == null
                ? super.take()
                : Objects.requireNonNull(poll(Waits.FOREVER, TimeUnit.NANOSECONDS));
    }

    private @Nullable Slot<E> nextOf(Queue<Slot<E>> side) {
        side.removeIf(slot -> AppProcess.isDead(slot.thread));
        return side.poll();
    }

    private boolean await(Queue<Slot<E>> side, Slot<E> slot, long timeoutNanos)
            throws InterruptedException {
        side.add(slot);
        try {
            return Waits.until("a hand-off", () -> slot.isMatched, timeoutNanos);
        } finally {
            side.remove(slot);
        }
    }
}
