package io.biplane.kernel.network;

import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.queue.SimEvent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * One narrow path that several links share. Each link with something to send gets an equal share of
 * the bandwidth, as competing TCP connections do. What comes faster waits with its sender, as in a
 * socket's buffer: it leaves at once when the path is wide again, and never when its process has
 * died or its connection is over.
 */
final class Bottleneck {
    private final EventLoop loop;
    private final BiPredicate<String, String> isNarrow;
    private final long bytesPerSecond;
    private final BiConsumer<Bottleneck, Packet> onward;
    /** The links with waiting packets, each in the order of sending. No line is empty. */
    private final Map<Link, ArrayDeque<Waiting>> lines = new LinkedHashMap<>();
    /** The time up to which the bandwidth has been credited to the first packets of the lines. */
    private long sharedUntilNanos;

    /** Queued for the time at which the next packet has passed. */
    private final SimEvent nextPassed = new SimEvent() {
        @Override
        public void fire() {
            share();
            List<Waiting> passed = new ArrayList<>();
            for (ArrayDeque<Waiting> line : lines.values()) {
                if (line.element().remainingNanos <= 0) {
                    passed.add(line.remove());
                }
            }
            schedule();
            release(passed);
        }
    };

    /**
     * One at which nothing waits yet.
     *
     * @param isNarrow whether it lies between a sender and a receiver, by name
     * @param onward takes what has passed
     */
    Bottleneck(
            EventLoop loop,
            BiPredicate<String, String> isNarrow,
            long bytesPerSecond,
            BiConsumer<Bottleneck, Packet> onward) {
        if (bytesPerSecond <= 0) {
            throw new IllegalArgumentException("a rate must be above 0, is " + bytesPerSecond);
        }
        this.loop = loop;
        this.isNarrow = isNarrow;
        this.bytesPerSecond = bytesPerSecond;
        this.onward = onward;
    }

    boolean narrows(Link link) {
        return isNarrow.test(link.from().name(), link.to().name());
    }

    /** Puts a packet in line; false when its link is not narrow. */
    boolean takes(Link link, Packet packet) {
        if (!narrows(link)) {
            return false;
        }
        share();
        long takesNanos = (long) ((packet.bytes() + packet.copiedBytes) * 1e9 / bytesPerSecond);
        lines.computeIfAbsent(link, _ -> new ArrayDeque<>())
                .add(new Waiting(packet, loop.causes().now(), takesNanos));
        schedule();
        return true;
    }

    /** The connections of a link are over, and what waits in them is lost. */
    void reset(Link link) {
        if (lines.containsKey(link)) {
            share();
            lines.remove(link);
            schedule();
        }
    }

    /** Lets all go that wait. */
    void widen() {
        List<Waiting> all = new ArrayList<>();
        lines.values().forEach(all::addAll);
        lines.clear();
        loop.cancel(nextPassed);
        release(all);
    }

    /** Divides the time since the last call among the lines. Called before they change. */
    private void share() {
        long elapsedNanos = loop.nowNanos() - sharedUntilNanos;
        sharedUntilNanos = loop.nowNanos();
        for (ArrayDeque<Waiting> line : lines.values()) {
            line.element().remainingNanos -= elapsedNanos / lines.size();
        }
    }

    /** Drops the packets of dead processes, and queues the next event. */
    private void schedule() {
        long leastNanos = Long.MAX_VALUE;
        for (ArrayDeque<Waiting> line : lines.values()) {
            while (!line.isEmpty() && !line.element().packet.from.isAlive()) {
                line.remove();
            }
            if (!line.isEmpty()) {
                leastNanos = Math.min(leastNanos, line.element().remainingNanos);
            }
        }
        lines.values().removeIf(ArrayDeque::isEmpty);
        loop.cancel(nextPassed);
        if (!lines.isEmpty()) {
            loop.at(loop.nowNanos() + leastNanos * lines.size(), nextPassed);
        }
    }

    private void release(List<Waiting> passed) {
        long cause = loop.causes().now();
        for (Waiting waiting : passed) {
            if (waiting.packet.from.isAlive()) {
                loop.causes().now(waiting.cause);
                onward.accept(this, waiting.packet);
            }
        }
        loop.causes().now(cause);
    }

    private static final class Waiting {
        private final Packet packet;
        private final long cause;
        /** How long the rest of the packet would take with the whole bandwidth. */
        private long remainingNanos;

        Waiting(Packet packet, long cause, long remainingNanos) {
            this.packet = packet;
            this.cause = cause;
            this.remainingNanos = remainingNanos;
        }
    }
}
