package io.biplane.sql.session;

import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.pgcatalog.SessionFacts;

import org.jspecify.annotations.NullMarked;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The cursors of one session. DECLARE runs the query, and the cursor holds its rows in the
 * session's memory, so later writes do not change them. Source: PostgreSQL 15 manual, DECLARE and
 * FETCH.
 */
@NullMarked
final class Cursors {
    private final Map<String, Cursor> byName = new LinkedHashMap<>();

    /** How many cursors the session has declared. */
    private long declaredCount;

    /** The same when the last transaction ended. */
    private long committedCount;

    private static final class Cursor {
        private final long number;
        private final SessionFacts.Cursor facts;
        private final StatementResult result;
        private final HeldRows memory;

        /**
         * The current row, from 1; 0 before the first row, and one more than their count after the
         * last.
         */
        private int position;

        Cursor(long number, SessionFacts.Cursor facts, StatementResult result, HeldRows memory) {
            this.number = number;
            this.facts = facts;
            this.result = result;
            this.memory = memory;
        }

        List<Row> advance(Statement.Fetch fetch) {
            List<Row> rows = result.rows();
            long distance = fetch.direction() == Statement.Direction.ABSOLUTE && fetch.count() > 0
                    ? fetch.count() - position
                    : fetch.count();
            // At distance 0, FETCH reads the current row again, and MOVE reports whether there is
            // one.
            boolean isOnRow = position > 0 && position <= rows.size();
            boolean rereads = fetch.direction() == Statement.Direction.ABSOLUTE
                    ? position > 0
                    : isOnRow && !fetch.isMove();
            if (distance < 0 || (distance == 0 && rereads)) {
                throw SqlError.of(
                                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                                "cursor can only scan forward")
                        .hint("Close the cursor and declare it again.")
                        .toException();
            }
            int before = position;
            position += (int) Math.min(distance, rows.size() + 1L - position);
            int first = fetch.direction() == Statement.Direction.FORWARD && distance > 0
                    ? before
                    : Math.max(position - 1, 0);
            return rows.subList(Math.min(first, rows.size()), Math.min(position, rows.size()));
        }
    }

    /** The query of a DECLARE, as a statement with the same placeholders. */
    static PreparedStatements.Prepared query(
            Statement.Declare declare, PreparedStatements.Prepared whole) {
        ParsedStatement parsed = whole.parsed();
        return new PreparedStatements.Prepared(
                whole.sql(),
                new ParsedStatement(
                        declare.query(),
                        parsed.tokenCount(),
                        parsed.placeholderCount(),
                        parsed.fingerprint(),
                        parsed.shown()),
                whole.declared(),
                whole.description());
    }

    /**
     * Fails with 42P03 if the name is taken, and with 25P01 if the cursor would end with its
     * statement.
     */
    void checkDeclare(Statement.Declare declare, boolean isInTransaction) {
        if (!isInTransaction && !declare.isHeld()) {
            throw SqlError.of(
                            SqlState.NO_ACTIVE_TRANSACTION,
                            "DECLARE CURSOR can only be used in transaction blocks")
                    .hint("Send BEGIN first, or declare the cursor WITH HOLD.")
                    .toException();
        }
        if (byName.containsKey(declare.cursor().text())) {
            throw new SqlException(
                    SqlState.DUPLICATE_CURSOR,
                    "cursor \"" + declare.cursor().text() + "\" already exists",
                    declare.cursor().position());
        }
    }

    /** Opens a cursor on {@code result}; fails with 53200 if {@code memory} cannot hold it. */
    StatementResult open(SessionFacts.Cursor facts, StatementResult result, HeldRows memory) {
        memory.addAll(result.rows().stream()
                .map(row -> IntStream.range(0, row.size()).mapToObj(row::value).toArray())
                .toList());
        byName.put(facts.name(), new Cursor(++declaredCount, facts, result, memory));
        return StatementResult.done("DECLARE CURSOR", result.work());
    }

    /** The columns that {@code fetch} returns. */
    List<ResultColumn> columns(Statement.Fetch fetch) {
        return fetch.isMove() ? List.of() : find(fetch.cursor()).result.columns();
    }

    /** For the wire protocol, which takes a cursor for a portal. */
    StatementResult describe(String name, WorkCounters work) {
        Cursor cursor = byName.get(name);
        if (cursor == null) {
            throw new SqlException(
                    SqlState.INVALID_CURSOR_NAME, "portal \"" + name + "\" does not exist");
        }
        return StatementResult.rows(cursor.result.columns(), List.of(), "", work);
    }

    StatementResult fetch(Statement.Fetch fetch, WorkCounters work) {
        List<Row> rows = find(fetch.cursor()).advance(fetch);
        return fetch.isMove()
                ? StatementResult.done("MOVE " + rows.size(), work)
                : new StatementResult(
                        columns(fetch),
                        List.copyOf(rows),
                        "FETCH " + rows.size(),
                        Optional.empty(),
                        work);
    }

    void close(Query.Name name) {
        find(name).memory.release();
        byName.remove(name.text());
    }

    void closeAll() {
        closeIf(cursor -> true);
    }

    /** Closes all but the cursors WITH HOLD of committed transactions. */
    void transactionEnded(boolean isCommitted) {
        if (!byName.isEmpty()) {
            closeIf(cursor ->
                    cursor.number > committedCount && !(isCommitted && cursor.facts.isHeld()));
        }
        committedCount = declaredCount;
    }

    /** Returns the action of ROLLBACK TO, which closes the cursors declared from now on. */
    Runnable savepoint() {
        long count = declaredCount;
        return () -> closeIf(cursor -> cursor.number > count);
    }

    List<SessionFacts.Cursor> described() {
        return byName.values().stream().map(cursor -> cursor.facts).toList();
    }

    private void closeIf(Predicate<Cursor> isClosed) {
        byName.values().stream().filter(isClosed).forEach(cursor -> cursor.memory.release());
        byName.values().removeIf(isClosed);
    }

    private Cursor find(Query.Name name) {
        Cursor cursor = byName.get(name.text());
        if (cursor == null) {
            throw new SqlException(
                    SqlState.INVALID_CURSOR_NAME,
                    "cursor \"" + name.text() + "\" does not exist",
                    name.position());
        }
        return cursor;
    }
}
