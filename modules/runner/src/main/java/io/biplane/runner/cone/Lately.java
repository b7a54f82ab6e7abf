package io.biplane.runner.cone;

import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kvserver.store.RaftEnvelope;
import io.biplane.testbed.cluster.SimClusters;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;

/**
 * What a machine was told and has said last of the ranges whose state does not hold there: that
 * state comes from it, whatever woke the machine in the end.
 */
final class Lately {
    /** Our choice: some rounds of Raft. */
    private static final int KEPT_MAX = 12;
    /** How long before the end it is looked for. Our choice: longer than a restart takes. */
    private static final long LOOK_BACK_NANOS = 10_000_000_000L;

    private final String host;
    private final long fromNanos;
    private final Ends ends;
    private final ArrayDeque<ConeReader.Seen> last = new ArrayDeque<>();

    Lately(Cone cone) {
        this.ends = cone.ends();
        this.host = ends.host();
        this.fromNanos = cone.log().zeroNanos() + ends.untilNanos() - LOOK_BACK_NANOS;
    }

    /** Whether it is looked for at all. */
    boolean isOn() {
        return !host.isEmpty() && !ends.ranges().isEmpty();
    }

    boolean concerns(TraceEvent.PacketVerdict packet) {
        return isOn()
                && packet.atNanos() >= fromNanos
                && (packet.host().equals(host) || packet.to().equals(host))
                && !items(packet).isEmpty();
    }

    /**
     * A packet's message; of an envelope that has something about the ranges, that alone. A line
     * has room for two of its items, and those may be about any range.
     */
    Object narrowed(TraceEvent.PacketVerdict packet) {
        List<RaftEnvelope.Item> items = isOn() ? items(packet) : List.of();
        return !items.isEmpty() && packet.message() instanceof RaftEnvelope envelope
                ? new RaftEnvelope(envelope.from(), envelope.sentAt(), items)
                : packet.message();
    }

    private List<RaftEnvelope.Item> items(TraceEvent.PacketVerdict packet) {
        if (!(packet.message() instanceof RaftEnvelope envelope)) {
            return List.of();
        }
        return envelope.items().stream()
                .filter(item -> ends.ranges()
                        .contains(SimClusters.beside(packet.host(), item.range().toString())))
                .toList();
    }

    void add(ConeReader.Seen seen) {
        if (last.size() == KEPT_MAX) {
            last.removeFirst();
        }
        last.addLast(seen);
    }

    Collection<ConeReader.Seen> all() {
        return last;
    }
}
