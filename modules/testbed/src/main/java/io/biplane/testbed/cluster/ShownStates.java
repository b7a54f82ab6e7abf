package io.biplane.testbed.cluster;

import io.biplane.base.id.NodeId;
import io.biplane.kvserver.change.NodeState;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the nodes show each other to be. Each change is told about once, by a node that takes itself
 * to be live; one that is cut off tells the same of all others, and is not believed as long as a
 * majority of nodes does not say so.
 */
final class ShownStates {
    /** Which of two statements is the later one. */
    private long count;

    /** By whom it was told, then of whom. */
    private final TreeMap<NodeId, TreeMap<NodeId, Told>> told = new TreeMap<>();

    private final OwnStates own = new OwnStates();

    /** One statement. */
    private record Told(NodeState state, long number) {
        boolean isDown() {
            return state == NodeState.UNAVAILABLE || state == NodeState.DEAD;
        }
    }

    void tell(NodeId by, NodeId of, NodeState state) {
        NodeState meant = own.meant(by.toString(), of.toString(), state);
        told.computeIfAbsent(by, first -> new TreeMap<>()).put(of, new Told(meant, count++));
    }

    /**
     * What was last said of a node; {@code LIVE} as long as nobody has said anything.
     *
     * @param running nodes whose processes run
     */
    NodeState of(NodeId node, Collection<NodeId> running) {
        long inTouch =
                running.stream().filter(one -> isInTouch(one, running.size())).count();
        boolean hasMajority = 2 * inTouch > running.size();
        Told last = new Told(NodeState.LIVE, -1);
        for (Map.Entry<NodeId, TreeMap<NodeId, Told>> by : told.entrySet()) {
            Told statement = by.getValue().get(node);
            boolean isBelieved = statement != null
                    && (!statement.isDown()
                            || !hasMajority
                            || isInTouch(by.getKey(), running.size()));
            if (isBelieved && statement.number() > last.number()) {
                last = statement;
            }
        }
        return last.state();
    }

    /** Whether a node has fewer than half of all for down. */
    private boolean isInTouch(NodeId node, int all) {
        long down = told.getOrDefault(node, new TreeMap<>()).values().stream()
                .filter(Told::isDown)
                .count();
        return 2 * down < all;
    }
}
