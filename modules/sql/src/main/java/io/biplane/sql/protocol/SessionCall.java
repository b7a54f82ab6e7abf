package io.biplane.sql.protocol;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.parse.SqlScript;
import io.biplane.sql.session.PreparedStatements;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a wire protocol asks of a session: statements in parts, and several as one transaction. A
 * call that fails aborts the open transaction, as any error does. Source: PostgreSQL 15 manual
 * §55.2.
 */
public sealed interface SessionCall {
    /** What it runs; empty if it runs no statement. */
    default Optional<String> running() {
        return Optional.empty();
    }

    /** The name of the statement that it prepares or finds. */
    default Optional<String> preparedName() {
        return Optional.empty();
    }

    /** Sets what a client begins with, as SET does. */
    record Configure(SortedMap<String, String> variables) implements SessionCall {
        public Configure {
            variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
        }
    }

    /** Parses all and runs none: nothing of a script begins that has a wrong statement. */
    record Check(List<SqlScript.Piece> statements) implements SessionCall {
        public Check {
            statements = List.copyOf(statements);
        }
    }

    /** Runs one statement of a script, which takes no parameters. */
    record Run(SqlScript.Piece statement) implements SessionCall {
        @Override
        public Optional<String> running() {
            return Optional.of(statement.text());
        }
    }

    /**
     * Parses and plans under a name.
     *
     * @param declared types of the first placeholders, UNKNOWN for those to be inferred
     */
    record Prepare(String name, String sql, List<SqlType> declared) implements SessionCall {
        public Prepare {
            declared = List.copyOf(declared);
        }

        @Override
        public Optional<String> preparedName() {
            return Optional.of(name);
        }
    }

    /** Takes a name for a text that the protocol carries out itself; fails with 42P05. */
    record Reserve(String name, String sql) implements SessionCall {}

    /** Finds what was prepared; fails with 26000. */
    record Find(String name) implements SessionCall {
        @Override
        public Optional<String> preparedName() {
            return Optional.of(name);
        }
    }

    /** Returns the columns of a cursor that DECLARE has opened, and no rows; fails with 34000. */
    record DescribeCursor(String name) implements SessionCall {}

    /** Runs what {@link Find} found. */
    record RunPrepared(PreparedStatements.Prepared statement, List<Object> parameters)
            implements SessionCall {
        public RunPrepared {
            parameters = Collections.unmodifiableList(new ArrayList<>(parameters));
        }

        @Override
        public Optional<String> running() {
            return Optional.of(statement.sql());
        }
    }

    /** Waits for the rows that follow a partial result of {@code sql}. */
    record More(String sql) implements SessionCall {
        @Override
        public Optional<String> running() {
            return Optional.of(sql);
        }
    }

    /** Forgets what was prepared, if there is such a thing. */
    record Forget(String name) implements SessionCall {}

    /** The client went wrong before there was anything to run. */
    record Fail(SqlError error) implements SessionCall {}

    /** Statements between the two are one transaction, unless they say otherwise. */
    enum Batch implements SessionCall {
        BEGIN,
        /** In place of BEGIN: each is a transaction of its own, but a drain waits for all. */
        BEGIN_APART,
        /** After a conflict; see {@link io.biplane.sql.session.SqlSession#restartBatch}. */
        RESTART,
        /** Commits what is open; fails as COMMIT does. */
        END
    }
}
