package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Body;
import io.biplane.sql.ast.Query.Item;
import io.biplane.sql.ast.Query.JoinKind;
import io.biplane.sql.ast.Query.Ordering;
import io.biplane.sql.ast.Query.SetOperator;
import io.biplane.sql.ast.Query.Source;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parse trees of queries to {@link Statement.Select}. */
final class QueryBuilder {
    private final ExprBuilder exprs;
    private final List<Query.Shown> shown = new ArrayList<>();

    QueryBuilder(ExprBuilder exprs) {
        this.exprs = exprs;
    }

    /**
     * A query in parentheses is the same query; what stands behind them is added to it, once.
     * Source: PostgreSQL's {@code insertSelectOptions}.
     */
    Statement.Select select(BiplaneSqlParser.SelectContext context) {
        return select(
                context, context.withClause() == null ? List.of() : with(context.withClause()));
    }

    /** The same with these in place of its WITH. */
    Statement.Select select(BiplaneSqlParser.SelectContext context, List<Query.CommonTable> with) {
        Ordering ordering = ordering(
                context.ordering().orderItem(),
                Stream.concat(context.ordering().limitPart().stream(), context.limitPart().stream())
                        .toList());
        Statement.Select inner = unionArms(context.unionArms());
        if (!with.isEmpty() && !inner.with().isEmpty()) {
            throw twice("WITH", context.withClause());
        }
        Ordering before = inner.ordering();
        if (!before.keys().isEmpty() && !ordering.keys().isEmpty()) {
            throw twice("ORDER BY", context.ordering().orderItem(0));
        }
        if (before.limit().isPresent() && ordering.limit().isPresent()) {
            throw twice("LIMIT", context.ordering());
        }
        if (before.offset().isPresent() && ordering.offset().isPresent()) {
            throw twice("OFFSET", context.ordering());
        }
        return new Statement.Select(
                with.isEmpty() ? inner.with() : with,
                inner.body(),
                new Ordering(
                                before.keys().isEmpty() ? ordering.keys() : before.keys(),
                                before.limit().or(ordering::limit),
                                before.offset().or(ordering::offset),
                                before.locking())
                        .with(context.lockingClause().stream()
                                .map(TransactionSyntax::locking)
                                .toList()));
    }

    private static SqlException twice(String clause, ParserRuleContext at) {
        return new SqlException(
                SqlState.SYNTAX_ERROR,
                "multiple " + clause + " clauses not allowed",
                Names.position(at));
    }

    private List<Query.CommonTable> with(BiplaneSqlParser.WithClauseContext context) {

        List<Query.CommonTable> tables = new ArrayList<>();
        for (BiplaneSqlParser.CommonTableContext table : context.commonTable()) {
            tables.add(commonTable(table, context.RECURSIVE() != null));
        }
        return tables;
    }

    private Query.CommonTable commonTable(
            BiplaneSqlParser.CommonTableContext table, boolean isRecursive) {
        if (isChange(table.statement())) {
            throw Unsupported.CHANGE_IN_WITH.at(Names.position(table)).toException();
        }
        return new Query.CommonTable(
                Names.name(table.name()),
                columns(table.aliasColumns()),
                query(table.statement()),
                isRecursive);
    }

    static boolean isChange(BiplaneSqlParser.StatementContext context) {
        return context.insert() != null
                || context.update() != null
                || context.delete() != null
                || context.withChange() != null;
    }

    /** A query, SHOW or EXPLAIN in WITH. */
    Statement.Select query(BiplaneSqlParser.StatementContext context) {
        return context.select() != null
                ? select(context.select())
                : plain(everything(source(context, Optional.empty()), Names.position(context)));
    }

    /** A query, SHOW or EXPLAIN as a table. */
    private Source source(BiplaneSqlParser.StatementContext context, Optional<Query.Alias> alias) {
        int position = Names.position(context);
        Statement statement = ShownBuilder.statement(context, exprs);
        if (statement instanceof Statement.Select query) {
            return new Query.Derived(query, false, alias, position);
        }
        if (statement instanceof Statement.ShowVariable(Optional<Query.Name> name)
                && name.isPresent()) {
            return ShownBuilder.variable(name.get(), alias);
        }
        Query.Shown source = new Query.Shown(
                statement, "[" + Unparser.unparse(statement) + "]", alias, position);
        shown.add(source);
        return source;
    }

    private static List<Query.Name> columns(BiplaneSqlParser.AliasColumnsContext context) {
        return context == null ? List.of() : Names.names(context.name());
    }

    private Statement.Select unionArms(BiplaneSqlParser.UnionArmsContext context) {
        return combined(context, arm -> intersectArms((BiplaneSqlParser.IntersectArmsContext) arm));
    }

    private Statement.Select intersectArms(BiplaneSqlParser.IntersectArmsContext context) {
        return combined(context, arm -> primary((BiplaneSqlParser.QueryPrimaryContext) arm));
    }

