package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;

import java.util.List;

/**
 * SQL statements, as {@code root}, each call in a session of its own, on the first of the nodes
 * that run and reach most others. Time passes until the answer is there. What would end with its
 * session, such as {@code BEGIN} or {@code SET}, is refused as a {@link TestMistake}: use
 * {@link #session} for that.
 *
 * <p>Parameters are the values of {@code $1}, {@code $2} and so on: null, numbers, booleans,
 * strings, byte arrays, UUIDs, and the dates and times of {@code java.time}.
 */
public interface Sql {
    /**
     * The rows of a query. Values are {@code Long}, {@code String}, {@code Boolean} and what else
     * the columns' types are; null for NULL. Dates and times are {@code LocalDate},
     * {@code LocalTime}, {@code LocalDateTime} and, in UTC, {@code OffsetDateTime}; an array is a
     * {@code List}. CHAR and JSONB are their texts; BYTES and INTERVAL are Biplane's {@code Bytes}
     * and {@code Interval}.
     *
     * @throws AssertionError with SQLSTATE and message when it fails, or nobody answers for 30
     *     virtual seconds
     */
    List<List<Object>> query(String sql, Object... parameters);

    /**
     * Runs a statement that returns no rows; the result is its command tag: {@code INSERT 0 1}.
     *
     * @throws AssertionError as {@link #query}
     */
    String execute(String sql, Object... parameters);

    /**
     * Runs statements as one transaction, and commits it.
     *
     * @throws AssertionError as {@link #query}, for the first that fails; none has taken effect
     *     then, unless the error says that nobody knows
     * @throws TestMistake for a {@code BEGIN}, {@code COMMIT} or {@code ROLLBACK} among them
     */
    void transaction(String... statements);

    /**
     * The SQLSTATE with which a statement is refused: {@code 23505}; or its session, by a node that
     * drains or a service that is stopped: {@code 08000}. Compare it.
     *
     * @throws AssertionError when it succeeds, or nobody knows whether it has (08006, 40003)
     */
    String refusal(String sql, Object... parameters);

    /** Opens a session that lasts over several calls. The test must close it. */
    Session session();

    /**
     * A session, with its transaction and its variables. It stays on the node of its first
     * statement. After that node's process has ended, each statement fails with 08006.
     */
    interface Session extends AutoCloseable {
        /** As {@link Sql#query}. */
        List<List<Object>> query(String sql, Object... parameters);

        /** As {@link Sql#execute}, and also for {@code BEGIN}, {@code COMMIT} and {@code SET}. */
        String execute(String sql, Object... parameters);

        /** As {@link Sql#refusal}. */
        String refusal(String sql, Object... parameters);

        /** Ends the session, and rolls back its open transaction. */
        @Override
        void close();
    }
}
