package io.biplane.sql.error;

import io.biplane.base.async.Problem;
import io.biplane.base.invariant.Invariant;

/**
 * An error as a client sees it.
 *
 * @param state its class
 * @param message primary text, one line, no full stop
 * @param position 1-based character in the statement's text, 0 when none applies
 * @param hint what the user could do, empty when nothing is known
 * @param detail facts about this occurrence, empty when there are none
 * @param subject what of the schema it is about; known on the statement's gateway only
 */
public record SqlError(
        SqlState state, String message, int position, String hint, String detail, Subject subject)
        implements Problem {
    /**
     * An object of the schema that was violated; empty texts for what it is not about. Source:
     * PostgreSQL 15 manual §55.8, which has them for class 23.
     */
    public record Subject(String schema, String table, String column, String constraint) {
        public static final Subject NONE = new Subject("", "", "", "");
    }

    /**
     * A statement was prepared, and its rows would now have other columns than its client expects.
     */
    public static final SqlError RESULT_TYPE_CHANGED = of(
                    SqlState.FEATURE_NOT_SUPPORTED, "cached plan must not change result type")
            .hint("Prepare the statement again.");

    public SqlError {
        Invariant.check(position >= 0, "negative position " + position);
    }

    public static SqlError of(SqlState state, String message) {
        return new SqlError(state, message, 0, "", "", Subject.NONE);
    }

    /** A problem as a client sees it. One that no layer has translated is an internal error. */
    public static SqlError from(Problem problem) {
        return problem instanceof SqlError error
                ? error
                : of(SqlState.INTERNAL_ERROR, problem.message());
    }

    /**
     * For something well-formed that is not supported.
     *
     * @param remedy what to do instead
     */
    public static SqlError unsupported(String what, String remedy, int position) {
        return new SqlError(
                SqlState.FEATURE_NOT_SUPPORTED,
                what + " is not supported",
                position,
                remedy,
                "",
                Subject.NONE);
    }

    public SqlError at(int newPosition) {
        return new SqlError(state, message, newPosition, hint, detail, subject);
    }

    /** The same in a longer text, which has so many characters before it. */
    public SqlError behind(int offset) {
        return position == 0 || offset == 0 ? this : at(position + offset);
    }

    public SqlError hint(String newHint) {
        return new SqlError(state, message, position, newHint, detail, subject);
    }

    public SqlError detail(String newDetail) {
        return new SqlError(state, message, position, hint, newDetail, subject);
    }

    public SqlError subject(Subject newSubject) {
        return new SqlError(state, message, position, hint, detail, newSubject);
    }

    /** The five-character code. */
    public String code() {
        return state.code();
    }

    /** Whether running the same transaction again can succeed. */
    public boolean isRetryable() {
        return state == SqlState.SERIALIZATION_FAILURE;
    }

    /** This error, ready to be thrown within the module. */
    public SqlException toException() {
        return new SqlException(this);
    }

    @Override
    public String toString() {
        return "ERROR " + code() + ": " + message + (position > 0 ? " (at " + position + ")" : "");
    }

    /** 40001 as CockroachDB words it, so that clients' retry loops recognise it. */
    public static SqlError restart(String reason) {
        return of(
                SqlState.SERIALIZATION_FAILURE,
                "restart transaction: TransactionRetryWithProtoRefreshError: " + reason);
    }
}
