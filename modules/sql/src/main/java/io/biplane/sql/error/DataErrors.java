package io.biplane.sql.error;

/** Errors that values cause, with PostgreSQL's words. All are ready to be thrown. */
public final class DataErrors {
    /**
     * Longest value that an expression makes. Our choice: far above any use, far below the heap.
     */
    private static final int LENGTH_MAX = 16 * 1024 * 1024;

    private DataErrors() {}

    /** 22P02: {@code text} writes no value of {@code type}. */
    public static SqlException invalidText(String type, String text) {
        return new SqlException(
                SqlState.INVALID_TEXT_REPRESENTATION,
                "invalid input syntax for type " + type + ": \"" + text + "\"");
    }

    /** 22P03: bytes that are no value of {@code type}. */
    public static SqlException invalidBinary(String type) {
        return new SqlException(
                SqlState.INVALID_BINARY_REPRESENTATION,
                "incorrect binary data format for type " + type);
    }

    /** 22003: a result that its type cannot hold. */
    public static SqlException outOfRange(String what) {
        return new SqlException(SqlState.NUMERIC_OUT_OF_RANGE, what + " out of range");
    }

    /** 22008: a date or time that is none, or too far away. */
    public static SqlException fieldOutOfRange(String text) {
        return new SqlException(
                SqlState.DATETIME_OVERFLOW, "date/time field value out of range: \"" + text + "\"");
    }

    /**
     * To be called before a value of so many characters, bytes or elements is made.
     *
     * @throws SqlException 53200 above 16 Mi
     */
    public static void checkLength(long length) {
        if (length > LENGTH_MAX) {
            throw new SqlException(SqlState.OUT_OF_MEMORY, "requested text is too long");
        }
    }

    public static SqlException divisionByZero() {
        return new SqlException(SqlState.DIVISION_BY_ZERO, "division by zero");
    }
}
