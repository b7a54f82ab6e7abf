package io.biplane.testbed.client;

import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.ScriptState;
import io.biplane.testbed.workload.Step;

import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;

/**
 * An operation that is due and not over.
 *
 * @param operation what to run
 * @param dueAtNanos when it should have been sent; latency and time-out count from here
 * @param firstSentAtNanos when it was first sent; -1 before
 * @param lastSentAtNanos when it was sent in the session in use; -1 before
 * @param at the statement that is next, or runs
 * @param isCounted whether nobody answered in time and the samples say so; what comes later is for
 *     the history alone
 * @param restarts how often its client has run it again after 40001
 */
public record Pending(
        ClientOperation operation,
        long dueAtNanos,
        long firstSentAtNanos,
        long lastSentAtNanos,
        Step.Statement at,
        boolean isCounted,
        int restarts) {
    static Pending due(ClientOperation operation, long dueAtNanos) {
        return new Pending(operation, dueAtNanos, -1, -1, operation.first(), false, 0);
    }

    /** From its first statement on, again if it was sent before. */
    Pending sentAt(long nanos) {
        long first = wasSent() ? firstSentAtNanos : nanos;
        return new Pending(
                operation, dueAtNanos, first, nanos, operation.first(), isCounted, restarts);
    }

    /** Goes on with another statement. */
    Pending goingOn(Step.Statement next) {
        return new Pending(
                operation,
                dueAtNanos,
                firstSentAtNanos,
                lastSentAtNanos,
                next,
                isCounted,
                restarts);
    }

    /** Whether nothing of it took effect, given whether the session never began its statement. */
    boolean hadNoEffect(boolean neverBegan) {
        return operation.hadNoEffect(at, neverBegan);
    }

    /** What is known of it when it does not go on. */
    Samples.Outcome brokenOff(boolean neverBegan) {
        return !operation.writes() || hadNoEffect(neverBegan)
                ? Samples.Outcome.FAILED
                : Samples.Outcome.UNKNOWN;
    }

    /**
     * Whether it is sent again on the next session, of which its application hears nothing. One
     * that handles errors does so only if the session that is gone never began it, as with a pool.
     */
    boolean isSentAgain(boolean neverBegan) {
        return operation.handler().isPresent()
                ? neverBegan
                        && (at.equals(operation.first())
                                || at.script().orElse(null) instanceof UseDatabase)
                : brokenOff(neverBegan) == Samples.Outcome.FAILED;
    }

    /**
     * What its application does next, if anything.
     *
     * @param error with its SQLSTATE first; empty for none
     */
    Optional<Pending> followUp(String error, long nowNanos) {
        return operation
                .handler()
                .filter(any -> !error.isEmpty())
                .flatMap(handler -> handler.after(error.split(" ", 2)[0]))
                .map(next -> due(next, nowNanos));
    }

    /** Of some, in the order they are due but for a follow-up at their head. */
    static Pending oldest(Deque<Pending> backlog) {
        Iterator<Pending> all = backlog.iterator();
        Pending head = all.next();
        Pending second = all.hasNext() ? all.next() : head;
        return second.dueAtNanos < head.dueAtNanos ? second : head;
    }

    /** Whether its client runs it again when it is told to. */
    boolean isRetried() {
        return !isCounted && operation.unit() == ClientOperation.Unit.RETRIED_TRANSACTION;
    }

    Pending counted() {
        return new Pending(
                operation, dueAtNanos, firstSentAtNanos, lastSentAtNanos, at, true, restarts);
    }

    Pending restarted() {
        return new Pending(
                operation,
                dueAtNanos,
                firstSentAtNanos,
                lastSentAtNanos,
                at,
                isCounted,
                restarts + 1);
    }

    /** Those of its client and those of its script. */
    int retries() {
        return restarts + at.script().map(ScriptState::retries).orElse(0);
    }

    boolean wasSent() {
        return firstSentAtNanos >= 0;
    }
}
