package io.biplane.sql.parse;

import io.biplane.sql.error.SqlError;

import org.antlr.v4.runtime.Token;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Statements that are well-formed SQL of the modelled systems but not done here. They are
 * recognised by their first words and answered with 0A000, so that users learn that it is us, not
 * their spelling.
 */
final class UnsupportedStatements {
    /**
     * Statements with one remedy.
     *
     * @param heads first words; none begins a supported statement, except with one of
     *     {@link #RANGE_ACTIONS}
     */
    record Group(String remedy, List<String> heads) {
        Group(String remedy, String... heads) {
            this(remedy, List.of(heads));
        }
    }

    static final List<Group> GROUPS = List.of(
            new Group("A database has no options beside its regions.", "alter database"),
            new Group("Use REASSIGN OWNED, REVOKE and DROP TABLE.", "drop owned"),
            new Group(
                    "The planner goes by rules and needs no statistics.",
                    "create statistics",
                    "show statistics",
                    "show statement hints"),
            new Group("Send it to a node's PostgreSQL port, as psql does.", "copy"),
            new Group(
                    "Write rows by INSERT with several VALUES, and read them by SELECT.",
                    "export",
                    "import"),
            new Group(
                    "Use CREATE VIEW or CREATE TABLE AS.",
                    "create materialized",
                    "alter materialized",
                    "drop materialized",
                    "refresh"),
            new Group("Leave it out: constraints are checked at once.", "set constraints"),
            new Group(
                    "Ask by SELECT from time to time: there are no notifications.",
                    "listen",
                    "notify",
                    "unlisten"),
            new Group("Leave it out: transactions are serializable, with or without it.", "lock"),
            new Group(
                    "Move one range at a time: ALTER RANGE 7 RELOCATE FROM 1 TO 4, or RELOCATE LEASE TO 4.",
                    "alter range"),
            new Group(
                    "Drop the schedule and create it again, or take a new backup.", "alter backup"),
            new Group(
                    "Write the logic in the application.",
                    "show functions",
                    "show procedures",
                    "show triggers"),
            new Group(
                    "Text is compared by code point.",
                    "create collation",
                    "alter collation",
                    "drop collation",
                    "create text"),
            new Group(
                    "Filter the rows in a view, and grant that.",
                    "create policy",
                    "alter policy",
                    "drop policy",
                    "show policies"),
            new Group(
                    "Query pg_catalog or crdb_internal.",
                    "show create schedule",
                    "show create external",
                    "show default session",
                    "show full",
                    "show histogram",
                    "show trace",
                    "show compact",
                    "show kv trace",
                    "show transactions",
                    "show all transactions",
                    "show cluster transactions",
                    "show local transactions",
                    "show types"),
            new Group("Drop the connection and create it again.", "alter external"),
            new Group(
                    "Use COMMIT: there is no two-phase commit.",
                    "commit prepared",
                    "rollback prepared"),
            new Group(
                    "Cancel the job, and create a changefeed with its high-water mark as the cursor.",
                    "alter changefeed"),
            new Group("Use CREATE CHANGEFEED without INTO.", "experimental changefeed"),
            new Group("Use EXPLAIN (VERBOSE).", "explain verbose"),
            new Group(
                    "Nothing takes its place; the report of a run shows what the cluster did.",
                    "inspect",
                    "show inspect",
                    "show range",
                    "show cluster ranges",
                    "show commit timestamp",
                    "show last query",
                    "show syntax",
                    "alter job",
                    "check external",
                    "create logical",
                    "show logical"));

    /** What may follow the name in ALTER DATABASE and RANGE. */
    private static final List<String> RANGE_ACTIONS = List.of(
            "add",
            "configure",
            "drop",
            "owner",
            "primary",
            "relocate",
            "rename",
            "reset",
            "scatter",
            "set",
            "split",
            "survive",
            "unsplit");

    /** Words of the longest head. */
    private static final int HEAD_WORDS = 3;

    /** Remedies by head, looked up for each statement. */
    private static final Map<String, String> REMEDIES = remedies();

    private UnsupportedStatements() {}

    static void check(List<? extends Token> tokens) {
        Token first = tokens.get(0);
        if (first.getType() == Token.EOF || altersRanges(tokens)) {
            return;
        }
        StringBuilder begun = new StringBuilder();
        for (Token token : tokens.subList(0, Math.min(HEAD_WORDS, tokens.size() - 1))) {
            begun.append(begun.isEmpty() ? "" : " ").append(word(token));
            check(begun.toString(), first.getStartIndex() + 1);
        }
    }

    /** For a text that does not parse: checks each SHOW that is read as a table. */
    static void checkNested(List<? extends Token> tokens) {
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i).getType() == BiplaneSqlLexer.SHOW) {
                check(tokens.subList(i, tokens.size()));
            }
        }
    }

    private static boolean altersRanges(List<? extends Token> tokens) {
        if (tokens.get(0).getType() != BiplaneSqlLexer.ALTER
                || !List.of("database", "range").contains(word(tokens.get(1)))) {
            return false;
        }
        int action = 3;
        while (action < tokens.size() && List.of(".", "@").contains(word(tokens.get(action)))) {
            action += 2;
        }
        return action < tokens.size() && RANGE_ACTIONS.contains(word(tokens.get(action)));
    }

    private static Map<String, String> remedies() {
        Map<String, String> remedies = new LinkedHashMap<>();
        GROUPS.forEach(group -> group.heads().forEach(head -> remedies.put(head, group.remedy())));
        return remedies;
    }

    private static void check(String begun, int position) {
        String remedy = REMEDIES.get(begun);
        if (remedy != null) {
            throw SqlError.unsupported(begun.toUpperCase(Locale.ROOT), remedy, position)
                    .toException();
        }
    }

    private static String word(Token token) {
        return token.getText().toLowerCase(Locale.ROOT);
    }
}
