package io.biplane.runner.step;

import io.biplane.testbed.cluster.Location;
import io.biplane.testbed.cluster.SimNode;

import java.util.function.BooleanSupplier;

/** A node that a step answers for, until another one has had it. */
public record DisruptedNode(Location node, BooleanSupplier isTakenOver, int drainsBefore) {
    /** From now on. */
    public DisruptedNode(Location node) {
        this(node, node.machine().isTakenOverFromNow(), node.drainCount());
    }

    /** Where the node is now. */
    public SimNode machine() {
        return node.machine();
    }

    /** Whether no other step has had it since. */
    public boolean isKept() {
        return !isTakenOver.getAsBoolean();
    }

    /**
     * Whether its process, which was starting, has been drained before it served: it never will.
     */
    public boolean isDrainedEarly() {
        return (isKept() || machine().isAskedToDrain())
                && node.drainCount() > drainsBefore
                && !machine().isReady()
                && machine().refusal().isEmpty();
    }

    /** Whether it serves again, or never will as it is: it has left, or its start is refused. */
    public boolean isBackOrShutOut() {
        return machine().isReady() || !node.isMember() || machine().refusal().isPresent();
    }
}
