/**
 * Follows changes to spans over time.
 *
 * <p>Entry type: {@link io.biplane.kv.feed.Frontier}.
 *
 * <p>Invariant: progress is kept by span, never by range id, so it survives splits.
 *
 * <p>Thread and time: pure; the caller passes time in.
 *
 * <p>Source: CockroachDB's {@code util/span} package.
 */
@NullMarked
package io.biplane.kv.feed;

import org.jspecify.annotations.NullMarked;
