package io.biplane.kvserver.replica;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.Lease;
import io.biplane.kv.route.FollowerReads;
import io.biplane.kvserver.evaluate.Evaluation;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.function.Function;

/**
 * How a replica serves {@linkplain Timestamp#isSynthetic timestamps ahead of the clocks}. Global
 * ranges make them, and a transaction that writes there carries them to its other ranges.
 *
 * <p>No clock follows such a time, so a new lease does not start above it by itself. A range
 * therefore serves one only once its log {@linkplain Closer#isMarked says so}, and only within a
 * horizon. A holder that takes over such a range assumes reads and writes up to that horizon.
 */
@NullMarked
final class FutureTimes {
    private final ReplicaContext context;
    private final Closer closer;

    /** No synthetic version or intent lies above this; zero if there is none. For the holder. */
    private Timestamp writtenUpTo = Timestamp.ZERO;

    /** The sequence of the last lease that this process has held; negative for none. */
    private long heldSequence = -1;

    FutureTimes(ReplicaContext context, Closer closer) {
        this.context = context;
        this.closer = closer;
    }

    private Timestamp peek() {
        return context.node().views().clock().peek();
    }

    private long maxOffsetNanos() {
        return context.node().settings().config().maxOffsetNanos();
    }

    /** The latest time that a global range can have made, by a clock that is ahead of this one. */
    private Timestamp horizon() {
        return Timestamp.of(closer.leadTarget().wallNanos() + maxOffsetNanos() + 1)
                .synthetic();
    }

    /**
     * A lease of this node begins.
     *
     * @param isHandedOver whether its start is above all that the previous holder has served
     * @return a time at or above everything that was served under earlier leases
     */
    Timestamp leaseStarted(Lease lease, boolean isHandedOver) {
        boolean isInformed = isInformed(lease, isHandedOver);
        heldSequence = lease.sequence();
        Timestamp served =
                isInformed || !closer.isMarked() ? lease.start() : lease.start().max(horizon());
        onWrite(served);
        return served;
    }

    /** Whether this process knows what was served under the lease before one that begins. */
    boolean isInformed(Lease lease, boolean isHandedOver) {
        return isHandedOver || lease.sequence() == heldSequence + 1;
    }

    void onWrite(Timestamp at) {
        if (at.isSynthetic()) {
            writtenUpTo = writtenUpTo.max(at);
        }
    }

    /** The latest time that the holder has written or closed. */
    Timestamp summary() {
        return writtenUpTo.max(closer.closedHere());
    }

    /**
     * Whether the holder may read or write at a time. If the log lacks the mark, it is proposed.
     */
    boolean admits(Timestamp at, Requests.Host host) {
        if (!at.isSynthetic() || !at.isAfter(peek())) {
            return true;
        }
        closer.mark(host);
        return closer.isMarked() && at.wallNanos() <= horizon().wallNanos();
    }

    /** The end of a read's uncertainty, if this replica has closed it in the future. */
    Optional<Timestamp> closedLimit(BatchRequest batch) {
        if (!closer.isMarked()
                || !FollowerReads.isEligibleIfGlobal(
                        batch, context.node().views().settings())) {
            return Optional.empty();
        }
        Timestamp now = peek();
        Timestamp limit = batch.readAt().isZero()
                ? now.plusNanos(maxOffsetNanos())
                : batch.readAt().max(batch.uncertainTo());
        return limit.max(now).isAfter(closer.closed()) ? Optional.empty() : Optional.of(limit);
    }

    /** A synthetic version stays uncertain whatever the holder's clock has shown. */
    BatchRequest narrowed(BatchRequest batch, Lease lease) {
        BatchRequest narrowed = batch.narrowedUnder(lease);
        return writtenUpTo.isAfter(narrowed.uncertainTo())
                ? batch.readingAt(batch.readAt(), batch.uncertainTo().min(writtenUpTo))
                : narrowed;
    }

    /**
     * Evaluates a batch. A read that leaves its time to this replica has no uncertainty, unless
     * versions may lie ahead of the clock. It then moves up to those within the max offset, and to
     * those of the rows that it locks.
     */
    Evaluation evaluate(
            BatchRequest batch,
            boolean isUnderLease,
            Timestamp now,
            Function<BatchRequest, Evaluation> evaluator) {
        Timestamp newest = isUnderLease ? writtenUpTo : closer.closed();
        if (!batch.readAt().isZero()
                || !newest.isAfter(now)
                || !batch.requests().stream().allMatch(KvRequest::returnsRows)) {
            return evaluator.apply(batch);
        }
        Timestamp limit = now.plusNanos(maxOffsetNanos()).min(newest);
        Timestamp at = now;
        while (true) {
            Evaluation evaluation = evaluator.apply(batch.readingAt(at, limit.max(at)));
            if (evaluation.reply() instanceof BatchReply.Uncertain uncertain) {
                at = uncertain.at();
            } else if (evaluation.reply() instanceof BatchReply.WriteTooOld newer) {
                at = newer.at();
            } else {
                return evaluation;
            }
        }
    }
}
