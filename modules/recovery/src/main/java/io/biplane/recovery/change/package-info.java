/**
 * The state changes of replication, for traces, charts and a scenario's triggers.
 *
 * <p>Entry type: {@link io.biplane.recovery.change.ReplicationChange}.
 *
 * <p>Invariant: a change is emitted after the commit that it reports. A node that dies in between
 * emits none, so a later change may skip a status.
 *
 * <p>Leaves out: counters, which are measurements and no part of the digest.
 *
 * <p>Thread and time: immutable values.
 */
@NullMarked
package io.biplane.recovery.change;

import org.jspecify.annotations.NullMarked;
