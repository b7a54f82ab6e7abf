package io.biplane.testbed.cluster;

import io.biplane.base.id.NodeId;

import java.util.Set;
import java.util.TreeSet;

/** Where a node is, also after it has moved: on the machine that has its disk. */
public final class Location {
    /** A disk that is wiped comes to have another node. */
    private final Set<NodeId> decommissioned = new TreeSet<>();

    private SimNode machine;
    private int drainCount;
    private boolean isDamaged;

    Location(SimNode machine) {
        this.machine = machine;
    }

    /** At this instant. */
    public SimNode machine() {
        return machine;
    }

    void movedTo(SimNode other) {
        machine = other;
    }

    /** That node is no member of its cluster any more, whether its process runs or not. */
    public void decommissioned(NodeId node) {
        decommissioned.add(node);
    }

    /** Whether the node on that disk was not decommissioned. */
    public boolean isMember() {
        return machine.id().filter(decommissioned::contains).isEmpty();
    }

    void askedToDrain() {
        drainCount++;
    }

    /** How often one of its processes was asked to drain. */
    public int drainCount() {
        return drainCount;
    }

    /** A record on the disk was damaged on purpose, perhaps before its node has joined. */
    public void damaged() {
        isDamaged = true;
    }

    void wiped() {
        isDamaged = false;
    }

    /**
     * Whether a record was damaged since the disk was last wiped. Its node runs until it reads that
     * one, and its copies are lost all the same.
     */
    public boolean isDamaged() {
        return isDamaged;
    }
}
