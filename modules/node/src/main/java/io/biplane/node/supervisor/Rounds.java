package io.biplane.node.supervisor;

import io.biplane.base.id.NodeId;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Puts questions to several nodes, on behalf of one statement. */
@FunctionalInterface
interface Rounds {
    /** The round ends when all have answered, or after {@code limit}. */
    void ask(List<NodeId> nodes, PeerRequest.Question question, Duration limit, End end);

    /** What follows a round. */
    @FunctionalInterface
    interface End {
        void on(TreeSet<NodeId> missing, TreeMap<NodeId, String> refusals);
    }
}
