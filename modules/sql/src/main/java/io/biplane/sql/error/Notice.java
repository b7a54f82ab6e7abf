package io.biplane.sql.error;

/** Something a client is told that is no error. */
public record Notice(Severity severity, SqlError what) {
    /** Source: PostgreSQL 15 manual §20.8, {@code client_min_messages}. */
    public enum Severity {
        NOTICE,
        WARNING
    }

    public static final Notice INVERTED_INDEX = new Notice(
            Severity.NOTICE,
            SqlError.of(
                    SqlState.SUCCESSFUL_COMPLETION,
                    "an inverted index is only recorded in the catalog: queries never read it"));

    /** A table's storage parameter was given that means nothing here. */
    public static Notice ignored(String parameter) {
        return new Notice(
                Severity.NOTICE,
                SqlError.of(
                        SqlState.SUCCESSFUL_COMPLETION,
                        "storage parameter \"" + parameter + "\" is ignored"));
    }

    /** A session variable was set that nothing reads. */
    public static Notice withoutEffect(String variable) {
        return new Notice(
                Severity.NOTICE,
                SqlError.of(
                        SqlState.SUCCESSFUL_COMPLETION,
                        "session variable \"" + variable + "\" has no effect in Biplane"));
    }

    /** ANALYZE was accepted. */
    public static Notice needless(String command) {
        return new Notice(
                Severity.NOTICE,
                SqlError.of(
                        SqlState.SUCCESSFUL_COMPLETION,
                        command + " does nothing: the planner uses no statistics"));
    }
}