    /** The arms of {@code parent} from left to right, by the operators between them. */
    private static Statement.Select combined(
            ParserRuleContext parent, Function<ParserRuleContext, Statement.Select> read) {
        Statement.Select left = null;
        Token operator = null;
        boolean isAll = false;
        for (ParseTree child : parent.children) {
            if (child instanceof ParserRuleContext arm) {
                Statement.Select right = read.apply(arm);
                left = left == null
                        ? right
                        : plain(new Query.SetOperation(
                                new Query.Combination(operator(operator), isAll),
                                new Query.Arm(left, Names.position(parent)),
                                new Query.Arm(right, Names.position(arm)),
                                operator.getStartIndex() + 1));
            } else {
                Token token = ((TerminalNode) child).getSymbol();
                isAll = token.getType() == BiplaneSqlLexer.ALL;
                if (!isAll && token.getType() != BiplaneSqlLexer.DISTINCT) {
                    operator = token;
                }
            }
        }
        return left;
    }

    private static SetOperator operator(Token token) {
        return switch (token.getType()) {
            case BiplaneSqlLexer.UNION -> SetOperator.UNION;
            case BiplaneSqlLexer.INTERSECT -> SetOperator.INTERSECT;
            default -> SetOperator.EXCEPT;
        };
    }

    private static Statement.Select plain(Body body) {
        return new Statement.Select(List.of(), body, Ordering.NONE);
    }

    private Statement.Select primary(BiplaneSqlParser.QueryPrimaryContext context) {
        if (context.select() != null) {
            return select(context.select());
        }
        if (context.VALUES() != null) {
            List<List<Expr>> rows = new ArrayList<>(context.valueRow().size());
            for (BiplaneSqlParser.ValueRowContext row : context.valueRow()) {
                List<Expr> values = new ArrayList<>(row.valueItem().size());
                row.valueItem().forEach(item -> values.add(value(item)));
                rows.add(values);
            }
            return plain(new Query.Values(rows, Names.position(context)));
        }
        return plain(context.TABLE() != null ? wholeTable(context) : block(context));
    }

    /** {@code TABLE t} is {@code SELECT * FROM t}. */
    private static Body wholeTable(BiplaneSqlParser.QueryPrimaryContext context) {
        return everything(
                new Query.Table(Names.table(context.tableName()), Optional.empty()),
                Names.position(context));
    }

    private static Body everything(Source table, int position) {
        return new Query.Block(
                new Query.Projection(false, List.of(new Query.Star(Optional.empty(), position))),
                Optional.of(table),
                Optional.empty(),
                Optional.empty(),
                new Query.Grouping(List.of(), Optional.empty()),
                position);
    }

    private Body block(BiplaneSqlParser.QueryPrimaryContext context) {
        Optional<Source> from = from(context.tableRef());
        List<Expr> keys = context.groupBy() == null
                ? List.of()
                : exprs.exprs(context.groupBy().expr());
        Optional<Expr> having = context.having() == null
                ? Optional.empty()
                : Optional.of(exprs.expr(context.having().expr()));
        new WindowBuilder(exprs).check(context.namedWindow());
        List<Expr> distinctOn = context.distinctOn() == null
                ? List.of()
                : exprs.exprs(context.distinctOn().expr());
        return new Query.Block(
                new Query.Projection(
                        context.DISTINCT() != null && distinctOn.isEmpty(),
                        distinctOn,
                        items(context.selectItem())),
                from,
                AsOfClauses.of(context, exprs),
                where(context.where()),
                new Query.Grouping(keys, having),
                Names.position(context));
    }

    /** A list of tables as their cross join; empty for none. */
    Optional<Source> from(List<BiplaneSqlParser.TableRefContext> tables) {
        Optional<Source> from = Optional.empty();
        for (BiplaneSqlParser.TableRefContext table : tables) {
            Source right = source(table);
            from = Optional.of(from.isEmpty() ? right : join(JoinKind.CROSS, from.get(), right));
        }
        return from;
    }

    List<Item> items(List<BiplaneSqlParser.SelectItemContext> contexts) {
        List<Item> items = new ArrayList<>(contexts.size());
        for (BiplaneSqlParser.SelectItemContext context : contexts) {
            items.add(item(context));
        }
        return items;
    }

    private Item item(BiplaneSqlParser.SelectItemContext context) {
        if (context instanceof BiplaneSqlParser.StarItemContext) {
            return new Query.Star(Optional.empty(), Names.position(context));
        }
        if (context instanceof BiplaneSqlParser.TableStarItemContext star) {
            return new Query.Star(Optional.of(Names.text(star.name())), Names.position(context));
        }
        BiplaneSqlParser.ExprItemContext value = (BiplaneSqlParser.ExprItemContext) context;
        Optional<String> alias = Optional.empty();
        if (value.anyName() != null) {
            alias = Optional.of(Names.text(value.anyName()));
        } else if (value.bareAlias() != null) {

            alias = Optional.of(Names.text(value.bareAlias()));
        }
        return new Query.Value(exprs.expr(value.expr()), alias);
    }

