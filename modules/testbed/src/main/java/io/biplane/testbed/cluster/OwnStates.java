package io.biplane.testbed.cluster;

import io.biplane.kvserver.change.NodeState;

import java.util.Map;
import java.util.TreeMap;

/**
 * What nodes have last said of themselves. Whether one is live or suspect it says itself. Another
 * that says so may have been cut off, and only takes back that it is down.
 */
public final class OwnStates {
    private final Map<String, NodeState> said = new TreeMap<>();

    /** What it comes to that one node tells a state of another, or of itself. */
    public NodeState meant(String by, String of, NodeState state) {
        if (by.equals(of)) {
            said.put(of, state);
        }
        return state == NodeState.LIVE || state == NodeState.SUSPECT
                ? said.getOrDefault(of, NodeState.LIVE)
                : state;
    }
}
