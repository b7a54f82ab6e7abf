package io.biplane.kv.api;

import io.biplane.base.key.Key;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * A holder of a lock, or a request in its queue.
 *
 * @param txn empty for a writer that holds no locks
 * @param durationNanos for how long it has held the lock, or has waited
 */
@NullMarked
public record LockState(
        Key key, Optional<TxnId> txn, boolean isExclusive, boolean isGranted, long durationNanos) {}