    private Source source(BiplaneSqlParser.TableRefContext context) {
        Source left = source(context.tablePrimary());
        for (BiplaneSqlParser.JoinPartContext part : context.joinPart()) {
            left = join(left, part);
        }
        return left;
    }

    /** The statements in brackets that it has met so far. */
    List<Query.Shown> shown() {
        return List.copyOf(shown);
    }

    private Source source(BiplaneSqlParser.TablePrimaryContext context) {
        if (context.tableRef() != null) {
            return source(context.tableRef());
        }
        Optional<Query.Alias> alias = alias(context.tableAlias());
        if (context.select() != null) {
            return new Query.Derived(
                    select(context.select()),
                    context.LATERAL() != null,
                    alias,
                    Names.position(context));
        }
        if (context.statement() != null) {
            return source(context.statement(), alias);
        }
        if (context.functionCall() != null) {
            return new Query.Function(
                    exprs.plainCall(context.functionCall()), context.ORDINALITY() != null, alias);
        }
        return new Query.Table(
                Names.table(context.tableName()), IndexHints.index(context.indexHint()), alias);
    }

    private static Optional<Query.Alias> alias(BiplaneSqlParser.TableAliasContext context) {
        if (context == null) {
            return Optional.empty();
        }
        String name = context.name() != null
                ? Names.text(context.name())
                : Names.text(context.bareAlias());
        return Optional.of(new Query.Alias(name, columns(context.aliasColumns())));
    }

    private Source join(Source left, BiplaneSqlParser.JoinPartContext part) {
        Source right = source(part.tablePrimary());
        if (part.CROSS() != null) {
            return join(JoinKind.CROSS, left, right);
        }
        JoinKind join = part.joinKind() == null
                ? JoinKind.INNER
                : JoinKind.valueOf(part.joinKind().getStart().getText().toUpperCase(Locale.ROOT));
        List<Query.Name> using = part.nameList() == null
                ? List.of()
                : Names.names(part.nameList().name());
        return new Query.Join(
                join, left, right, exprs.optional(part.expr()), using, part.NATURAL() != null);
    }

    private static Source join(JoinKind kind, Source left, Source right) {
        return new Query.Join(kind, left, right, Optional.empty(), List.of(), false);
    }

    Optional<Expr> where(BiplaneSqlParser.WhereContext context) {
        return context == null ? Optional.empty() : Optional.of(exprs.expr(context.expr()));
    }

    List<Query.Sort> sorts(List<BiplaneSqlParser.OrderItemContext> items) {
        List<Query.Sort> keys = new ArrayList<>(items.size());
        for (BiplaneSqlParser.OrderItemContext item : items) {
            Optional<Boolean> isNullsFirst =
                    item.NULLS() == null ? Optional.empty() : Optional.of(item.FIRST() != null);
            keys.add(new Query.Sort(exprs.expr(item.expr()), item.DESC() != null, isNullsFirst));
        }
        return keys;
    }

    Ordering ordering(
            List<BiplaneSqlParser.OrderItemContext> keys,
            List<BiplaneSqlParser.LimitPartContext> parts) {
        Optional<Expr> limit = Optional.empty();
        Optional<Expr> offset = Optional.empty();
        for (BiplaneSqlParser.LimitPartContext part : parts) {
            boolean isLimit = part.OFFSET() == null;
            if (isLimit ? limit.isPresent() : offset.isPresent()) {
                throw twice(isLimit ? "LIMIT" : "OFFSET", part);
            }
            if (isLimit) {
                limit = part.FETCH() == null
                        ? exprs.optional(part.expr())
                        : Optional.of(fetched(part));
            } else {
                offset = exprs.optional(part.expr());
            }
        }
        return new Ordering(sorts(keys), limit, offset);
    }

    /** The count of {@code FETCH FIRST n ROWS ONLY}, 1 if it is left out. */
    private Expr fetched(BiplaneSqlParser.LimitPartContext part) {
        if (part.next != null) {
            RangeBuilder.expect("next", part.next);
        }
        if (part.ties != null) {
            RangeBuilder.expect("ties", part.ties);
            throw Unsupported.WITH_TIES.at(Names.position(part.ties)).toException();
        }
        return exprs.optional(part.expr())
                .orElse(new Expr.IntegerLiteral("1", Names.position(part)));
    }

    /** A value of VALUES or SET. */
    Expr value(BiplaneSqlParser.ValueItemContext item) {
        return item.expr() == null
                ? new Expr.Default(Names.position(item))
                : exprs.expr(item.expr());
    }
}
