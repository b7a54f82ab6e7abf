package io.biplane.sql.exec;

import io.biplane.base.key.Key;

import org.jspecify.annotations.NullMarked;

/**
 * A holder of a row lock, or a request that waits for it.
 *
 * @param txnId empty for a writer that holds no locks
 * @param isContended whether any request waits for the key
 * @param durationNanos for how long it has held the lock, or has waited
 */
@NullMarked
public record LockInfo(
        long rangeId,
        Key key,
        String txnId,
        RowLock.Strength strength,
        boolean isGranted,
        boolean isContended,
        long durationNanos) {}
