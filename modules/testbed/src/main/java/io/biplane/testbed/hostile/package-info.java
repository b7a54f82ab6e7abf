/**
 * A client that asks for what is not its own: the wall between virtual clusters is tried by
 * somebody who wants to get over it.
 *
 * <p>Entry type: {@link io.biplane.testbed.hostile.Intruder}. It sends every kind of request on
 * another's keys, alone and behind one that is allowed, spans that go one key or one neighbour too
 * far, and look-ups of others' ranges; through the wall of its own node, and straight to others'.
 *
 * <p>Invariants: a batch on others' keys is refused, whatever its way; so is every batch of a
 * virtual cluster whose service is stopped. An answer of any other kind ends the run, also one that
 * says nothing of the rows. Which keys are whose is not asked of the code that is tried:
 * {@link io.biplane.testbed.invariant.TenantSpans}.
 *
 * <p>Left out: who guesses passwords, and what SQL lets a user do.
 *
 * <p>Thread and time: the intruder is control; its client is an actor of the node's process.
 *
 * <p>Sources: docs/architecture.md (the wall); docs/reference/cockroachdb-virtual-clusters.md §1.
 */
package io.biplane.testbed.hostile;
