package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Key;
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
    public Evaluation(BatchReply reply, Optional<WriteBatch> effect, Timestamp at) {
        this(reply, effect, at, List.of());
    }

    /** A success that is replicated only if it changes something. */
    static Evaluation of(BatchReply.Ok reply, WriteBatch effect) {
        return new Evaluation(
                reply, effect.isEmpty() ? Optional.empty() : Optional.of(effect), reply.at());
    }

    static Evaluation blocked(List<Intent> intents) {
        return new Evaluation(
                new BatchReply.LockNotAvailable(intents.get(0).key(), false),
                Optional.empty(),
                Timestamp.ZERO,
                intents);
    }

    /** Nothing was done, because the key is locked. The batch may queue for it. */
    public static Evaluation locked(Key key) {
        return failed(new BatchReply.LockNotAvailable(key, false));
    }

    static Evaluation failed(BatchReply reply) {
        return new Evaluation(reply, Optional.empty(), Timestamp.ZERO);
    }

    /** The same with a clock reading in place of a successful reply's time. */
    public Evaluation reporting(Timestamp now) {
        return reply instanceof BatchReply.Ok ok
                ? new Evaluation(new BatchReply.Ok(ok.responses(), now), effect, at, blockedBy)
                : this;
    }
}
