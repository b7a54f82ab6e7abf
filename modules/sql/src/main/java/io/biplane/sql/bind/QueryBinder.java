package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.WindowFrame;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Binds one query: WITH, then for a SELECT block FROM, WHERE, GROUP BY, HAVING, select list and
 * DISTINCT, then ORDER BY and LIMIT, in this order of relations. Columns that only ORDER BY needs
 * are computed behind the selected ones and cut off in the end.
 */
final class QueryBinder {
    private BindingContext context;
    private final AggregateCollector aggregates = new AggregateCollector();
    private final List<Scalar> columns = new ArrayList<>();
    private final List<Output> outputs = new ArrayList<>();
    private boolean isOpen;

    /** The types of the columns that an INSERT stores the outputs in. */
    private List<SqlType> targets = List.of();

    /** Present if the query is one of WITH RECURSIVE. */
    private Optional<Query.CommonTable> recursive = Optional.empty();

    QueryBinder(BindingContext context) {
        this.context = context;
    }

    BoundStatement.Select bind(Statement.Select select) {
        List<Rel.With> definitions = new ArrayList<>();
        TreeSet<String> names = new TreeSet<>();
        for (Query.CommonTable table : select.with()) {
            if (!names.add(table.name().text())) {
                throw new SqlException(
                        SqlState.DUPLICATE_ALIAS,
                        "WITH query name \"" + table.name().text() + "\" specified more than once",
                        table.name().position());
            }
            definitions.add(define(
                    table,
                    select.with().subList(definitions.size() + 1, select.with().size())));
        }
        BoundStatement.Select bound = body(select);
        Rel rel = bound.rel();
        for (int i = definitions.size() - 1; i >= 0; i--) {
            rel = new Rel.With(definitions.get(i).id(), definitions.get(i).definition(), rel);
        }
        return new BoundStatement.Select(rel, bound.outputs());
    }

    /** Leaves columns without a type to the other side of a set operation. */
    BoundStatement.Select bindOpen(Statement.Select select) {
        isOpen = true;
        return bind(select);
    }

    /** Gives a selected literal or placeholder without a type that of its target column. */
    BoundStatement.Select bindInto(Statement.Select select, List<SqlType> targetTypes) {
        targets = targetTypes;
        return bind(select);
    }

    /** Names one query of a WITH, for those after it and for the body; the body is missing yet. */
    private Rel.With define(Query.CommonTable table, List<Query.CommonTable> later) {
        BindingContext inner = context.deeper(table.name().position());
        QueryBinder binder = new QueryBinder(
                table.isRecursive() ? RecursionBinder.reserve(inner, table, later) : inner);
        binder.recursive = Optional.of(table).filter(Query.CommonTable::isRecursive);
        BoundStatement.Select query = binder.bind(table.query());
        int id = context.nextId();
        context = context.with(named(table, id, query.outputs()));
        return new Rel.With(id, query.rel(), query.rel());
    }

    /** {@code table} with the columns {@code outputs}, under the names that it gives them. */
    static BindingContext.CommonTable named(Query.CommonTable table, int id, List<Output> outputs) {
        return named(table.name(), table.columns(), id, outputs);
    }

    static BindingContext.CommonTable named(
            Query.Name name, List<Query.Name> columns, int id, List<Output> outputs) {
        Query.Alias alias = new Query.Alias(name.text(), columns);
        Scope renamed = Scope.of(outputs, alias.name()).renamed(alias, name.position());
        List<Output> named = new ArrayList<>();
        for (int i = 0; i < renamed.width(); i++) {
            named.add(new Output(renamed.column(i).name(), renamed.column(i).type()));
        }
        return new BindingContext.CommonTable(alias.name(), id, named);
    }

    private BoundStatement.Select body(Statement.Select select) {
        return switch (select.body()) {
            case Query.Block block -> block(block, select.ordering());
            case Query.Values values -> {
                new LockingClauses(select.ordering().locking()).forbidWith("VALUES");
                yield ordered(new ValuesBinder(context).bind(values, isOpen), select);
            }
            case Query.SetOperation operation -> {
                new LockingClauses(select.ordering().locking())
                        .forbidWith("UNION/INTERSECT/EXCEPT");
                yield ordered(setOperation(operation), select);
            }
        };
    }

