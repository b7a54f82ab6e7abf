package io.biplane.kv.api;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

/**
 * The identity of a transaction that holds intents or locks, as its requests and intents carry it.
 *
 * @param anchor the first key written or locked. The transaction's record is in that key's range
 * @param priority from {@link #LOW} to {@link #HIGH}
 * @param began the coordinator's clock at the first lock, or at the commit if there was no lock. It
 *     counts as the first heartbeat
 */
@NullMarked
public record TxnMeta(TxnId id, Key anchor, int priority, Timestamp began) {
    public static final int LOW = -1;
    public static final int NORMAL = 0;
    public static final int HIGH = 1;

    /** A total order for conflicts: the higher priority wins, then the older transaction. */
    public boolean outranks(TxnMeta other) {
        if (priority != other.priority) {
            return priority > other.priority;
        }
        return began.equals(other.began) ? id.compareTo(other.id) < 0 : other.began.isAfter(began);
    }
}
