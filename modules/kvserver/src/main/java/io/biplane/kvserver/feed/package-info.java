/**
 * The rangefeeds of one range. Each request takes one page: first the pages of a catch-up scan,
 * then the versions that were applied since the previous page, with the closed timestamp.
 *
 * <p>Entry type: {@link io.biplane.kvserver.feed.Registration}.
 *
 * <p>Invariants: a resolved timestamp follows all versions at or below it. Memory per registration
 * is bounded: when its buffer overflows, it scans again from its resolved timestamp.
 *
 * <p>Left out: limits on concurrent scans.
 *
 * <p>Thread and time: owned by the range's replica.
 *
 * <p>Source: CockroachDB's {@code kvserver/rangefeed} package.
 */
@NullMarked
package io.biplane.kvserver.feed;

import org.jspecify.annotations.NullMarked;
