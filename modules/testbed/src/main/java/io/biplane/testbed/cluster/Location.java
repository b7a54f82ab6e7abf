package io.biplane.testbed.cluster;

import io.biplane.base.id.NodeId;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Where a node is, also after it has moved: on the machine that has its disk. */
public final class Location {
    /** A disk that is wiped comes to have another node. */
    private final Set<NodeId> decommissioned = new TreeSet<>();

    /** When each came about, in the simulation's time. */
    private final Map<Harm, Long> harms = new EnumMap<>(Harm.class);

    private SimNode machine;
    private int drainCount;
    private int damagedStartCount;

    private enum Harm {
        DAMAGED,
        FORGOT
    }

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

    /** Whether a node that the disk has, or had, was decommissioned. */
    public boolean hasLeft(NodeId node) {
        return decommissioned.contains(node);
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
        harms.putIfAbsent(Harm.DAMAGED, machine.nowNanos());
    }

    void wiped() {
        harms.remove(Harm.DAMAGED);
    }

    /**
     * Whether a record was damaged since the disk was last wiped. Its node runs until it reads that
     * one, and its copies are lost all the same.
     */
    public boolean isDamaged() {
        return harms.containsKey(Harm.DAMAGED);
    }

    Optional<Long> damagedAtNanos() {
        return Optional.ofNullable(harms.get(Harm.DAMAGED));
    }

    void forgot() {
        harms.put(Harm.FORGOT, machine.nowNanos());
    }

    /** Whether a loss of power has ever taken from the disk what it had called durable. */
    public boolean hasForgotten() {
        return harms.containsKey(Harm.FORGOT);
    }

    Optional<Long> forgotAtNanos() {
        return Optional.ofNullable(harms.get(Harm.FORGOT));
    }

    void started() {
        damagedStartCount += isDamaged() ? 1 : 0;
    }

    /** How many processes were started on that disk while it {@link #isDamaged}. */
    public int damagedStartCount() {
        return damagedStartCount;
    }
}
