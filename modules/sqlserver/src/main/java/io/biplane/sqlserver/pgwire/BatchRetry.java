package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.session.SessionState;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Runs a transaction again after a conflict, if it began in the client's current batch and none of
 * its results has been sent. Meanwhile the results are held back. Source: CockroachDB
 * "Transactions", batched statements.
 */
@NullMarked
final class BatchRetry {
    /** What a row takes at least. */
    private static final int ROW_BYTES_MIN = 11;

    /**
     * A statement that has succeeded.
     *
     * @param from where its answer begins in the held bytes; {@code to} is where that ends
     * @param parsedCount how many names the batch had prepared before it
     */
    private record Step(
            SessionCall call, Consumer<StatementResult> write, int from, int to, int parsedCount) {}

    private final ClientSession session;
    private final ServerStream output;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> parsed = new ArrayList<>();

    /** Where the answer to the latest call begins. */
    private int from;

    BatchRetry(ClientSession session, ServerStream output) {
        this.session = session;
        this.output = output;
    }

    /** Runs a statement of a batch, or the batch's end, and first those before it if need be. */
    Promise<StatementResult> run(SessionCall call) {
        if (session.state() == SessionState.IDLE && call.running().isPresent()) {
            steps.clear();
            parsed.clear();
            output.hold(session.resultsBufferBytes());
        }
        return attempt(call).flatMap(result -> retry(call, result));
    }

    /**
     * Writes the result of the statement that {@link #run} has just run, unless it is sent as it
     * comes.
     *
     * @return whether it is written
     */
    boolean hold(SessionCall call, StatementResult result, Consumer<StatementResult> write) {
        if (session.state() == SessionState.IDLE
                || result.isPartial()
                || result.rows().size() > session.resultsBufferBytes() / ROW_BYTES_MIN) {
            output.release();
        }
        if (!output.isHolding()) {
            return false;
        }
        write.accept(result);
        steps.add(new Step(call, write, from, output.heldCount(), parsed.size()));
        return true;
    }

    /** The client has prepared a statement under a name. */
    void onParsed(String name) {
        if (output.isHolding()) {
            parsed.add(name);
        }
    }

    private Promise<StatementResult> attempt(SessionCall call) {
        from = output.heldCount();
        return session.call(call).map(reply -> reply.result());
    }

    private boolean mayRetry(StatementResult result) {
        return output.isHolding()
                && result.error().filter(SqlError::isRetryable).isPresent();
    }

    private Promise<StatementResult> retry(SessionCall call, StatementResult first) {
        if (!mayRetry(first)) {
            return Promise.ready(first);
        }
        Replay replay = new Replay(call);
        return Async.<StatementResult, StatementResult>loop(
                        first,
                        last -> !mayRetry(last)
                                ? Promise.ready(Async.end(last))
                                : session.call(SessionCall.Batch.RESTART)
                                        .flatMap(reply -> output.isHolding()
                                                        && reply.result()
                                                                .commandTag()
                                                                .equals(SqlSession.RESTARTED)
                                                ? replay.run().map(Async::again)
                                                : Promise.ready(Async.end(
                                                        reply.result().isSuccess()
                                                                ? last
                                                                : reply.result()))))
                .flatMap(replay::end);
    }

    /** The statements so far, and the protocol's own answers between them, which stay. */
    private final class Replay {
        private final SessionCall last;
        private final List<Step> earlier = List.copyOf(steps);
        private final List<byte[]> gaps = new ArrayList<>();
        private final TreeMap<String, Portal> portals = new TreeMap<>(session.portals());

        Replay(SessionCall last) {
            this.last = last;
            byte[] held = output.withdraw();
            output.raw(held);
            int at = 0;
            for (Step step : earlier) {
                gaps.add(Arrays.copyOfRange(held, at, step.from()));
                at = step.to();
            }
            gaps.add(Arrays.copyOfRange(held, at, from));
        }

        /** The result of the last statement, or of the first that fails. */
        Promise<StatementResult> run() {
            output.withdraw();
            steps.clear();
            session.reportAgain();
            return Async.<Integer, StatementResult>loop(0, index -> {
                output.raw(gaps.get(index));
                if (index == earlier.size()) {
                    session.portals().putAll(portals);
                    return attempt(last).map(Async::end);
                }
                Step step = earlier.get(index);
                return attempt(step.call()).map(result -> {
                    if (!result.isSuccess()) {
                        return Async.end(result);
                    }
                    step.write().accept(result);
                    steps.add(new Step(
                            step.call(),
                            step.write(),
                            from,
                            output.heldCount(),
                            step.parsedCount()));
                    return Async.again(index + 1);
                });
            });
        }

        /** If an earlier statement has failed, the client takes what followed it as skipped. */
        Promise<StatementResult> end(StatementResult result) {
            if (steps.size() == earlier.size()) {
                return Promise.ready(result);
            }
            List<String> skipped = List.copyOf(
                    parsed.subList(earlier.get(steps.size()).parsedCount(), parsed.size()));
            return Async.each(skipped, name -> session.call(new SessionCall.Forget(name)))
                    .andThen(() -> last == SessionCall.Batch.END
                            ? session.call(last).unit()
                            : Promise.done())
                    .map(_ -> result);
        }
    }
}
