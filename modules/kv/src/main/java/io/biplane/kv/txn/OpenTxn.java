package io.biplane.kv.txn;

import io.biplane.base.key.Span;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A transaction that its coordinator keeps alive with heartbeats. */
final class OpenTxn {
    final TxnMeta meta;

    /** The spans in which it may hold locks. They are released when it ends. */
    final Set<Span> locked = new LinkedHashSet<>();

    /** When the next heartbeat is due; {@link Long#MAX_VALUE} while one is in flight. */
    long heartbeatAtNanos;

    /** Whether a heartbeat may have created its record. */
    boolean mayHaveRecord;

    /** The reply to its batches once it is known to be aborted. */
    Optional<BatchReply> abort = Optional.empty();

    /** Whether it has ended without intents, and its locks are being released. */
    boolean isReleased;

    /** When it was last seen to wait for each of these transactions. */
    final Map<TxnId, Long> waitsFor = new TreeMap<>();

    /** The holders for which a deadlock probe is in flight. */
    final Set<TxnId> probing = new TreeSet<>();

    OpenTxn(TxnMeta meta, long nowNanos) {
        this.meta = meta;
        this.heartbeatAtNanos = nowNanos + TxnRecord.HEARTBEAT_NANOS;
    }
}
