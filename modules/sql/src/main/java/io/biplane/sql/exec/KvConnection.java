package io.biplane.sql.exec;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;

import java.util.List;

/** Where a session gets its transactions from. One per tenant server or one per session. */
public interface KvConnection {
    /** A new transaction, within the tenant's own span. Costs nothing until it reads or writes. */
    KvTransaction begin(TxnOptions options);

    /**
     * No write that is over by now has a later time than this, whichever clock gave it. Zero where
     * there is one clock.
     */
    default Timestamp uncertainTo() {
        return Timestamp.ZERO;
    }

    /**
     * A transaction that only reads, at the newest time that its first key's nearest replica can
     * serve.
     */
    default KvTransaction beginWithin(StalenessBound bound) {
        return begin(TxnOptions.asOf(bound.newest()));
    }

    /** A key as a path, such as {@code /Tenant/3/Table/104}. */
    default String print(Key key) {
        return key.toString();
    }

    /** The holders and waiters of the row locks in the tenant's span, by key. */
    default Promise<List<LockInfo>> locks() {
        return Promise.ready(List.of());
    }
}
