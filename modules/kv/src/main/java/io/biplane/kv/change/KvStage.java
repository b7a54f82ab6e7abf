package io.biplane.kv.change;

import io.biplane.kernel.trace.Stage;

/** Where a batch is on its way to a replica; its id is its {@link io.biplane.kv.api.TxnId}. */
public enum KvStage implements Stage {
    /** The kv-client looks for the ranges and their leaseholders; about nothing. */
    ROUTE,
    /** No replica can be asked, as none is known to be up; about the range's id. */
    UNREACHABLE,
    /** A replica was asked and has not answered; about whom and for which range: {@link Asked}. */
    ASK,
    /** That replica has answered, or refused; about the same. */
    ANSWERED,
    /** The reply is held until the clock has passed its timestamp; about nothing. */
    COMMIT_WAIT,
    /** All is answered, and the caller is told; about nothing. */
    FINISHED
}
