/**
 * The door for output from the simulation to the world outside, such as a socket's bytes.
 *
 * <p>Entry type: {@code Egress}, the counterpart of {@code kernel.inbox}. What leaves there has
 * left the model: how long it takes to the one who reads it is no part of any modelled latency.
 * Whether and when it was read can come back as input only.
 *
 * <p>Invariant: what left, in which order and when is part of the digest, whether or not anybody
 * takes it. Nothing outside can hold the simulation up.
 *
 * <p>Thread and time: the simulation's thread, in its virtual time; whoever takes output hands it
 * to a thread of his own.
 */
package io.biplane.kernel.egress;
