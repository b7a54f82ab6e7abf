package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.storage.engine.WriteBatch;

import java.util.List;
import java.util.Optional;

/**
 * What evaluating a batch gave.
 *
 * @param reply the answer; for a write, to be given only once the effect has been applied
 * @param effect what to replicate; empty for reads, failures and repeated writes
 * @param at the batch's time, which the node's clock must be moved up to; zero for failures
 * @param blockedBy the intents for which the batch must wait. If there are any, nothing was done,
 *     and the reply is for a caller that cannot wait
 */
public record Evaluation(
        BatchReply reply, Optional<WriteBatch> effect, Timestamp at, List<Intent> blockedBy) {
    /** The reply to a batch that does not wait for an intent any longer. */
    public static final BatchReply BLOCKED = new BatchReply.Unavailable(
            "the intent of another transaction was not resolved in time");

    public Evaluation(BatchReply reply, Optional<WriteBatch> effect, Timestamp at) {
        this(reply, effect, at, List.of());
    }

    /** A success that is replicated only if it changes something. */
    static Evaluation of(BatchReply.Ok reply, WriteBatch effect) {
        return new Evaluation(
                reply, effect.isEmpty() ? Optional.empty() : Optional.of(effect), reply.at());
    }

    static Evaluation blocked(List<Intent> intents) {
        return new Evaluation(BLOCKED, Optional.empty(), Timestamp.ZERO, intents);
    }

    static Evaluation failed(BatchReply reply) {
        return new Evaluation(reply, Optional.empty(), Timestamp.ZERO);
    }
}
