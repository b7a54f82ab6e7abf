/**
 * Follows changes to spans over time.
 *
 * <p>Entry types: {@link io.biplane.kv.feed.RangeFeedClient} and
 * {@link io.biplane.kv.feed.Frontier}.
 *
 * <p>Invariants: progress is kept by span, never by range id, so it survives splits. Each version
 * is delivered at least once, and before any resolved timestamp at or above it.
 *
 * <p>Left out: initial scans, which are exports, and previous values.
 *
 * <p>Thread and time: no actors. Callbacks run in the actor that owns the client.
 *
 * <p>Source: CockroachDB's {@code dist_sender_rangefeed.go} and {@code util/span}.
 */
@NullMarked
package io.biplane.kv.feed;

import org.jspecify.annotations.NullMarked;
