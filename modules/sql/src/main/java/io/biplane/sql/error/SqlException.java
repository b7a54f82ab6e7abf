package io.biplane.sql.error;

import io.biplane.base.async.ProblemException;

/** Carries a {@link SqlError} up the stack or through a promise. */
public final class SqlException extends ProblemException {
    private static final long serialVersionUID = 1L;

    private final transient SqlError error;

    public SqlException(SqlError error) {
        super(error.toString());
        this.error = error;
    }

    public SqlException(SqlState state, String message) {
        this(SqlError.of(state, message));
    }

    public SqlException(SqlState state, String message, int position) {
        this(SqlError.of(state, message).at(position));
    }

    @Override
    public SqlError error() {
        return error;
    }
}
