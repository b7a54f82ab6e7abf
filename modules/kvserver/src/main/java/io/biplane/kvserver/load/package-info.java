/**
 * The load and size of the ranges that a store serves, and the keys at which they should split.
 *
 * <p>Entry types: {@link io.biplane.kvserver.load.RangeLoads} and
 * {@link io.biplane.kvserver.load.RangeSizes}.
 *
 * <p>Invariant: all figures live in the leaseholder's memory. They start again after a split, a
 * lease transfer or a restart.
 *
 * <p>Left out: merges, blocking writes to a range that is far too large, and the load of followers.
 *
 * <p>Thread and time: no actors. Replicas record their work, and the store evaluates it once a
 * second, both on the node's one thread.
 *
 * <p>Source: CockroachDB's {@code split} package and split queue; docs/reference/operations.md §7.
 */
@NullMarked
package io.biplane.kvserver.load;

import org.jspecify.annotations.NullMarked;
