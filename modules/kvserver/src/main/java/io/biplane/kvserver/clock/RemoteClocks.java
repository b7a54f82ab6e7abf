package io.biplane.kvserver.clock;

import io.biplane.base.id.NodeId;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What a node has measured of its peers' clocks. Pure: times come in as arguments. Its state is one
 * window of pings a peer.
 */
final class RemoteClocks {
    /**
     * Pings of a peer that are looked at. Source: CockroachDB {@code rpc/context.go}, offsets are
     * stale after ten heartbeat intervals.
     */
    static final int WINDOW_PINGS = 10;

    /**
     * A round trip of more than so many tolerated offsets tells nothing of the offset. Source:
     * CockroachDB {@code maximumPingDurationMult}.
     */
    private static final int ROUND_TRIP_MAX_TOLERATED = 2;

    /** Two rounds of pings: an answer counts for so long, however short the timeout is. */
    private static final long FRESH_NANOS_MIN = 2_000_000_000L;

    private final long toleratedNanos;
    private final long silenceNanos;
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();

    /** Addresses that peers have left, and since when a ping has had no answer there. */
    private final TreeMap<String, Long> left = new TreeMap<>();

    private boolean wasAnswered;

    /** One peer's window. */
    private static final class Peer {
        /** Number of the last ping, from 1. */
        private long lastPing;

        /** Where pings go; empty before that is known. */
        private String address = "";

        /** Of the last ten pings, those that told something; oldest first. */
        private final ArrayDeque<Measured> window = new ArrayDeque<>();

        /** Monotonic instant of the last answer. */
        private long heardAtNanos;

        /** Monotonic instants at which the pings behind the last answered one went out. */
        private final ArrayDeque<Long> unanswered = new ArrayDeque<>();

        boolean hasAnswered() {
            return unanswered.isEmpty();
        }

        /** The oldest of the least uncertain; the window is not empty. */
        Measured best() {
            Measured best = window.peekFirst();
            for (Measured measured : window) {
                best = measured.uncertaintyNanos() < best.uncertaintyNanos() ? measured : best;
            }
            return best;
        }

        /** Whether its newest answer contradicts the best. */
        boolean hasMoved() {
            Measured best = best();
            Measured newest = window.peekLast();
            return Math.abs(newest.anchorNanos() - best.anchorNanos())
                    > newest.uncertaintyNanos() + best.uncertaintyNanos();
        }
    }

    /**
     * What one ping told.
     *
     * @param ping its number
     * @param anchorNanos the peer's wall clock less this machine's monotonic clock
     * @param uncertaintyNanos half the round trip
     */
    private record Measured(long ping, long anchorNanos, long uncertaintyNanos) {
        Offset from(long ownAnchorNanos) {
            return new Offset(anchorNanos - ownAnchorNanos, uncertaintyNanos);
        }
    }

    /**
     * Where a peer's clock is from here.
     *
     * @param nanos positive when it is ahead of this machine's
     */
    record Offset(long nanos, long uncertaintyNanos) {
        boolean mayBeWithin(long limitNanos) {
            return Math.abs(nanos) - uncertaintyNanos <= limitNanos;
        }
    }

    /**
     * How this node's clock stands.
     *
     * @param within measured peers that may be within the tolerated offset; whoever is in doubt is
     * @param measured peers that were measured and answer
     */
    record Standing(int within, int measured) {
        /** Whether not more than half of those measured are within. */
        boolean isUnreliable() {
            return measured > 0 && within <= measured / 2;
        }
    }

    /**
     * No measurements yet.
     *
     * @param toleratedNanos a peer further away counts against this node's clock
     * @param silenceNanos a peer that has not answered for so long is no peer
     */
    RemoteClocks(long toleratedNanos, long silenceNanos) {
        this.toleratedNanos = toleratedNanos;
        this.silenceNanos = silenceNanos;
    }

    /** A peer is at an address now; what is unanswered counts against the one that it has left. */
    void isAt(NodeId node, String address, long nowNanos) {
        Peer peer = peers.computeIfAbsent(node, any -> new Peer());
        if (!peer.address.isEmpty() && !peer.address.equals(address)) {
            left.put(peer.address, peer.hasAnswered() ? nowNanos : peer.unanswered.peekFirst());
            peer.unanswered.clear();
        }
        peer.address = address;
        left.remove(address);
    }

    /** Addresses that peers have left and that count as {@link #hung} now; each is told once. */
    List<String> takeHungAddresses(long nowNanos) {
        List<String> hung = left.keySet().stream()
                .filter(address -> nowNanos - left.get(address) >= silenceNanos)
                .toList();
        hung.forEach(left::remove);
        return hung;
    }

