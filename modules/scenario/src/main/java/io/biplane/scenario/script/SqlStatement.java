package io.biplane.scenario.script;

import java.util.regex.Pattern;

/**
 * One statement of a SQL file, without its semicolon.
 *
 * @param offset of its first character in the file
 */
public record SqlStatement(SqlFile file, int offset, String text, Kind kind) {
    public SqlStatement(SqlFile file, int offset, String text) {
        this(file, offset, text, Kind.of(text));
    }

    /** What a statement does to its transaction, judged by its keywords. */
    public enum Kind {
        BEGIN("(BEGIN|START\\s+TRANSACTION)\\b"),
        COMMIT("(COMMIT|END)\\b"),
        /** Commits in CockroachDB's retry protocol, and leaves the transaction open. */
        RELEASE("RELEASE\\s+(SAVEPOINT\\s+)?cockroach_restart\\b"),
        ROLLBACK("(ROLLBACK|ABORT)\\b(?!.*\\bTO\\b)"),
        /** Changes no data. */
        READ("(SELECT|SHOW|VALUES|TABLE|WITH|EXPLAIN|SET(?!\\s+CLUSTER)|RESET|SAVEPOINT|RELEASE"
                + "|ROLLBACK)\\b(?!.*\\b(INSERT|UPSERT|DELETE|(?<!FOR\\s|KEY\\s)UPDATE)\\b)"),
        /** May change data. */
        WRITE("");

        private final Pattern start;

        Kind(String start) {
            this.start = Pattern.compile("(?is)" + start);
        }

        public static Kind of(String sql) {
            for (Kind kind : values()) {
                if (kind.start.matcher(sql).lookingAt()) {
                    return kind;
                }
            }
            return WRITE;
        }

        /** Whether a transaction is open after such a statement has succeeded. */
        public boolean leavesOpen(boolean wasOpen) {
            return this == BEGIN || (wasOpen && this != COMMIT && this != ROLLBACK);
        }
    }

    @Override
    public String toString() {
        return place();
    }

    /** Such as {@code pay.sql:4}. */
    public String place() {
        return file.place(offset);
    }
}
