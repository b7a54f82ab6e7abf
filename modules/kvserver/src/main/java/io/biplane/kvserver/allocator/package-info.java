/**
 * Decides where a range's replicas and lease belong. The store's queues, {@code SCATTER} and the
 * bootstrap plan all ask here, so none of them undoes the work of another.
 *
 * <p>Entry types: {@link io.biplane.kvserver.allocator.Allocator} for replicas and
 * {@link io.biplane.kvserver.allocator.LeaseAllocator} for the lease. Both work on a
 * {@link io.biplane.kvserver.allocator.StorePool}, one node's view of all stores.
 *
 * <p>Invariant: each move that is not a repair lowers the first of these that it changes: unmet
 * voter constraints, unmet constraints, locality tiers shared by voters and by all replicas, the
 * spread of replica counts. So moves come to an end.
 *
 * <p>Left out: load, disk space and several stores on a node.
 *
 * <p>Thread and time: pure functions.
 *
 * <p>Source: CockroachDB {@code kvserver/allocator/allocatorimpl}; docs/reference/operations.md §7.
 */
@NullMarked
package io.biplane.kvserver.allocator;

import org.jspecify.annotations.NullMarked;
