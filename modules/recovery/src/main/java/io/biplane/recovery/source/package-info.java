/**
 * The standby's client of a source cluster, and the protocol between the two.
 *
 * <p>Entry types: {@link io.biplane.recovery.source.SourceClient} makes the calls to the cluster
 * that a {@link io.biplane.recovery.source.SourceUri} names, and opens a
 * {@link io.biplane.recovery.source.PartitionStream} per source node.
 * {@link io.biplane.recovery.source.ReplicatedSpans} says which keys are copied.
 *
 * <p>Left out: TLS and the PostgreSQL protocol, over which CockroachDB makes these calls. The
 * ingestion job decides when to retry.
 *
 * <p>Invariants: no call waits without a timeout. A resolved time never precedes the versions that
 * it covers. No {@code toString} shows a password.
 *
 * <p>Thread and time: the actor that owns the given context.
 */
@NullMarked
package io.biplane.recovery.source;

import org.jspecify.annotations.NullMarked;
