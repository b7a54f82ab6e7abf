package io.biplane.runner;

import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.parse.SqlScript;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Splits and parses the statements of a scenario's {@code sql} steps without running them. */
@NullMarked
final class StepStatements {
    private StepStatements() {}

    /** A text without several statements stays as it is. */
    static List<String> split(String text) {
        List<SqlScript.Piece> pieces = SqlScript.split(text);
        return pieces.size() < 2
                ? List.of(text)
                : pieces.stream().map(SqlScript.Piece::text).toList();
    }

    static boolean leaveTransactionOpen(List<String> statements) {
        boolean isOpen = false;
        for (String statement : statements) {
            isOpen = SqlStatement.Kind.of(statement).leavesOpen(isOpen);
        }
        return isOpen;
    }

    /** A problem for each statement that does not parse, unless its step expects an error. */
    static List<Problem> problems(Scenario scenario) {
        List<Problem> problems = new ArrayList<>();
        for (TimelineStep step : scenario.timeline()) {
            if (step.verb() instanceof AdminVerb.Sql sql && sql.refusal().isEmpty()) {
                try {
                    split(sql.statement()).forEach(SqlParser::parse);
                } catch (SqlException refused) {
                    problems.add(problem(step, refused.error()));
                }
            }
        }
        return problems;
    }

    private static Problem problem(TimelineStep step, SqlError error) {
        return new Problem(
                step.position(),
                Problem.Kind.MEANING,
                "the statement would be refused with " + error.code() + ": " + error.message(),
                Optional.of("correct it, or add expect_error: \"" + error.code() + "\""));
    }
}
