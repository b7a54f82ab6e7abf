package io.biplane.kvserver.invariant;

import io.biplane.base.id.NodeId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kvserver.liveness.Promises;
import io.biplane.kvserver.liveness.StoreLiveness;
import io.biplane.kvserver.liveness.SupportView;
import io.biplane.kvserver.liveness.SupportView.Support;

import java.util.Map;
import java.util.TreeMap;

/**
 * What a store has promised its peers, held against what it gives: a promise that arrives is one
 * that the store shows, which it does when its disk has it; the store's next process knows it, too;
 * and none is withdrawn before its end by the store's own clock. Leader leases stand on that.
 */
final class SupportIsKept {
    /** The last promise that arrived, by the store that gave it, then by its peer. */
    private final TreeMap<NodeId, TreeMap<NodeId, Support>> arrived = new TreeMap<>();

    /** What each store shows. */
    private final TreeMap<NodeId, Promises> shown = new TreeMap<>();

    /** Of the process of each store that has last shown something. */
    private final TreeMap<NodeId, HybridClock> clocks = new TreeMap<>();

    /** A promise has arrived at a peer. */
    void arrives(StoreLiveness.Promise promise, NodeId peer) {
        NodeId store = promise.from();
        Support given = shown.getOrDefault(store, Promises.NONE).get(peer);
        if (isLess(given, promise.support())) {
            throw new InvariantViolation(store + " promises " + peer + " " + promise.support()
                    + " before that is durable; it shows " + given);
        }
        arrived.computeIfAbsent(store, first -> new TreeMap<>())
                .merge(peer, promise.support(), (last, next) -> isLess(last, next) ? next : last);
    }

    /**
     * A store shows what it gives from now on. What a process shows first, the one before it may
     * have decided by a clock that was further, without living to see it synced.
     */
    void shows(NodeId store, SupportView view, HybridClock clock) {
        Timestamp now = clock.watch().max(clocks.getOrDefault(store, clock).watch());
        clocks.put(store, clock);
        shown.put(store, view.given());
        arrived.getOrDefault(store, new TreeMap<>()).entrySet().removeIf(entry -> {
            Support given = view.given().get(entry.getKey());
            Support promise = entry.getValue();
            if (isLess(given, promise)) {
                throw broken(store, entry, " and gives " + given);
            }
            boolean isWithdrawn = given.isWithdrawn() && given.epoch() == promise.epoch() + 1;
            if (isWithdrawn && promise.expiration().isAfter(now)) {
                throw broken(store, entry, " and withdraws it at " + now);
            }
            // What is over is looked at once: the next process's clock may begin a little lower.
            return isWithdrawn;
        });
    }

    private static InvariantViolation broken(
            NodeId store, Map.Entry<NodeId, Support> promise, String does) {
        return new InvariantViolation(
                store + " has promised " + promise.getKey() + " " + promise.getValue() + does);
    }

    private static boolean isLess(Support given, Support promise) {
        return given == null
                || given.epoch() < promise.epoch()
                || given.epoch() == promise.epoch()
                        && promise.expiration().isAfter(given.expiration());
    }
}