    private BoundStatement.Select ordered(BoundStatement.Select bound, Statement.Select select) {
        if (select.ordering().equals(Query.Ordering.NONE)) {
            return bound;
        }
        Scope scope = Scope.of(bound.outputs(), "").within(context.frame());
        return new BoundStatement.Select(
                ordered(bound.rel(), scope, select.ordering()), List.copyOf(outputs));
    }

    /** Applies ORDER BY and LIMIT to {@code input}, which has the columns of {@code scope}. */
    Rel ordered(Rel input, Scope scope, Query.Ordering ordering) {
        for (int i = 0; i < scope.width(); i++) {
            add(scope.column(i), scope.column(i).name());
        }
        int width = columns.size();
        ExprBinder exprs = new ExprBinder(scope, context, AggregateCollector.none("ORDER BY"));
        List<Rel.SortKey> sort = new ArrayList<>();
        for (Query.Sort key : ordering.keys()) {
            sort.add(sortKey(key, false, exprs, width));
        }
        Rel rel = columns.size() == width ? input : new Rel.Project(input, List.copyOf(columns));
        return finish(rel, ordering, sort, List.of(), width).rel();
    }

    private BoundStatement.Select setOperation(Query.SetOperation operation) {
        return recursive.isPresent() && operation.kind().operator() == Query.SetOperator.UNION
                ? new RecursionBinder(context, recursive.get()).bind(operation)
                : new SetOperationBinder(context).bind(operation);
    }

    private BoundStatement.Select block(Query.Block block, Query.Ordering ordering) {
        LockingClauses locking = new LockingClauses(ordering.locking());
        FromBinder.Bound source = new FromBinder(context, locking).bind(block.from());
        locking.checkNames();
        ExprBinder exprs = new ExprBinder(source.scope(), context, aggregates);
        aggregates.forbidIn("WHERE");
        Rel rel = source.rel();
        if (block.where().isPresent()) {
            rel = new Rel.Filter(rel, exprs.condition(block.where().get(), "WHERE"));
        }
        aggregates.forbidIn("GROUP BY");
        List<Scalar> keys = groupKeys(block, source.scope(), exprs);
        aggregates.allow();
        bindItems(block.projection().items(), source.scope(), exprs);
        int width = columns.size();
        List<Rel.SortKey> sort = new ArrayList<>();
        for (Query.Sort key : ordering.keys()) {
            sort.add(sortKey(key, block.projection().isDistinct(), exprs, width));
        }
        List<Integer> distinctOn = distinctOn(block.projection().distinctOn(), sort, exprs, width);
        Optional<Scalar> having =
                block.grouping().having().map(expr -> exprs.condition(expr, "HAVING"));
        having.ifPresent(condition -> WindowBinder.reject(
                condition, "HAVING", block.grouping().having().get().position()));
        UnaryOperator<Scalar> grouped = scalar -> scalar;
        if (!keys.isEmpty() || !aggregates.aggregates().isEmpty() || having.isPresent()) {
            locking.forbidWith(keys.isEmpty() ? "aggregate functions" : "GROUP BY clause");
            Stream.of(columns, having.stream().toList(), aggregates.sets().arguments())
                    .flatMap(List::stream)
                    .forEach(scalar -> addDetermined(scalar, source.scope(), keys));
            Grouping grouping = new Grouping(keys, aggregates);
            grouped = grouping::rewrite;
            columns.replaceAll(grouping::rewrite);
            having = having.map(grouping::rewrite);
            rel = new Rel.Group(
                    ordered(rel, aggregates.order()), keys, List.copyOf(aggregates.aggregates()));
        }
        if (having.isPresent()) {
            rel = new Rel.Filter(rel, having.get());
        }
        List<Rel.Locked> locked = new ArrayList<>();
        source.locked().forEach(target -> locked.add(target.keyedIn(columns)));
        rel = aggregates.sets().extract(rel, columns, grouped);
        rel = new Rel.Project(rel, List.copyOf(columns));
        if (block.projection().isDistinct()) {
            locking.forbidWith("DISTINCT clause");
            rel = new Rel.Distinct(rel);
        }
        if (!distinctOn.isEmpty()) {
            locking.forbidWith("DISTINCT clause");
            rel = firstOfEach(rel, distinctOn, sort);
        }
        return finish(rel, ordering, sort, locked, width);
    }

