package io.biplane.sql.pgcatalog;

import io.biplane.sql.catalog.SearchPath;

import java.util.List;

/** What the system tables and functions show of the session that asks, and may set in it. */
public interface SessionFacts {
    /**
     * One session variable.
     *
     * @param initial what RESET gives it
     * @param type {@code bool}, {@code integer}, {@code enum} or {@code string}
     */
    record Variable(String name, String value, String initial, boolean isReadOnly, String type) {}

    /** A prepared statement; {@code types} are ids of its parameters' types. */
    record Prepared(String name, String sql, List<Long> types) {}

    /** Those with a name, ordered by it. */
    List<Prepared> preparedStatements();

    /** An open cursor; {@code createdMicros} counts from 1970-01-01 UTC. */
    record Cursor(String name, String sql, boolean isHeld, long createdMicros) {}

    /** In the order they were declared. */
    List<Cursor> openCursors();

    /** Microseconds since 1970-01-01 UTC. */
    long nowMicros();

    /** When the running statement began, in microseconds since 1970-01-01 UTC. */
    long statementStartMicros();

    /** What {@code version()} says. */
    String version();

    /** The release of CockroachDB whose SQL is spoken, as it writes it. */
    String release();

    /** Where it looks for unqualified names. */
    SearchPath path();

    /** Whose session it is. */
    String user();

    /** Ordered by name. */
    List<Variable> variables();

    /** The value of a variable; fails with 42704. */
    String variable(String name);

    /** Sets a variable as SET and SET LOCAL do. */
    void setVariable(String name, String value, boolean isLocal);

    /** All users and roles of the virtual cluster, ordered by name. */
    List<SqlRole> roles();

    /** A number that no other session of the virtual cluster has at the time. */
    long backendId();
}
