package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.Kind;
import io.biplane.testbed.client.Statements;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** Turns the result of a test's statement into what {@link Sql} returns or throws. */
@NullMarked
final class SqlResults {
    private SqlResults() {}

    static List<List<Object>> rows(StatementResult result) {
        List<List<Object>> rows = Statements.rows(result);
        for (int i = 0; i < result.columns().size(); i++) {
            Kind kind = result.columns().get(i).type().kind();
            for (List<Object> row : rows) {
                row.set(i, row.get(i) == null ? null : kind.toJava(row.get(i)));
            }
        }
        return rows;
    }

    /** The same result; throws if it is an error. */
    static StatementResult success(String sql, StatementResult result) {
        result.error().ifPresent(error -> {
            String text = "'" + Secrets.redact(sql) + "' fails: " + error;
            throw error.code().equals(SqlState.SYNTAX_ERROR.code())
                    ? RunningTest.mistake(new TestMistake(text))
                    : new AssertionError(text);
        });
        RunningTest.here().noteAnswer();
        return result;
    }

    /** The SQLSTATE; throws if the statement has succeeded or may have. */
    static String refusal(String sql, StatementResult result) {
        SqlError error = result.error()
                .orElseThrow(() -> new AssertionError(
                        "'" + Secrets.redact(sql) + "' succeeds with " + result.commandTag()));
        if (error.state() == SqlState.CONNECTION_FAILURE
                || error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN) {
            throw new AssertionError("'" + Secrets.redact(sql)
                    + "' is not refused, and may have been carried out: " + error);
        }
        RunningTest.here().noteAnswer();
        return error.code();
    }
}
