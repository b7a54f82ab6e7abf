package io.biplane.kv.txn;

import io.biplane.base.key.Span;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;

import java.util.LinkedHashSet;
import java.util.Set;

/** A transaction that its coordinator keeps alive with heartbeats. */
final class OpenTxn {
    final TxnMeta meta;

    /** The spans in which it may hold locks. They are released when it ends. */
    final Set<Span> locked = new LinkedHashSet<>();

    /** When the next heartbeat is due; {@link Long#MAX_VALUE} while one is in flight. */
    long heartbeatAtNanos;

    /** Whether a heartbeat may have created its record. */
    boolean mayHaveRecord;

    /** Whether a heartbeat has found the record aborted. */
    boolean isAborted;

    OpenTxn(TxnMeta meta, long nowNanos) {
        this.meta = meta;
        this.heartbeatAtNanos = nowNanos + TxnRecord.HEARTBEAT_NANOS;
    }
}
