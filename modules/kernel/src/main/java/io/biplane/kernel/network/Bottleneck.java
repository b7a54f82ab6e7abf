package io.biplane.kernel.network;

import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.queue.SimEvent;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * Passes so many bytes a second over each of some links. What comes faster waits with its sender,
 * as in a socket's buffer: it leaves at once when the link is wide again, and never when its
 * process has died or its connection is over.
 */
final class Bottleneck {
    private final EventLoop loop;
    private final BiPredicate<String, String> isNarrow;
    private final long bytesPerSecond;
    private final BiConsumer<Bottleneck, Packet> onward;
    /** In the order they were sent. */
    private final Map<Link, ArrayDeque<Waiting>> lines = new LinkedHashMap<>();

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
        ArrayDeque<Waiting> line = lines.computeIfAbsent(link, any -> new ArrayDeque<>());
        while (!line.isEmpty() && !line.peekLast().packet.from.isAlive()) {
            loop.cancel(line.pollLast());
        }
        long beginsAtNanos = line.isEmpty() ? loop.nowNanos() : line.peekLast().passedAtNanos;
        long takesNanos = (long) ((packet.bytes() + packet.copiedBytes) * 1e9 / bytesPerSecond);
        Waiting waiting = new Waiting(line, packet, beginsAtNanos + takesNanos);
        line.add(waiting);
        loop.at(waiting.passedAtNanos, waiting);
        return true;
    }

    /** The connections of a link are over, and what waits in them is lost. */
    void reset(Link link) {
        ArrayDeque<Waiting> line = lines.get(link);
        while (line != null && !line.isEmpty()) {
            loop.cancel(line.poll());
        }
    }

    /** Lets all go that wait. */
    void widen() {
        long cause = loop.causes().now();
        for (ArrayDeque<Waiting> line : lines.values()) {
            while (!line.isEmpty()) {
                Waiting first = line.peek();
                loop.cancel(first);
                loop.causes().now(first.cause());
                first.fire();
            }
        }
        loop.causes().now(cause);
    }

    private final class Waiting extends SimEvent {
        private final ArrayDeque<Waiting> line;
        private final Packet packet;
        private final long passedAtNanos;

        Waiting(ArrayDeque<Waiting> line, Packet packet, long passedAtNanos) {
            this.line = line;
            this.packet = packet;
            this.passedAtNanos = passedAtNanos;
        }

        @Override
        public void fire() {
            line.remove(this);
            if (packet.from.isAlive()) {
                onward.accept(Bottleneck.this, packet);
            }
        }
    }
}
