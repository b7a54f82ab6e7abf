package io.biplane.sqlserver.pgwire;

import io.biplane.sql.ast.Statement;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.parse.CopyStatement;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.session.PreparedStatements;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.StatementResult;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A statement with values for its parameters. It runs when it is first executed; its rows are kept
 * and handed out as often and as many as asked for. Source: PostgreSQL 15 manual §55.2.3.
 */
final class Portal {
    /** Of a COPY, whose rows travel by themselves. */
    static final StatementResult COPIED =
            new StatementResult(List.of(), List.of(), "COPY", Optional.empty(), new WorkCounters());

    private final Optional<PreparedStatements.Prepared> statement;
    private final Optional<CopyStatement> copy;
    private final List<Object> values;
    private final RowEncoder encoder;
    /** Absent until it has run. */
    private Optional<StatementResult> result = Optional.empty();

    private int sent;

    Portal(PreparedStatements.Prepared statement, List<Object> values, RowEncoder encoder) {
        this.statement = Optional.of(statement);
        this.copy = Optional.empty();
        this.values = Collections.unmodifiableList(new ArrayList<>(values));
        this.encoder = encoder;
    }

    /**
     * Of what the session has no statement for.
     *
     * @param copy absent for the empty query
     */
    Portal(Optional<CopyStatement> copy) {
        this.statement = Optional.empty();
        this.copy = copy;
        this.values = List.of();
        this.encoder = RowEncoder.text(List.of());
    }

    boolean isEmptyQuery() {
        return statement.isEmpty() && copy.isEmpty();
    }

    Optional<CopyStatement> copy() {
        return copy;
    }

    /** What runs, unless it is a COPY. */
    PreparedStatements.Prepared statement() {
        return statement.orElseThrow();
    }

    List<Object> values() {
        return values;
    }

    RowEncoder encoder() {
        return encoder;
    }

    boolean hasRun() {
        return result.isPresent();
    }

    void onResult(StatementResult newResult) {
        result = Optional.of(newResult);
        sent = 0;
    }

    /** Whether it gives rows, and so may be executed again. */
    boolean hasRows() {
        return !encoder.columns().isEmpty();
    }

    /** Whether it has run and still has rows. */
    boolean isSuspended() {
        return hasRun() && (!isAtEnd() || isPartial());
    }

    /** Whether the session has more rows than those that are kept here. */
    boolean isPartial() {
        return result.orElseThrow().isPartial();
    }

    /** Whether what it has run is a SELECT that changes nothing and has no subquery. */
    boolean isPausable() {
        ParsedStatement parsed = statement().parsed();
        return result.orElseThrow().commandTag().startsWith("SELECT ")
                && !(parsed.statement() instanceof Statement.WithChanges)
                && !parsed.hasSubquery();
    }

    /** Whether all rows have been handed out. */
    boolean isAtEnd() {
        return sent == result.orElseThrow().rows().size();
    }

    /** The next rows, at most {@code countMax}; 0 for all. */
    List<Row> take(int countMax) {
        List<Row> rows = result.orElseThrow().rows();
        int from = sent;
        int left = rows.size() - from;
        sent += countMax <= 0 ? left : Math.min(left, countMax);
        return rows.subList(from, sent);
    }

    /**
     * The tag after so many rows of this execution. Only a query's counts them; a change was made
     * as a whole.
     */
    String tag(int count) {
        String tag = result.orElseThrow().commandTag();
        return tag.startsWith("SELECT ") ? "SELECT " + count : tag;
    }
}
