package io.biplane.kernel.trace;

/**
 * A part of a request's way: waiting for a latch, being evaluated. Each layer has an enum of its
 * own below this, told through {@link io.biplane.kernel.host.HostServices#reached}.
 *
 * <p>A new stage needs no entry anywhere else. Report it under the id of the batch, statement or
 * flow that waits, and explanations show the time until that request's next stage with the stage's
 * name and its target. The target is a range id, a node id, or a value whose {@code toString} is
 * the same in every JVM.
 */
public interface Stage {
    /** The constant's name. */
    String name();
}
