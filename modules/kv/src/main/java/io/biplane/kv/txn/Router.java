package io.biplane.kv.txn;

import io.biplane.kv.api.BatchRequest;

import java.util.function.Consumer;

/** The port through which transactions reach the ranges. */
@FunctionalInterface
public interface Router {
    /** Routes a batch. The callback runs once, and never within this call. */
    void send(BatchRequest batch, Consumer<Routed> then);
}
