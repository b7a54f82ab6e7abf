package io.biplane.kvserver.store;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kvserver.liveness.LivenessRecord;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.kvserver.liveness.Promises;
import io.biplane.kvserver.liveness.SupportView;

import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Remembers what the store last saw of each peer, to tell the replicas only of what matters to
 * them: a peer that came alive or died, an epoch raised, support given up or regained. Renewals in
 * time, the bulk of all changes, matter to nobody.
 */
final class PeerMarks {
    private record Mark(boolean isLive, long epoch, boolean isDraining) {}

    private final TreeMap<NodeId, Mark> liveness = new TreeMap<>();
    private final TreeMap<NodeId, Timestamp> expirations = new TreeMap<>();
    private final TreeSet<NodeId> leaving = new TreeSet<>();
    private final Epochs given = new Epochs();
    private final Epochs received = new Epochs();

    /** Nodes whose liveness differs from what was seen last in a way that matters. */
    TreeSet<NodeId> newsOfLiveness(LivenessView view, Timestamp now) {
        TreeSet<NodeId> news = new TreeSet<>();
        for (LivenessRecord record : view.records().values()) {
            Mark mark = new Mark(record.isLive(now), record.epoch(), record.draining());
            if (!mark.equals(liveness.put(record.node(), mark))) {
                news.add(record.node());
            }
        }
        return news;
    }

    /** Whether a node is being decommissioned that was not seen to be before. */
    boolean isLeavingNews(LivenessView view) {
        boolean isNews = false;
        for (LivenessRecord record : view.records().values()) {
            if (record.membership() == Membership.ACTIVE) {
                leaving.remove(record.node());
            }
            isNews |=
                    record.membership() == Membership.DECOMMISSIONING && leaving.add(record.node());
        }
        return isNews;
    }

    /**
     * Nodes whose record is renewed when requests may be waiting for that: after it has run out,
     * or, this node's own, in the stasis of its epoch leases. Both begin by time alone, so no
     * earlier view has shown them. To be asked of each view.
     */
    TreeSet<NodeId> renewedLate(
            LivenessView view, NodeId self, Timestamp now, long maxOffsetNanos) {
        TreeSet<NodeId> late = new TreeSet<>();
        for (LivenessRecord record : view.records().values()) {
            Timestamp before = expirations.put(record.node(), record.expiration());
            Timestamp needed = record.node().equals(self) ? now.plusNanos(maxOffsetNanos) : now;
            if (before != null && !before.isAfter(needed) && record.expiration().isAfter(needed)) {
                late.add(record.node());
            }
        }
        return late;
    }

    /**
     * When the next record of a living node runs out, in hybrid wall time; {@code Long.MAX_VALUE}
     * for never.
     */
    static long nextExpiryWallNanos(LivenessView view, Timestamp now) {
        long next = Long.MAX_VALUE;
        for (LivenessRecord record : view.records().values()) {
            if (record.isLive(now)) {
                next = Math.min(next, record.expiration().wallNanos());
            }
        }
        return next;
    }

    /** Peers that this store supports in another epoch than it did, or no more. */
    TreeSet<NodeId> newsOfGiven(SupportView view) {
        return given.news(view.given());
    }

    /** Peers that support this store in another epoch than they did, or no more. */
    TreeSet<NodeId> newsOfReceived(SupportView view) {
        return received.news(view.received());
    }

    /** In which epoch each peer's promise was, as seen last; 0 for none in force. */
    private static final class Epochs {
        private final TreeMap<NodeId, Long> seen = new TreeMap<>();
        private Promises last = Promises.NONE;

        TreeSet<NodeId> news(Promises now) {
            TreeSet<NodeId> news = new TreeSet<>();
            if (now == last) {
                return news;
            }
            last = now;
            now.forEach((node, support) -> {
                long epoch = support.isWithdrawn() ? 0 : support.epoch();
                Long before = seen.get(node);
                if (before == null || before != epoch) {
                    seen.put(node, epoch);
                    news.add(node);
                }
            });
            return news;
        }
    }
}