    /** The columns of DISTINCT ON; 42P10 unless ORDER BY begins with them. */
    private List<Integer> distinctOn(
            List<Expr> keys, List<Rel.SortKey> sort, ExprBinder exprs, int width) {
        List<Integer> places =
                keys.stream().map(key -> sortColumn(key, exprs, width)).toList();
        TreeSet<Integer> missing = new TreeSet<>(places);
        for (Rel.SortKey key : sort) {
            if (!missing.isEmpty() && !places.contains(key.index())) {
                throw new SqlException(
                        SqlState.INVALID_COLUMN_REFERENCE,
                        "SELECT DISTINCT ON expressions must match initial ORDER BY expressions",
                        Positions.start(keys.get(places.indexOf(missing.first()))));
            }
            missing.remove(key.index());
        }
        return places;
    }

    /** Of the rows with equal {@code keys}, the first one in the order {@code sort}. */
    private static Rel firstOfEach(Rel rel, List<Integer> keys, List<Rel.SortKey> sort) {
        List<Scalar> all = Rels.columns(rel);
        Scalar.WindowCall number = new Scalar.WindowCall(
                "row_number",
                List.of(),
                keys.stream().map(all::get).toList(),
                sort.stream()
                        .map(key -> new Scalar.WindowOrder(
                                all.get(key.index()), key.isDescending(), key.isNullsFirst()))
                        .toList(),
                WindowFrame.standard(),
                SqlType.INT8);
        Scalar isFirst = new Scalar.Call(
                Operators.comparison(Expr.BinaryOperator.EQ, Kind.INT8),
                List.of(
                        new Scalar.Column(all.size(), SqlType.INT8, "row_number"),
                        new Scalar.Constant(1L, SqlType.INT8)));
        return new Rel.Project(new Rel.Filter(new Rel.Window(rel, List.of(number)), isFirst), all);
    }

    /** The rows as aggregates want them; the keys of the order stand behind the columns. */
    private static Rel ordered(Rel rel, List<Scalar.WindowOrder> order) {
        if (order.isEmpty()) {
            return rel;
        }
        List<Scalar> all = Rels.columns(rel);
        List<Rel.SortKey> keys = new ArrayList<>();
        for (Scalar.WindowOrder key : order) {
            keys.add(new Rel.SortKey(all.size(), key.isDescending(), key.isNullsFirst()));
            all.add(key.scalar());
        }
        return new Rel.Sort(new Rel.Project(rel, all), keys);
    }

    private BoundStatement.Select finish(
            Rel unordered,
            Query.Ordering ordering,
            List<Rel.SortKey> sort,
            List<Rel.Locked> locked,
            int width) {
        Rel rel = sort.isEmpty() ? unordered : new Rel.Sort(unordered, sort);
        // Between the sort and the limit, so that only the rows that the limit takes are locked.
        if (!locked.isEmpty()) {
            rel = new Rel.Lock(rel, List.copyOf(locked));
        }
        Optional<Scalar> limit = count(ordering.limit(), "LIMIT");
        Optional<Scalar> offset = count(ordering.offset(), "OFFSET");
        if (limit.isPresent() || offset.isPresent()) {
            rel = new Rel.Limit(rel, limit, offset);
        }
        if (columns.size() > width) {
            List<Scalar> kept = new ArrayList<>(width);
            for (int i = 0; i < width; i++) {
                kept.add(new Scalar.Column(
                        i, columns.get(i).type(), outputs.get(i).name()));
            }
            rel = new Rel.Project(rel, kept);
        }
        return new BoundStatement.Select(rel, List.copyOf(outputs));
    }