    /** A ping goes out now; its number, to come back with the answer. */
    long ping(NodeId to, long nowNanos) {
        Peer peer = peers.computeIfAbsent(to, node -> new Peer());
        peer.lastPing++;
        peer.unanswered.addLast(nowNanos);
        while (!peer.window.isEmpty()
                && peer.window.peekFirst().ping() <= peer.lastPing - WINDOW_PINGS) {
            peer.window.pollFirst();
        }
        return peer.lastPing;
    }

    /**
     * An answer is in.
     *
     * @param sentAtNanos monotonic instant at which the ping went out
     * @param peerWallNanos the peer's wall clock when it answered
     * @param nowNanos monotonic instant now
     */
    void answered(NodeId from, long ping, long sentAtNanos, long peerWallNanos, long nowNanos) {
        Peer peer = peers.get(from);
        if (peer == null || ping > peer.lastPing) {
            return; // of the process before, or of a peer that is gone
        }
        peer.heardAtNanos = nowNanos;
        wasAnswered = true;
        while (peer.unanswered.size() > peer.lastPing - ping) {
            peer.unanswered.pollFirst();
        }
        long roundTripNanos = nowNanos - sentAtNanos;
        boolean late = ping <= peer.lastPing - WINDOW_PINGS;
        if (!late && roundTripNanos <= ROUND_TRIP_MAX_TOLERATED * toleratedNanos) {
            long half = roundTripNanos / 2;
            peer.window.addLast(new Measured(ping, peerWallNanos + half - nowNanos, half));
        }
    }

    /** Whether any ping of this process has had an answer. */
    boolean wasAnswered() {
        return wasAnswered;
    }

    /** Peers of which a ping has had no answer for as long as a silent peer is no peer. */
    List<NodeId> hung(long nowNanos) {
        return peers.entrySet().stream()
                .filter(each -> !each.getValue().unanswered.isEmpty()
                        && nowNanos - each.getValue().unanswered.peekFirst() >= silenceNanos)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The peer's process is gone, and what was measured of it. */
    void lost(NodeId peer) {
        peers.remove(peer);
    }

    /** Where a peer's clock is; empty when it was not measured or does not answer. */
    Optional<Offset> offset(NodeId of, long wallNanos, long nowNanos) {
        return Optional.ofNullable(peers.get(of))
                .filter(peer -> isMeasured(peer, nowNanos))
                .map(peer -> peer.best().from(wallNanos - nowNanos));
    }

    private boolean isMeasured(Peer peer, long nowNanos) {
        return !peer.window.isEmpty()
                && nowNanos - peer.heardAtNanos < Math.max(silenceNanos, FRESH_NANOS_MIN);
    }

    /** Whether all peers have answered their last ping. */
    boolean isAnswered() {
        return peers.values().stream().allMatch(Peer::hasAnswered);
    }

    /** How this node's clock stands among those of its peers. */
    Standing standing(long wallNanos, long nowNanos) {
        return among(measured(nowNanos), wallNanos - nowNanos);
    }

    /**
     * The same among those that have answered their last ping, if they are a majority with this
     * node: the clocks of the others may have been set as well.
     */
    Standing confirmed(long wallNanos, long nowNanos) {
        List<Peer> all = measured(nowNanos);
        List<Peer> answered = all.stream().filter(Peer::hasAnswered).toList();
        return among(2 * answered.size() >= all.size() ? answered : all, wallNanos - nowNanos);
    }

    private List<Peer> measured(long nowNanos) {
        return peers.values().stream()
                .filter(peer -> isMeasured(peer, nowNanos))
                .toList();
    }

    /**
     * Forgets what was measured of a peer before its clock was set, if it agrees with this one's
     * only now, or if most peers have left that. One that leaves alone is left to notice it.
     */
    private Standing among(List<Peer> some, long ownAnchorNanos) {
        Predicate<Measured> isWithin =
                measured -> measured.from(ownAnchorNanos).mayBeWithin(toleratedNanos);
        List<Peer> moved = some.stream().filter(Peer::hasMoved).toList();
        long away = moved.stream()
                .filter(peer -> !isWithin.test(peer.window.peekLast()))
                .count();
        boolean haveMostLeft = away > 1 && 2 * away > some.size();
        for (Peer peer : moved) {
            Measured newest = peer.window.peekLast();
            if (haveMostLeft || isWithin.test(newest) && !isWithin.test(peer.best())) {
                peer.window.removeIf(older -> older != newest);
            }
        }
        return new Standing(
                (int) some.stream().map(Peer::best).filter(isWithin).count(), some.size());
    }
}
