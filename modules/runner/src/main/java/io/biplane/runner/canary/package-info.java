/**
 * Runs that have to fail: a violation is planted where checkers look, so that a build whose
 * checkers are blind is not green.
 *
 * <p>Entry type: {@link io.biplane.runner.canary.Planting}, a driver. What the cluster does is the
 * same, event for event, until a checker ends the run.
 *
 * <p>Thread and time: that of the run. Left out: which run is made again so, and what its failing
 * means (package {@code runner.swarm}).
 */
package io.biplane.runner.canary;
