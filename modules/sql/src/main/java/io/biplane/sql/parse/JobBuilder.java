package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;

import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Parse trees of statements on jobs and schedules to queries and {@link JobStatement}s. */
@NullMarked
final class JobBuilder {
    private final ExprBuilder exprs;
    private final int position;

    /** @param statement gives its position to the parts of a query that were not written */
    JobBuilder(ExprBuilder exprs, ParserRuleContext statement) {
        this.exprs = exprs;
        this.position = Names.position(statement);
    }

    Statement statement(BiplaneSqlParser.JobStatementContext context) {
        if (context.showJobs() != null) {
            return shown(context.showJobs());
        }
        if (context.SHOW() != null) {
            RangeBuilder.expect("complete", context.name());
            return new JobStatement.AwaitJobs(ids(context.expr(), context.select()));
        }
        String command = context.getStart().getText().toUpperCase(Locale.ROOT);
        return context.jobIds() != null
                ? new JobStatement.ControlJobs(
                        JobStatement.Command.valueOf(command), ids(context.jobIds(), true))
                : new JobStatement.ControlSchedules(
                        JobStatement.ScheduleCommand.valueOf(command), ids(context.scheduleIds()));
    }

    Statement.Select shown(BiplaneSqlParser.ShowJobsContext context) {
        if (context.SCHEDULES() != null || context.scheduleIds() != null) {
            return select(
                    List.of(new Query.Star(Optional.empty(), position)),
                    Optional.of(table("schedules")),
                    Optional.ofNullable(context.scheduleIds())
                            .map(named -> isIn("id", ids(named))));
        }
        return select(
                JobStatement.SHOWN_COLUMNS.stream()
                        .map(name -> item(column(name)))
                        .toList(),
                Optional.of(table("jobs")),
                Optional.of(
                        context.jobIds() == null
                                ? isRecent()
                                : isIn("job_id", ids(context.jobIds(), false))));
    }

    /** Unfinished, or finished within 12 hours. Source: CockroachDB "SHOW JOBS". */
    private Expr isRecent() {
        Expr since = new Expr.Binary(
                Expr.BinaryOperator.SUBTRACT,
                new Expr.FunctionCall("now", List.of(), false, false, position),
                new Expr.Cast(
                        new Expr.StringLiteral("12 hours", position),
                        new Expr.TypeName("interval", List.of(), false, position),
                        position),
                position);
        return new Expr.Binary(
                Expr.BinaryOperator.OR,
                new Expr.IsTest(column("finished"), Expr.TruthTest.NULL, false, position),
                new Expr.Binary(Expr.BinaryOperator.GT, column("finished"), since, position),
                position);
    }

    /** @param skipsFinished whether FOR SCHEDULE means only the jobs that have not finished */
    private Statement.Select ids(BiplaneSqlParser.JobIdsContext context, boolean skipsFinished) {
        if (context.scheduleIds() == null) {
            return ids(context.expr(), context.select());
        }
        Expr ofSchedules = isIn("created_by_id", ids(context.scheduleIds()));
        Expr unfinished = new Expr.IsTest(column("finished"), Expr.TruthTest.NULL, false, position);
        return select(
                List.of(item(column("job_id"))),
                Optional.of(table("jobs")),
                Optional.of(
                        skipsFinished
                                ? new Expr.Binary(
                                        Expr.BinaryOperator.AND, ofSchedules, unfinished, position)
                                : ofSchedules));
    }

    private Statement.Select ids(BiplaneSqlParser.ScheduleIdsContext context) {
        return ids(context.expr(), context.select());
    }

    private Statement.Select ids(
            BiplaneSqlParser.@Nullable ExprContext one,
            BiplaneSqlParser.@Nullable SelectContext many) {
        if (one == null) {
            return exprs.queries().select(Objects.requireNonNull(many));
        }
        return single(one, "int8");
    }

    /** {@code SELECT one::type}. */
    Statement.Select single(BiplaneSqlParser.ExprContext one, String type) {
        Expr id = new Expr.Cast(
                exprs.expr(one),
                new Expr.TypeName(type, List.of(), false, position),
                Names.position(one));
        return select(List.of(item(id)), Optional.empty(), Optional.empty());
    }

    private Expr isIn(String column, Statement.Select ids) {
        return new Expr.Quantified(
                Expr.BinaryOperator.EQ,
                column(column),
                false,
                new Expr.QueryQuantity(ids),
                position);
    }

    private Expr column(String name) {
        return new Expr.ColumnName(List.of(), name, position);
    }

    static Query.Item item(Expr value) {
        return new Query.Value(value, Optional.empty());
    }

    Query.Source table(String name) {
        return new Query.Table(
                new Query.TableName(List.of("crdb_internal", name), position), Optional.empty());
    }

    Statement.Select select(
            List<Query.Item> items, Optional<Query.Source> from, Optional<Expr> where) {

        return new Statement.Select(
                List.of(),
                new Query.Block(
                        new Query.Projection(false, items),
                        from,
                        Optional.empty(),
                        where,
                        new Query.Grouping(List.of(), Optional.empty()),
                        position),
                Query.Ordering.NONE);
    }
}
