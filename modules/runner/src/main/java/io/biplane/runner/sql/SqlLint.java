package io.biplane.runner.sql;

import io.biplane.scenario.expect.Check;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.script.Script;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.scenario.source.Problem;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.parse.SqlParser;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Parses the statements of set-up files, scripts and invariants with the server's parser. */
public final class SqlLint {
    private SqlLint() {}

    public static List<Problem> problems(Scenario scenario) {
        List<Problem> problems = new ArrayList<>();
        scenario.setUp().stream()
                .flatMap(file -> file.statements().stream())
                .forEach(statement -> problem(statement, statement.text(), index -> index)
                        .ifPresent(problems::add));
        for (LoadSpec load : scenario.loads()) {
            if (load.workload() instanceof WorkloadSpec.Sql sql) {
                Map<String, Object> given = new SqlWorkload(sql, load::regionOf).variables(0, 0);
                sql.scripts().stream()
                        .map(WorkloadSpec.Weighted::script)
                        .forEach(script -> script.sends()
                                .forEach(send ->
                                        problem(script, send, given).ifPresent(problems::add)));
            }
        }
        for (Check check : scenario.expectations().always()) {
            check.invariant()
                    .flatMap(invariant -> error(invariant.query()))
                    .ifPresent(error -> problems.add(new Problem(
                            check.position(),
                            Problem.Kind.MEANING,
                            message(error),
                            Optional.of(error.hint()).filter(hint -> !hint.isEmpty()))));
        }
        return problems;
    }

    /** A variable that the script sets is tried as a number and as a name. */
    private static Optional<Problem> problem(
            Script script, Script.Send send, Map<String, Object> given) {
        return problem(script, send, given, "1")
                .filter(_ -> problem(script, send, given, "x").isPresent());
    }

    private static Optional<Problem> problem(
            Script script, Script.Send send, Map<String, Object> given, String sample) {
        StringBuilder sql = new StringBuilder();
        // For each character of sql, its index in the statement as written.
        List<Integer> origins = new ArrayList<>();
        int origin = 0;
        for (int i = 0; i < send.parts().size(); i++) {
            String part = send.parts().get(i);
            int start = origin;
            if (i % 2 == 0) {
                sql.append(part);
                IntStream.range(start, start + part.length()).forEach(origins::add);
                origin += part.length();
            } else {
                String value = String.valueOf(
                        given.getOrDefault(part, script.maySet(part) ? sample : ":" + part));
                sql.append(value);
                value.chars().forEach(_ -> origins.add(start));
                origin += part.length() + 1;
            }
        }
        origins.add(origin);
        return problem(send.statement(), sql.toString(), origins::get);
    }

    private static Optional<Problem> problem(
            SqlStatement statement, String sql, IntUnaryOperator originOf) {
        return error(sql).map(error -> problem(statement, sql, originOf, error));
    }

    /** The server's refusal of a statement, at its place in the file. */
    public static Problem refusal(SqlStatement statement, SqlError error) {
        String sql = statement.text();
        return statement
                .file()
                .problem(statement.offset() + index(sql, error), message(error), error.hint());
    }

    private static Problem problem(
            SqlStatement statement, String sql, IntUnaryOperator originOf, SqlError error) {
        int index = index(sql, error);
        return statement
                .file()
                .problem(
                        statement.offset() + originOf.applyAsInt(index),
                        message(error),
                        sql.startsWith(":", index)
                                ? "is this variable defined? \\set it, or list it under the"
                                        + " load's 'variables'"
                                : error.hint());
    }

    private static int index(String sql, SqlError error) {
        return sql.offsetByCodePoints(
                0, Math.clamp(error.position() - 1, 0, sql.codePointCount(0, sql.length())));
    }

    private static String message(SqlError error) {
        return "the statement would be refused with " + error.code() + ": " + error.message();
    }

    private static Optional<SqlError> error(String sql) {
        try {
            SqlParser.parse(sql);
            return Optional.empty();
        } catch (SqlException refused) {
            return Optional.of(refused.error());
        }
    }
}