    private void bindItems(List<Query.Item> items, Scope scope, ExprBinder exprs) {
        for (Query.Item item : items) {
            switch (item) {
                case Query.Star star -> {
                    for (Scalar.Column column : scope.expand(star)) {
                        aggregates.met(column, star.position());
                        add(column, column.name());
                    }
                }
                case Query.Value(Expr expr, Optional<String> alias) -> {
                    Scalar scalar =
                            isOpen ? exprs.bind(expr) : settled(exprs, expr, nextOutputType());
                    add(scalar, alias.orElseGet(() -> OutputNames.of(expr)));
                }
            }
        }
    }

    /** The type of the next output if it has none of its own. */
    private SqlType nextOutputType() {
        return columns.size() < targets.size()
                ? targets.get(columns.size()).base()
                : SqlType.STRING;
    }

    /** The expression, as {@code type} if it has no type yet. */
    private static Scalar settled(ExprBinder exprs, Expr expr, SqlType type) {
        Scalar scalar = exprs.bind(expr);
        return scalar.type().kind() == Kind.UNKNOWN
                ? exprs.coercion().implicit(scalar, type, expr.position()).orElse(scalar)
                : scalar;
    }

    private void add(Scalar scalar, String name) {
        columns.add(scalar);
        outputs.add(new Output(name, scalar.type()));
    }

    /** A key may be an expression, a number of an output column, or an output column's name. */
    private static List<Scalar> groupKeys(Query.Block select, Scope scope, ExprBinder exprs) {
        List<Scalar> keys = new ArrayList<>();
        for (Expr key : select.grouping().keys()) {
            if (key instanceof Expr.IntegerLiteral literal) {
                keys.add(output(select, literal, scope, exprs));
                continue;
            }
            Expr meant = key;
            if (key instanceof Expr.ColumnName name
                    && name.qualifiers().isEmpty()
                    && scope.own(name).isEmpty()) {
                meant = aliased(select, name).orElse(key);
            }
            // Parentheses around keys make no row. Source: PostgreSQL 15 manual, "GROUPING SETS".
            for (Expr part : key instanceof Expr.Row row ? row.items() : List.of(meant)) {
                keys.add(settled(exprs, part, SqlType.STRING));
            }
        }
        return keys;
    }

    /**
     * A column has one value per group if its table's primary key is among the {@code keys}, so it
     * becomes a key too. Source: PostgreSQL 15 manual, SELECT, "GROUP BY Clause".
     */
    private void addDetermined(Scalar scalar, Scope scope, List<Scalar> keys) {
        if (keys.contains(scalar)) {
            return;
        }
        if (scalar instanceof Scalar.Column column
                && scope.isDetermined(column, keys, context.parameters().isOfStoredText())) {
            keys.add(column);
        }
        Scalars.children(scalar).forEach(child -> addDetermined(child, scope, keys));
    }

    /** The item of the select list with this alias; 42702 if several differ. */
    private static Optional<Expr> aliased(Query.Block select, Expr.ColumnName name) {
        List<Expr> found = new ArrayList<>();
        for (Query.Item item : select.projection().items()) {
            if (item instanceof Query.Value value
                    && value.alias().equals(Optional.of(name.column()))) {
                found.add(value.expr());
            }
        }
        if (found.stream().map(Unparser::unparse).distinct().count() > 1) {
            throw new SqlException(
                    SqlState.AMBIGUOUS_COLUMN,
                    "GROUP BY \"" + name.column() + "\" is ambiguous",
                    name.position());
        }
        return found.stream().findFirst();
    }

    /** The output column with a number in GROUP BY. A star counts as all of its columns. */
    private static Scalar output(
            Query.Block select, Expr.IntegerLiteral literal, Scope scope, ExprBinder exprs) {
        String digits = literal.digits();
        int left = digits.length() > 6 ? 0 : Integer.parseInt(digits);
        for (Query.Item item : select.projection().items()) {
            switch (item) {
                case Query.Star star -> {
                    for (Scalar.Column column : scope.expand(star)) {
                        if (--left == 0) {
                            return column;
                        }
                    }
                }
                case Query.Value value -> {
                    if (--left == 0) {
                        return settled(exprs, value.expr(), SqlType.STRING);
                    }
                }
            }
        }
        throw noSuchPosition(literal, "GROUP BY");
    }

