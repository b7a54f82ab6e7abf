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
 */
@NullMarked
public record HeldLock(Key key, TxnMeta txn, Locking.Strength strength, Timestamp at) {}
