package io.biplane.testbed.tap;

import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.parse.CopyStatement;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.parse.SqlScript;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a statement does to its transaction if it succeeds. */
sealed interface Effect {
    /** Effects without details. */
    enum Plain implements Effect {
        READ,
        SCHEMA_CHANGE,
        BEGIN,
        COMMIT,
        ROLLBACK,
        /** A statement on the session, or one that the server rejects. */
        OTHER
    }

    /**
     * Changes rows.
     *
     * @param tables as {@link Write#tableName} spells them
     * @param isCounted whether the command tag has the number of changed rows
     */
    record Change(List<String> tables, boolean isCounted) implements Effect {}

    /** SAVEPOINT, RELEASE or ROLLBACK TO. */
    record Savepoint(Statement.SavepointAction action, String name) implements Effect {
        /** Source: CockroachDB "Advanced Client-Side Transaction Retries". */
        boolean commits() {
            return action == Statement.SavepointAction.RELEASE && name.equals("cockroach_restart");
        }
    }

    /** SQL's PREPARE. */
    record Prepare(String name, Effect effect) implements Effect {}

    /** SQL's EXECUTE. */
    record Execute(String name) implements Effect {}

    /** Those of a script's statements, in their order. */
    static List<Effect> of(String script) {
        return SqlScript.split(script).stream()
                .map(piece -> ofStatement(piece.text()))
                .toList();
    }

    private static Effect ofStatement(String sql) {
        final class Start {
            static final Pattern SELECT = Pattern.compile("(?i)\\s*select\\b");
            static final Pattern COPY = Pattern.compile("(?i)\\s*copy\\b");
            static final Pattern SCHEMA =
                    Pattern.compile("(?i)\\s*(create|alter|drop|truncate|grant|revoke|comment)\\b");
        }
        // The first word spares most statements a second parse.
        if (Start.SELECT.matcher(sql).lookingAt()) {
            return Plain.READ;
        }
        if (Start.SCHEMA.matcher(sql).lookingAt()) {
            return Plain.SCHEMA_CHANGE;
        }
        try {
            Optional<CopyStatement> copy = Start.COPY.matcher(sql).lookingAt()
                    ? CopyStatement.parse(sql)
                    : Optional.empty();
            return copy.isEmpty()
                    ? of(SqlParser.parse(sql).statement())
                    : copy.get().isFrom()
                            ? new Change(List.of(Write.tableName(copy.get().table())), true)
                            : Plain.READ;
        } catch (SqlException rejectedByServerToo) {
            return Plain.OTHER;
        }
    }

    private static Effect of(Statement statement) {
        return switch (statement) {
            case Statement.Plannable plannable ->
                change(plannable, !(plannable instanceof Statement.WithChanges));
            case Statement.Explain(var options, Statement.Plannable plannable)
            when options.contains(Statement.ExplainOption.ANALYZE) -> change(plannable, false);
            case Statement.Begin _ -> Plain.BEGIN;
            case Statement.Commit _ -> Plain.COMMIT;
            case Statement.Rollback _ -> Plain.ROLLBACK;
            case Statement.Savepoint(var action, var name) -> new Savepoint(action, name.text());
            case Statement.Prepare prepare ->
                new Prepare(prepare.name().text(), of(prepare.statement()));
            case Statement.Execute execute -> new Execute(execute.name().text());
            default -> Plain.OTHER;
        };
    }

    private static Effect change(Statement.Plannable plannable, boolean isCounted) {
        List<String> tables = plannable.statements().stream()
                .flatMap(part -> switch (part) {
                    case Statement.Insert insert -> Stream.of(insert.table());
                    case Statement.Update update -> Stream.of(update.table());
                    case Statement.Delete delete -> Stream.of(delete.table());
                    default -> Stream.empty();
                })
                .map(name -> Write.tableName(name.table()))
                .toList();
        return tables.isEmpty() ? Plain.READ : new Change(tables, isCounted);
    }
}
