package io.biplane.kvserver.liveness;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.NodeState;

import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Puts changes of nodes' states into the trace ({@code node.state}). A node reports itself while it
 * is alive; of the others that are not, the living node of the lowest id reports, so that each
 * change shows about once. Looked at when news comes and at each heartbeat, so expiry shows up to
 * one interval late. Who was told to be down because news of it was late is told to be back by the
 * same node: it had itself told so before.
 */
final class StateReport {
    private final NodeLivenessSetup setup;
    private final TreeMap<NodeId, NodeState> shown = new TreeMap<>();
    /** Epochs in which this node has told others to be down. */
    private final TreeMap<NodeId, Long> toldDown = new TreeMap<>();

    StateReport(NodeLivenessSetup setup) {
        this.setup = setup;
    }

    void refresh() {
        LivenessView view = setup.view().current();
        Timestamp now = setup.clock().peek();
        Optional<NodeId> speaker = lowestLive(view, now);
        boolean speaksForOthers = speaker.equals(Optional.of(setup.self()));
        for (NodeId node : view.records().keySet()) {
            NodeState state = view.state(node, now, setup.settings());
            boolean isDown = state == NodeState.UNAVAILABLE || state == NodeState.DEAD;
            if (isDown && speaker.isEmpty()) {
                continue; // nobody tells it now: it is still to be told
            }
            NodeState before = shown.put(node, state);
            if (state != before && isMine(view.records().get(node), isDown, speaksForOthers)) {
                setup.services().emit(new KvServerChange.NodeStateChanged(node, state));
            }
        }
    }

    private boolean isMine(LivenessRecord record, boolean isDown, boolean speaksForOthers) {
        if (record.node().equals(setup.self())) {
            return !isDown;
        }
        if (isDown && speaksForOthers) {
            toldDown.put(record.node(), record.epoch());
            return true;
        }
        // Who comes back in a later epoch tells it itself.
        return !isDown && Objects.equals(toldDown.remove(record.node()), record.epoch());
    }

    private static Optional<NodeId> lowestLive(LivenessView view, Timestamp now) {
        return view.records().keySet().stream()
                .filter(node -> view.isLive(node, now))
                .findFirst();
    }
}
