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

/** Parse trees of statements on jobs to queries and {@link JobStatement}s. */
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
        Statement.Select ids = ids(context.expr(), context.select());
        if (context.SHOW() != null) {
            RangeBuilder.expect("complete", context.name());
            return new JobStatement.AwaitJobs(ids);
        }
        return new JobStatement.ControlJobs(
                JobStatement.Command.valueOf(context.getStart().getText().toUpperCase(Locale.ROOT)),
                ids);
    }

    Statement.Select shown(BiplaneSqlParser.ShowJobsContext context) {
        Optional<Expr> filter = context.expr() == null && context.select() == null
                ? Optional.empty()
                : Optional.of(isIn("job_id", ids(context.expr(), context.select())));
        return select(
                JobStatement.SHOWN_COLUMNS.stream().map(this::column).toList(),
                Optional.of(table("jobs")),
                filter);
    }

    private Statement.Select ids(
            BiplaneSqlParser.@Nullable ExprContext one,
            BiplaneSqlParser.@Nullable SelectContext many) {
        if (one == null) {
            return exprs.queries().select(Objects.requireNonNull(many));
        }
        Expr id = new Expr.Cast(
                exprs.expr(one),
                new Expr.TypeName("int8", List.of(), false, position),
                Names.position(one));
        return select(List.of(id), Optional.empty(), Optional.empty());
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

    private Query.Source table(String name) {
        return new Query.Table(
                new Query.TableName(List.of("crdb_internal", name), position), Optional.empty());
    }

    private Statement.Select select(
            List<Expr> values, Optional<Query.Source> from, Optional<Expr> where) {
        List<Query.Item> items = values.stream()
                .<Query.Item>map(value -> new Query.Value(value, Optional.empty()))
                .toList();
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
