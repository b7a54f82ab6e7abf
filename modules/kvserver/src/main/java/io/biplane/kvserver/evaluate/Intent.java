package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * A provisional write. It becomes a version only if its transaction commits at {@code at}.
 *
 * @param isMoved whether it replaced an intent of the same transaction at a lower time
 * @param value empty for a delete
 */
@NullMarked
public record Intent(Key key, TxnMeta txn, Timestamp at, boolean isMoved, Optional<byte[]> value) {
    boolean isOf(TxnId id) {
        return txn.id().equals(id);
    }
}
