/**
 * Commits transactions over several ranges, and finishes those whose coordinator has died.
 *
 * <p>Entry types: {@link io.biplane.kv.txn.Coordinator} and {@link io.biplane.kv.txn.Pusher}.
 *
 * <p>Invariants: an intent is resolved only after the transaction's record is durably committed or
 * aborted. A failure is reported only if the transaction can never commit. A version has the
 * timestamp of its intent.
 *
 * <p>Left out: write pipelining and sequence numbers, because writes are buffered until the commit.
 * A reader waits for an intent instead of pushing its timestamp.
 *
 * <p>Thread and time: no actors. Callbacks run in the actor of the KV client, which passes the time
 * in.
 *
 * <p>Source: Taft et al., "CockroachDB: The Resilient Geo-Distributed SQL Database" (2020), section
 * 3; docs/reference/operations.md §8.
 */
@NullMarked
package io.biplane.kv.txn;

import org.jspecify.annotations.NullMarked;
