package io.biplane.kv.api;

import org.jspecify.annotations.NullMarked;

import java.util.concurrent.TimeUnit;

/** The start of a chain of waiting transactions: {@code waiter} waits for {@code holder}. */
@NullMarked
public record WaitEdge(TxnMeta waiter, TxnId holder) {
    /** For how long an edge counts after it was last reported. Our choice: four polls. */
    public static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(1);
}
