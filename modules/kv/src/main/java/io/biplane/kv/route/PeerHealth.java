package io.biplane.kv.route;

import io.biplane.base.id.NodeId;

import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Which nodes have stopped answering, as the RPC layer's connections and breakers tell a client.
 * Pure.
 *
 * <p>A node is silent from the end of a connection until any answer of it. A silent node is asked
 * last, except for one request each probe interval; and not at all while there is no connection
 * with its process: the RPC layer's heartbeats make that anew. Source: CockroachDB
 * {@code rpc/peer.go} (breaker with probe), docs/reference/operations.md §1.
 */
final class PeerHealth {
    /** A node that reaches the control plane reads its rows so often. */
    private static final long NEWS_NANOS = 1_000_000_000L;

    private final ToIntFunction<NodeId> distance;
    private final long probeNanos;
    private final Predicate<NodeId> isConnected;
    private final Comparator<NodeId> byPreference = this::compare;

    /** Silent nodes, and when each may be asked again. */
    private final TreeMap<NodeId, Long> silentUntilNanos = new TreeMap<>();

    /** Since when nodes have done nothing but turn this client's virtual cluster away. */
    private final TreeMap<NodeId, Long> refusingSinceNanos = new TreeMap<>();

    /** Those of them that have done so for longer than news takes. */
    private final TreeSet<NodeId> refusing = new TreeSet<>();

    PeerHealth(ToIntFunction<NodeId> distance, long probeNanos, Predicate<NodeId> isConnected) {
        this.distance = distance;
        this.probeNanos = probeNanos;
        this.isConnected = isConnected;
    }

    void answered(NodeId node) {
        silentUntilNanos.remove(node);
    }

    /**
     * Takes note of whether a node's answer lets this virtual cluster in. One that is cut from the
     * control plane may not have heard that its service runs.
     */
    void judged(NodeId node, boolean isRefusal, long nowNanos) {
        if (!isRefusal) {
            refusingSinceNanos.remove(node);
            refusing.remove(node);
        } else if (nowNanos - refusingSinceNanos.computeIfAbsent(node, key -> nowNanos)
                >= NEWS_NANOS) {
            refusing.add(node);
        }
    }

    void silent(NodeId node, long nowNanos) {
        silentUntilNanos.put(node, nowNanos + probeNanos);
    }

    /** Whether to leave the node out for now. */
    boolean isAvoided(NodeId node, long nowNanos) {
        Long until = silentUntilNanos.get(node);
        return until != null && (nowNanos < until || !isConnected.test(node));
    }

    /** Whether the node has stopped answering, and nothing can be sent to it. */
    boolean isCutOff(NodeId node) {
        return silentUntilNanos.containsKey(node) && !isConnected.test(node);
    }

    /**
     * A request is about to go to the node; when it is silent, that is the probe of this interval.
     */
    void asking(NodeId node, long nowNanos) {
        silentUntilNanos.computeIfPresent(node, (key, until) -> nowNanos + probeNanos);
    }

    /** Nearest first; then those that have refused, and silent ones last. */
    void sortByPreference(List<NodeId> nodes) {
        nodes.sort(byPreference);
    }

    private int compare(NodeId one, NodeId other) {
        if (!silentUntilNanos.isEmpty()) {
            int bySilence = Boolean.compare(
                    silentUntilNanos.containsKey(one), silentUntilNanos.containsKey(other));
            if (bySilence != 0) {
                return bySilence;
            }
        }
        if (refusing.contains(one) != refusing.contains(other)) {
            return refusing.contains(one) ? 1 : -1;
        }
        int byDistance = Integer.compare(distance.applyAsInt(one), distance.applyAsInt(other));
        return byDistance != 0 ? byDistance : one.compareTo(other);
    }
}