    private static SqlException noSuchPosition(Expr.IntegerLiteral literal, String clause) {
        return new SqlException(
                SqlState.INVALID_COLUMN_REFERENCE,
                clause + " position " + literal.digits() + " is not in select list",
                literal.position());
    }

    private Rel.SortKey sortKey(Query.Sort sort, boolean isDistinct, ExprBinder exprs, int width) {
        int index = sortColumn(sort.expr(), exprs, width);
        if (isDistinct && index >= width) {
            throw new SqlException(
                    SqlState.INVALID_COLUMN_REFERENCE,
                    "for SELECT DISTINCT, ORDER BY expressions must appear in select list",
                    Positions.start(sort.expr()));
        }
        boolean isNullsFirst = sort.isNullsFirst().orElse(!sort.isDescending());
        return new Rel.SortKey(index, sort.isDescending(), isNullsFirst);
    }

    private int sortColumn(Expr expr, ExprBinder exprs, int width) {
        if (expr instanceof Expr.IntegerLiteral literal) {
            String digits = literal.digits();
            int number = digits.length() > 6 ? 0 : Integer.parseInt(digits);
            if (number < 1 || number > width) {
                throw noSuchPosition(literal, "ORDER BY");
            }
            return number - 1;
        }
        if (expr instanceof Expr.ColumnName name && name.qualifiers().isEmpty()) {
            int index = outputIndex(name);
            if (index >= 0) {
                return index;
            }
        }
        Scalar scalar = settled(exprs, expr, SqlType.STRING);
        int index = columns.indexOf(scalar);
        if (index >= 0) {
            return index;
        }
        columns.add(scalar);
        return columns.size() - 1;
    }

    /** The output called {@code name}, -1 if none; 42702 if two differ. */
    private int outputIndex(Expr.ColumnName name) {
        int found = -1;
        for (int i = 0; i < outputs.size(); i++) {
            if (outputs.get(i).name().equals(name.column())) {
                if (found >= 0 && !columns.get(found).equals(columns.get(i))) {
                    throw new SqlException(
                            SqlState.AMBIGUOUS_COLUMN,
                            "ORDER BY \"" + name.column() + "\" is ambiguous",
                            name.position());
                }
                found = found < 0 ? i : found;
            }
        }
        return found;
    }

    private Optional<Scalar> count(Optional<Expr> expr, String clause) {
        if (expr.isEmpty()) {
            return Optional.empty();
        }
        ExprBinder exprs = new ExprBinder(
                context.emptyScope(), context.parameters(), AggregateCollector.none(clause));
        Scalar bound = exprs.bind(expr.get());
        int position = expr.get().position();
        return Optional.of(exprs.coercion()
                .implicit(bound, SqlType.INT8, position)
                .orElseThrow(() -> new SqlException(
                        SqlState.DATATYPE_MISMATCH,
                        "argument of " + clause + " must be type int, not type "
                                + bound.type().kind().sqlName(),
                        position)));
    }

    /** Expressions over a group's output: its keys, then its aggregates. */
    private record Grouping(List<Scalar> keys, AggregateCollector aggregates) {
        Scalar rewrite(Scalar scalar) {
            int key = keys.indexOf(scalar);
            if (key >= 0) {
                return new Scalar.Column(key, scalar.type(), Scalars.text(scalar));
            }
            if (scalar instanceof Scalar.AggregateResult aggregate) {
                return new Scalar.Column(
                        keys.size() + aggregate.index(),
                        aggregate.type(),
                        "agg" + (aggregate.index() + 1));
            }
            if (scalar instanceof Scalar.Column column) {
                throw new SqlException(
                        SqlState.GROUPING_ERROR,
                        "column \"" + column.name()
                                + "\" must appear in the GROUP BY clause or be used in an"
                                + " aggregate function",
                        aggregates.position(column));
            }
            return Scalars.mapChildren(scalar, this::rewrite);
        }
    }
}
