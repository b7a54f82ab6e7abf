package io.biplane.runner.own;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.sql.SqlErrors;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Operations of a user's workload that the server has refused for what their statements say. No
 * fault does that, and a checker that never sees them succeed holds for nothing.
 */
public final class WrongStatements {

    /**
     * Source: PostgreSQL's classes of errors: syntax and names, what is not supported, values that
     * do not fit, a NULL where none may be, a transaction that nobody has rolled back, a statement
     * that was prepared in another session.
     */
    private static final List<String> CLASSES =
            List.of("42", "0A", "22", "23502", "25P02", "26000");

    /**
     * These count only of an operation that never succeeds: a step may drop a table, or revoke a
     * privilege, for a while, and whether a value fits may depend on the rows.
     */
    private static final List<String> PASSING = List.of("42P01", "42501", "22", "23502");

    private WrongStatements() {}

    /** A broken check if a load has such an operation, with the first error. */
    public static Optional<CheckResult> of(LoadSpec load, List<HistoryEvent> history) {
        if (load.workload() instanceof WorkloadSpec.Sql) {
            return SqlErrors.ofScripts(load, history);
        }
        if (!load.workload().isOwn()) {
            return Optional.empty();
        }
        List<HistoryEvent> events = history.stream()
                .filter(event -> event.load().equals(load.name()))
                .toList();
        Set<String> served = events.stream()
                .filter(event -> event.type() == HistoryEvent.Type.OK)
                .map(HistoryEvent::f)
                .collect(Collectors.toCollection(TreeSet::new));
        return events.stream()
                .filter(event -> CLASSES.stream().anyMatch(event.error()::startsWith))
                .filter(event -> !served.contains(event.f())
                        || PASSING.stream().noneMatch(event.error()::startsWith))
                .findFirst()
                .map(event -> new CheckResult(
                        CheckResult.nameOfStatements(load.name()),
                        CheckResult.Kind.ALWAYS,
                        Outcome.BROKEN,
                        "'" + event.f() + "' is refused: " + event.error()
                                + "; fix it, or declare with unless(…) that this is an answer",
                        OptionalLong.of(event.atNanos()),
                        Optional.empty(),
                        event.f(),
                        load.position()));
    }
}
