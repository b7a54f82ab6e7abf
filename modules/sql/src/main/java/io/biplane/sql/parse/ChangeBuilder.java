package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Item;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import org.antlr.v4.runtime.ParserRuleContext;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parse trees of INSERT, UPDATE and DELETE, and of WITH around them, to {@link Statement}. */
final class ChangeBuilder {
    private final QueryBuilder queries;

    ChangeBuilder(QueryBuilder queries) {
        this.queries = queries;
    }

    /** A query at the top level of a statement, where its WITH may contain changes. */
    Statement select(BiplaneSqlParser.SelectContext context) {
        BiplaneSqlParser.WithClauseContext with = context.withClause();
        return with == null
                        || with.commonTable().stream()
                                .noneMatch(part -> QueryBuilder.isChange(part.statement()))
                ? queries.select(context)
                : new Statement.WithChanges(
                        with.RECURSIVE() != null, parts(with), queries.select(context, List.of()));
    }

    Statement withChange(BiplaneSqlParser.WithChangeContext context) {
        return new Statement.WithChanges(
                context.withClause().RECURSIVE() != null,
                parts(context.withClause()),
                change(context));
    }

    private List<Statement.WithPart> parts(BiplaneSqlParser.WithClauseContext with) {
        return with.commonTable().stream()
                .map(part -> new Statement.WithPart(
                        Names.name(part.name()),
                        part.aliasColumns() == null
                                ? List.of()
                                : Names.names(part.aliasColumns().name()),
                        part.statement().withChange() == null
                                        && QueryBuilder.isChange(part.statement())
                                ? change(part.statement())
                                : queries.query(part.statement())))
                .toList();
    }

    private Statement.Plannable change(ParserRuleContext parent) {
        BiplaneSqlParser.InsertContext insert =
                parent.getRuleContext(BiplaneSqlParser.InsertContext.class, 0);
        if (insert != null) {
            return insert(insert);
        }
        BiplaneSqlParser.UpdateContext update =
                parent.getRuleContext(BiplaneSqlParser.UpdateContext.class, 0);
        return update != null
                ? update(update)
                : delete(parent.getRuleContext(BiplaneSqlParser.DeleteContext.class, 0));
    }

    Statement.Insert insert(BiplaneSqlParser.InsertContext context) {
        if (context.overriding() != null) {
            throw Unsupported.OVERRIDING
                    .at(Names.position(context.overriding()))
                    .toException();
        }
        return new Statement.Insert(
                Names.table(context.tableName()),
                alias(context.name(), null),
                names(context.nameList()),
                context.select() == null
                        ? Statement.DefaultValues.DEFAULT_VALUES
                        : new Statement.FromSelect(queries.select(context.select())),
                conflict(context),
                returning(context.returning()));
    }

    private Statement.OnConflict conflict(BiplaneSqlParser.InsertContext insert) {
        BiplaneSqlParser.OnConflictContext context = insert.onConflict();
        if (context == null) {
            return Statement.OnConflict.of(
                    insert.UPSERT() != null ? ConflictAction.OVERWRITE : ConflictAction.FAIL);
        }
        if (insert.UPSERT() != null) {
            throw SqlParser.syntaxError(context.getStart());
        }
        if (context.UPDATE() != null && context.nameList() == null && context.name() == null) {
            throw SqlError.of(
                            SqlState.SYNTAX_ERROR,
                            "ON CONFLICT DO UPDATE requires inference specification or constraint name")
                    .hint("For example, ON CONFLICT (column_name).")
                    .at(Names.position(context))
                    .toException();
        }
        return new Statement.OnConflict(
                context.UPDATE() == null ? ConflictAction.DO_NOTHING : ConflictAction.UPDATE,
                names(context.nameList()),
                queries.where(context.predicate),
                Optional.ofNullable(context.name()).map(Names::name),
                assignments(context.assignment()),
                queries.where(context.condition));
    }

    private static List<Name> names(BiplaneSqlParser.NameListContext context) {
        return context == null ? List.of() : Names.names(context.name());
    }

    private List<Item> returning(BiplaneSqlParser.ReturningContext context) {
        return context == null ? List.of() : queries.items(context.selectItem());
    }

    Statement.Update update(BiplaneSqlParser.UpdateContext context) {
        return new Statement.Update(
                Names.table(context.tableName()),
                IndexHints.index(context.indexHint()),
                alias(context.name(), context.bareAlias()),
                assignments(context.assignment()),
                queries.from(context.tableRef()),
                queries.where(context.where()),
                ordering(context.changeLimit()),
                returning(context.returning()));
    }

    /** {@code (a, b) = (1, 2)} becomes {@code a = 1, b = 2}. */
    private List<Statement.Assignment> assignments(
            List<BiplaneSqlParser.AssignmentContext> contexts) {
        List<Statement.Assignment> assignments = new ArrayList<>();
        for (BiplaneSqlParser.AssignmentContext context : contexts) {
            List<Name> columns = context.name() == null
                    ? names(context.nameList())
                    : List.of(Names.name(context.name()));
            if (context.select() != null) {
                assignments.add(new Statement.Assignment(
                        columns,
                        new Expr.Subquery(
                                queries.select(context.select()),
                                Names.position(context.select()))));
                continue;
            }
            List<BiplaneSqlParser.ValueItemContext> values = context.name() == null
                    ? context.valueRow().valueItem()
                    : List.of(context.valueItem());
            if (values.size() != columns.size()) {
                throw new SqlException(
                        SqlState.SYNTAX_ERROR,
                        "number of columns does not match number of values",
                        Names.position(context.valueRow()));
            }
            for (int i = 0; i < values.size(); i++) {
                assignments.add(new Statement.Assignment(
                        List.of(columns.get(i)), queries.value(values.get(i))));
            }
        }
        return assignments;
    }

    Statement.Delete delete(BiplaneSqlParser.DeleteContext context) {
        return new Statement.Delete(
                Names.table(context.tableName()),
                IndexHints.index(context.indexHint()),
                alias(context.name(), context.bareAlias()),
                queries.from(context.tableRef()),
                queries.where(context.where()),
                ordering(context.changeLimit()),
                returning(context.returning()));
    }

    private Query.Ordering ordering(BiplaneSqlParser.ChangeLimitContext context) {
        if (context == null) {
            return Query.Ordering.NONE;
        }
        if (context.limitPart() == null) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    context.getParent().getStart().getText().toUpperCase(Locale.ROOT)
                            + " statement requires LIMIT when ORDER BY is used",
                    Names.position(context));
        }
        if (context.limitPart().OFFSET() != null) {
            throw SqlParser.syntaxError(context.limitPart().getStart());
        }
        return queries.ordering(context.orderItem(), List.of(context.limitPart()));
    }

    private static Optional<String> alias(
            BiplaneSqlParser.NameContext name, BiplaneSqlParser.BareAliasContext bare) {
        if (name != null) {
            return Optional.of(Names.text(name));
        }
        return bare == null ? Optional.empty() : Optional.of(Names.text(bare));
    }
}
