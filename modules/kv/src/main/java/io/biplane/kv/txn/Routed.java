package io.biplane.kv.txn;

import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;

import java.util.List;

/** The result of routing a batch. */
public sealed interface Routed {
    /** Whether an earlier attempt was not answered, and so may have taken effect. */
    boolean isInDoubt();

    /** The batch has a reply. */
    record Replied(BatchReply reply, boolean isInDoubt) implements Routed {}

    /** The batch writes and does not fit one range. Each group holds the requests of one range. */
    record Divided(List<List<KvRequest>> groups, boolean isInDoubt) implements Routed {}
}
