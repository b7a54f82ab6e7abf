package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.sql.admin.StatusPort;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** Runs a {@link StatusStatement}. */
@NullMarked
final class StatusRunner {
    private final StatusPort port;
    private final StatementBounds bounds;

    StatusRunner(StatusPort port, StatementBounds bounds) {
        this.port = port;
        this.bounds = bounds;
    }

    static List<ResultColumn> columns(StatusStatement.AlterNodes statement) {
        ResultColumn node = new ResultColumn("node_id", SqlType.INT8);
        return switch (statement.action()) {
            case DRAIN ->
                List.of(
                        node,
                        new ResultColumn("remaining", SqlType.INT8),
                        new ResultColumn("is_complete", SqlType.BOOL));
            case CHECK_DECOMMISSION ->
                List.of(
                        node,
                        new ResultColumn("blocked_replicas", SqlType.INT8),
                        new ResultColumn("error", SqlType.STRING));
            case START_DECOMMISSION, END_DECOMMISSION, RECOMMISSION -> List.of();
        };
    }

    Promise<StatementResult> alter(StatusStatement.AlterNodes statement, WorkCounters work) {
        return bounds.awaitChange(statement.tag(), port.alter(statement))
                .map(rows -> StatementResult.rows(columns(statement), rows, statement.tag(), work));
    }

    /** NULLs are skipped, as in CockroachDB. */
    Promise<StatementResult> cancel(
            StatusStatement.Cancel statement, StatementResult ids, WorkCounters work) {
        String noun = statement.work().noun();
        if (ids.columns().size() != 1 || !ids.columns().get(0).type().equals(SqlType.STRING)) {
            throw SqlError.of(
                            SqlState.DATATYPE_MISMATCH,
                            statement.tag() + " requires a query with one string column")
                    .hint("Write a query such as SELECT " + noun + "_id FROM [SHOW "
                            + statement.work() + "].")
                    .toException();
        }
        return Async.fold(
                        ids.rows(),
                        0,
                        (count, row) -> row.isNull(0)
                                ? Promise.ready(count)
                                : cancel(statement, (String) row.value(0)).map(one -> count + one))
                .map(total -> StatementResult.done(statement.tag() + " " + total, work));
    }

    private Promise<Integer> cancel(StatusStatement.Cancel statement, String id) {
        return bounds.cancellation()
                .orCancelled(port.cancel(statement.work(), id))
                .map(found -> {
                    if (!found && !statement.isIfExists()) {
                        String noun = statement.work().noun();
                        throw SqlError.of(
                                        SqlState.UNDEFINED_OBJECT,
                                        "could not cancel " + noun + " " + id + ": " + noun + " ID "
                                                + id + " not found")
                                .hint("SHOW " + statement.work() + " lists the ids.")
                                .toException();
                    }
                    return found ? 1 : 0;
                });
    }
}
