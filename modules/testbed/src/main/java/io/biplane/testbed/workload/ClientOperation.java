package io.biplane.testbed.workload;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a client is to run, and what it means to a checker.
 *
 * @param f name of the operation in histories and tables, such as {@code read}: small letters, so
 *     that expectations can name it
 * @param writes whether it may change data, so that an unknown outcome matters
 * @param invoked the history value when it is invoked: {@code Long}, {@code String},
 *     {@code Boolean}, {@code List} or {@code Map} of these
 * @param unit what takes effect together
 * @param first its first statement
 * @param refusals by SQLSTATE, what a refusal says that is an answer like any other: the history
 *     value of a success that changed nothing
 * @param handler hears of its failure; without one its client sends again what a lost connection
 *     has certainly kept from taking effect. Operations of a user's workload always have one
 */
public record ClientOperation(
        String f,
        boolean writes,
        Object invoked,
        Unit unit,
        Step.Statement first,
        SortedMap<String, Object> refusals,
        Optional<ErrorHandler> handler) {
    private static final String COMMIT = "COMMIT";
    private static final SortedMap<String, Object> NONE = Collections.emptySortedMap();

    /** What takes effect together, or not at all. */
    public enum Unit {
        /** Each statement for itself. */
        STATEMENT,
        /** All statements. */
        TRANSACTION,
        /**
         * All statements; and one that has to be run again (40001) the client runs again at once,
         * as long as it has time. Source: cockroach-go's {@code ExecuteTx}.
         */
        RETRIED_TRANSACTION
    }

    /** What an application does about an error. */
    @FunctionalInterface
    public interface ErrorHandler {
        /**
         * The operation that its client runs next, before all that are due; it must draw nothing.
         *
         * @param sqlState of the error. Of a session that has ended it is {@code 08006},
         *     {@code 57P01} by a drain, or {@code 57014} if the client has given it up; nobody may
         *     know then what the operation has done. Of a connection that is refused it is that
         *     refusal's, such as {@code 08001}
         */
        Optional<ClientOperation> after(String sqlState);
    }

    /**
     * One query.
     *
     * @param params values of its placeholders
     * @param observe makes the history value of a success from the rows returned
     */
    public static ClientOperation read(
            String f,
            String sql,
            List<Object> params,
            Object invoked,
            Function<List<List<Object>>, Object> observe) {
        Step.Statement query =
                new Step.Statement(sql, params, rows -> new Step.Result(observe.apply(rows)));
        return new ClientOperation(
                f, false, invoked, Unit.STATEMENT, query, NONE, Optional.empty());
    }

    /** One statement, whose success says no more than its invocation did. */
    public static ClientOperation write(String f, String sql, List<Object> params, Object invoked) {
        return oneByOne(
                f, invoked, new Step.Statement(sql, params, rows -> new Step.Result(invoked)));
    }

    /**
     * Statements that take effect one by one: others may come between them, and of an operation
     * that is interrupted some may have taken effect.
     */
    public static ClientOperation oneByOne(String f, Object invoked, Step.Statement first) {
        return new ClientOperation(f, true, invoked, Unit.STATEMENT, first, NONE, Optional.empty());
    }

    /**
     * Statements between {@code BEGIN} and {@code COMMIT}. When one fails, nothing has taken
     * effect, and the operation has failed: with 40001 because of another's, which is no fault.
     */
    public static ClientOperation transaction(String f, Object invoked, Step.Statement first) {
        return new ClientOperation(
                f,
                true,
                invoked,
                Unit.TRANSACTION,
                new Step.Statement("BEGIN", List.of(), rows -> committed(first)),
                NONE,
                Optional.empty());
    }

    /**
     * The same, for which a refusal is an answer and no error: who inserts a row that is there is
     * told so.
     *
     * @param sqlState such as 23505
     * @param value what the history has of the operation then
     * @throws IllegalArgumentException for the end of a session, or 40003: they are no refusals
     */
    public ClientOperation unless(String sqlState, Object value) {
        if (Stream.of("08", "57P", "25P03", "40003").anyMatch(sqlState::startsWith)) {
            throw new IllegalArgumentException(
                    sqlState + " is no answer, as '" + f + "' may have taken effect; take onError");
        }
        SortedMap<String, Object> more = new TreeMap<>(refusals);
        more.put(sqlState, value);
        return new ClientOperation(f, writes, invoked, unit, first, more, handler);
    }

    /**
     * The same, behind which its client goes on as the application would when it has not succeeded:
     * it tries once more, looks what has become of it, or rolls back. That is an operation of its
     * own in the history, with a timeout of its own.
     */
    public ClientOperation onError(ErrorHandler next) {
        return new ClientOperation(f, writes, invoked, unit, first, refusals, Optional.of(next));
    }

    private static Step committed(Step step) {
        if (step instanceof Step.Think think) {
            return new Step.Think(think.time(), (Step.Statement) committed(think.next()));
        }
        return step instanceof Step.Statement statement
                ? new Step.Statement(
                        statement.sql(),
                        statement.params(),
                        rows -> committed(statement.then().apply(rows)))
                : new Step.Statement(COMMIT, List.of(), rows -> step);
    }

    /**
     * The same transaction, which its client runs again when it is told to (40001).
     *
     * @throws IllegalStateException if it is no transaction: a part might take effect twice
     */
    public ClientOperation retried() {
        if (!isTransaction()) {
            throw new IllegalStateException("'" + f + "' is no transaction and cannot be retried;"
                    + " make it with ClientOperation.transaction");
        }
        return new ClientOperation(
                f, writes, invoked, Unit.RETRIED_TRANSACTION, first, refusals, handler);
    }

    /**
     * The same with time between its statements.
     *
     * @param times how long the client thinks after the first statement, the second, and so on
     */
    public ClientOperation thinking(List<Duration> times) {
        return new ClientOperation(
                f, writes, invoked, unit, thinking(first, times), refusals, handler);
    }

    private static Step.Statement thinking(Step.Statement statement, List<Duration> times) {
        return times.isEmpty()
                ? statement
                : new Step.Statement(
                        statement.sql(),
                        statement.params(),
                        rows -> thinking(statement.then().apply(rows), times));
    }

    private static Step thinking(Step step, List<Duration> times) {
        return step instanceof Step.Statement next
                ? new Step.Think(times.get(0), thinking(next, times.subList(1, times.size())))
                : step;
    }

    /** Whether its statements take effect together, or none does. */
    public boolean isTransaction() {
        return unit != Unit.STATEMENT;
    }

    /**
     * Whether nothing of it took effect when its session ended.
     *
     * @param last the statement that was sent last
     * @param neverBegan whether the session certainly never began that one
     */
    public boolean hadNoEffect(Step.Statement last, boolean neverBegan) {
        if (last.script().isPresent()) {
            return last.script().get().hadNoEffect(neverBegan);
        }
        return isTransaction()
                ? neverBegan || !last.sql().equals(COMMIT)
                : neverBegan && last.equals(first);
    }
}
