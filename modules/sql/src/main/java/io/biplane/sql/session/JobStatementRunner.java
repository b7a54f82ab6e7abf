package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.admin.JobPort;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;

/** Runs a {@link JobStatement}, given the result of its query. */
@NullMarked
final class JobStatementRunner {
    private final JobPort port;
    private final StatementBounds bounds;

    JobStatementRunner(JobPort port, StatementBounds bounds) {
        this.port = port;
        this.bounds = bounds;
    }

    static List<ResultColumn> columns(JobStatement statement) {
        return statement instanceof JobStatement.AwaitJobs
                ? CatalogTables.jobs().columns().stream()
                        .limit(JobStatement.SHOWN_COLUMNS.size())
                        .map(column -> new ResultColumn(column.name(), column.type()))
                        .toList()
                : List.of();
    }

    Promise<StatementResult> run(JobStatement statement, StatementResult query, WorkCounters work) {
        List<Long> ids = ids(statement, query);
        return switch (statement) {
            case JobStatement.ControlJobs control ->
                bounds.awaitChange(statement.tag(), port.control(control.command(), ids))
                        .map(done ->
                                StatementResult.done(statement.tag() + " " + ids.size(), work));
            case JobStatement.ControlSchedules control ->
                bounds.awaitChange(statement.tag(), port.control(control.command(), ids))
                        .map(count -> StatementResult.done(statement.tag() + " " + count, work));
            case JobStatement.AwaitJobs _ ->
                bounds.cancellation()
                        .orCancelled(
                                shown(ids).flatMap(this::awaitFinished).flatMap(done -> shown(ids)))
                        .map(rows -> StatementResult.rows(
                                columns(statement), rows, "SELECT " + rows.size(), work));
        };
    }

    /** NULLs are skipped, as in CockroachDB. */
    private static List<Long> ids(JobStatement statement, StatementResult query) {
        List<SqlType> integers = List.of(SqlType.INT8, SqlType.INT4, SqlType.INT2);
        if (query.columns().size() != 1
                || !integers.contains(query.columns().get(0).type())) {
            throw SqlError.of(
                            SqlState.DATATYPE_MISMATCH,
                            statement.tag() + " requires a query with one integer column")
                    .hint("Write a query such as SELECT job_id FROM [SHOW JOBS].")
                    .toException();
        }
        return query.rows().stream()
                .filter(row -> !row.isNull(0))
                .map(row -> row.longValue(0))
                .distinct()
                .toList();
    }

    private Promise<List<Object[]>> shown(List<Long> ids) {
        return port.jobs()
                .map(rows -> rows.stream()
                        .filter(row -> ids.contains((Long) row[0]))
                        .map(row -> Arrays.copyOf(row, JobStatement.SHOWN_COLUMNS.size()))
                        .toList());
    }

    private Promise<Unit> awaitFinished(List<Object[]> jobs) {
        return Async.each(jobs, job -> port.awaitFinished((Long) job[0]));
    }
}
