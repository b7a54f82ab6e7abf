package io.biplane.testbed.observe;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.trace.StateChange;
import io.biplane.node.change.NodeChange;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Whose descriptor leases schema changes wait for; several may wait for the same one. */
final class DescriptorLeaseLanes {
    private final BiFunction<String, NodeId, String> nameOf;
    private final Map<String, Track> tracks = new TreeMap<>();

    DescriptorLeaseLanes(BiFunction<String, NodeId, String> nameOf) {
        this.nameOf = nameOf;
    }

    void change(long atNanos, String host, StateChange change) {
        if (change instanceof NodeChange.DescriptorLeaseAwaited awaited) {
            track(host, awaited.holder(), awaited.virtualCluster()).begin(host, atNanos);
        } else if (change instanceof NodeChange.DescriptorLeaseEnded ended) {
            track(host, ended.holder(), ended.virtualCluster())
                    .end(host, ended.hasExpired() ? "has run out" : "is released", atNanos);
        }
    }

    /** A process has ended, and waits for nothing any more. */
    void down(String host, long atNanos) {
        for (Track track : tracks.values()) {
            while (track.waiting.contains(host)) {
                track.end(host, "", atNanos);
            }
        }
    }

    /** Cut to the run; there is none for a lease that nobody has waited for in it. */
    List<Lane> lanes(long endNanos) {
        List<Lane> lanes = new ArrayList<>();
        tracks.forEach((subject, track) -> {
            List<Lane.Segment> segments = track.within(endNanos);
            if (!segments.isEmpty()) {
                lanes.add(new Lane(Lane.Kind.DESCRIPTOR_LEASE, subject, segments));
            }
        });
        return lanes;
    }

    private Track track(String host, NodeId holder, String virtualCluster) {
        return tracks.computeIfAbsent(
                nameOf.apply(host, holder) + " for " + virtualCluster, subject -> new Track());
    }

    private static final class Track {
        private static final String AWAITED = "AWAITED";

        /** The machine of each change that waits. */
        private final List<String> waiting = new ArrayList<>();

        private final List<Lane.Segment> past = new ArrayList<>();
        private long sinceNanos;

        void begin(String host, long atNanos) {
            if (waiting.isEmpty()) {
                sinceNanos = atNanos;
            }
            waiting.add(host);
        }

        void end(String host, String how, long atNanos) {
            if (waiting.remove(host) && waiting.isEmpty()) {
                past.add(new Lane.Segment(AWAITED, how, sinceNanos, atNanos));
            }
        }

        List<Lane.Segment> within(long endNanos) {
            List<Lane.Segment> all = new ArrayList<>(past);
            if (!waiting.isEmpty()) {
                all.add(new Lane.Segment(AWAITED, "", sinceNanos, endNanos));
            }
            // How a wait ends behind the run is no part of it.
            all.replaceAll(wait -> wait.untilNanos() > endNanos
                    ? new Lane.Segment(AWAITED, "", wait.fromNanos(), endNanos)
                    : wait);
            return LaneRecorder.cut(all, endNanos);
        }
    }
}
