package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlError;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Statements that stand for a table, in brackets or in WITH. */
@NullMarked
final class ShownBuilder {
    private ShownBuilder() {}

    /** Refuses a statement with side effects. */
    static Statement statement(BiplaneSqlParser.StatementContext context, ExprBuilder exprs) {
        Statement statement = new AstBuilder(exprs).statement(context);
        boolean isExplain = statement instanceof Statement.Explain explain
                && !explain.options().contains(Statement.ExplainOption.ANALYZE);
        if (!isExplain
                && !(statement instanceof Statement.Select)
                && context.getStart().getType() != BiplaneSqlLexer.SHOW) {
            throw SqlError.unsupported(
                            context.getStart().getText().toUpperCase(Locale.ROOT) + " as a table",
                            "Run it as a statement. INSERT, UPDATE and DELETE may also be in the first WITH.",
                            Names.position(context))
                    .toException();
        }
        return statement;
    }

    /** CockroachDB's {@code [SHOW name]}: one row with the value of a session variable. */
    static Query.Source variable(Query.Name name, Optional<Query.Alias> alias) {
        Expr text = new Expr.StringLiteral(name.text(), name.position());
        Expr.FunctionCall value = new Expr.FunctionCall(
                "current_setting", List.of(text), false, false, name.position());
        List<Query.Name> columns = alias.map(Query.Alias::columns)
                .filter(names -> !names.isEmpty())
                .orElse(List.of(name));
        return new Query.Function(
                value,
                false,
                Optional.of(new Query.Alias(
                        alias.map(Query.Alias::name).orElse(name.text()), columns)));
    }
}
