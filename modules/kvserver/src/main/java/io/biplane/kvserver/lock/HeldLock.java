package io.biplane.kvserver.lock;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnMeta;

import org.jspecify.annotations.NullMarked;

/**
 * One transaction's lock on one key.
 *
 * @param at the transaction cannot write the key below this time, so earlier readers need not wait
 * @param parts see {@link Locking#parts}
 */
@NullMarked
public record HeldLock(Key key, TxnMeta txn, Locking.Strength strength, Timestamp at, long parts) {
    public boolean isPinned() {
        return strength == Locking.Strength.PINNED;
    }

    /** The same lock at a time that is not below {@code lowest}. */
    public HeldLock raisedTo(Timestamp lowest) {
        return new HeldLock(key, txn, strength, at.max(lowest), parts);
    }
}
