package io.biplane.runner.sql;

import io.biplane.runner.api.CheckResult;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells errors that the user's SQL causes from those that faults and contention cause. */
public final class SqlErrors {
    /**
     * PostgreSQL's classes for what is not supported, cardinality, data, constraints, transaction
     * state, names and syntax, and the errors of {@code \gset}.
     */
    private static final Pattern OWN = Pattern.compile("0A|2[12356B]|3[4BDF]|4[24]|P0");

    private SqlErrors() {}

    /** @param error with its SQLSTATE first */
    public static boolean isOwn(String error) {
        return OWN.matcher(error).lookingAt();
    }

    /**
     * Whether a SQLSTATE says that a database, schema, table, column, type or function is missing.
     */
    static boolean isOfMissingObject(String code) {
        return List.of("3D000", "3F000", "42P01", "42703", "42704", "42883").contains(code);
    }

    /** SQLSTATE, message and hint. */
    static String text(SqlError error) {
        return error.code() + " " + error.message()
                + (error.hint().isEmpty() ? "" : "; hint: " + error.hint());
    }

    /** A broken check if a script of a load never succeeds, and has an error of its own. */
    public static Optional<CheckResult> ofScripts(LoadSpec load, List<HistoryEvent> history) {
        List<HistoryEvent> events = history.stream()
                .filter(event -> event.load().equals(load.name()))
                .toList();
        Set<String> served = events.stream()
                .filter(event -> event.type() == HistoryEvent.Type.OK)
                .map(HistoryEvent::f)
                .collect(Collectors.toCollection(TreeSet::new));
        return events.stream()
                .filter(event -> isOwn(event.error()) && !served.contains(event.f()))
                .findFirst()
                .map(event -> new CheckResult(
                        CheckResult.nameOfStatements(load.name()),
                        CheckResult.Kind.ALWAYS,
                        Outcome.BROKEN,
                        "every execution of '" + event.f() + "' failed: " + event.error(),
                        OptionalLong.of(event.atNanos()),
                        Optional.empty(),
                        event.f(),
                        load.position()));
    }
}
