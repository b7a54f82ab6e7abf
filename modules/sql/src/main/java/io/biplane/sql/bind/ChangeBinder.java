package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.bind.BoundStatement.Returning;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.relation.ColumnOrigin;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.typing.Coercion;
import io.biplane.sql.typing.Parameters;
import io.biplane.sql.typing.UserTypes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Binds INSERT, UPSERT, UPDATE and DELETE. */
final class ChangeBinder {
    private final BindingContext context;

    ChangeBinder(BindingContext context) {
        this.context = context;
    }

    BoundStatement insert(Statement.Insert insert) {
        FromBinder.Bound target = target(insert.table(), insert.alias());
        TableDescriptor table = changed(target, insert.table());
        List<Integer> given = givenOrdinals(insert, table);
        Rel source;
        switch (insert.source()) {
            case Statement.FromSelect select
            when select.select().body() instanceof Query.Values values
                    && select.select()
                            .equals(new Statement.Select(List.of(), values, Query.Ordering.NONE)) ->
                source = values(values, table, given, insert);
            case Statement.FromSelect(Statement.Select select) ->
                source = fromSelect(select, table, given, insert);
            case Statement.DefaultValues _ -> {
                given = List.of();
                source = new Rel.Values(List.of(row(table, given, List.of())));
            }
        }
        ConflictBinder conflicts =
                new ConflictBinder(context, table, target.scope(), insert.conflict());
        List<Integer> arbiters = conflicts.arbiters();
        Optional<BoundStatement.ConflictUpdate> update = conflicts.update();
        ConflictAction action = insert.conflict().action();
        // A generated key means a new row. Rows restored from another simulation may have that key
        // already, and neither of the two rows may be lost silently.
        boolean mustBeNew = update.isEmpty()
                && generatesKeys(source, table)
                && (action == ConflictAction.OVERWRITE
                        || table.indexes().stream().noneMatch(IndexDescriptor::isUnique));
        List<Integer> updated = action == ConflictAction.OVERWRITE
                ? given.stream()
                        .filter(ordinal -> !table.declaredKey().contains(ordinal))
                        .toList()
                : update.map(one -> one.assigned().ordinals()).orElse(List.of());
        return new BoundStatement.Insert(
                table,
                source,
                mustBeNew ? ConflictAction.FAIL : action,
                arbiters,
                given,
                update,
                returning(insert.returning(), target),
                ConstraintBinder.ofInsert(context, table, updated));
    }

    /** Whether a key column of every row comes from {@code unique_rowid()}. */
    private static boolean generatesKeys(Rel source, TableDescriptor table) {
        List<List<Scalar>> rows = source instanceof Rel.Values values
                ? values.rows()
                : List.of(((Rel.Project) source).columns());
        return rows.stream()
                .allMatch(row -> IntStream.range(0, row.size())
                        .anyMatch(i -> row.get(i) instanceof Scalar.RowId && table.isKeyColumn(i)));
    }

    private FromBinder.Bound target(Query.TableName name, Optional<String> alias) {
        return new FromBinder(context)
                .table(name, alias.map(text -> new Query.Alias(text, List.of())));
    }

    private static List<Integer> givenOrdinals(Statement.Insert insert, TableDescriptor table) {
        if (insert.columns().isEmpty()) {
            return table.visibleOrdinals();
        }
        List<Integer> ordinals = new ArrayList<>();
        for (Name column : insert.columns()) {
            int ordinal = ordinal(table, column);
            if (ordinals.contains(ordinal)) {
                throw assignedTwice(SqlState.DUPLICATE_COLUMN, column);
            }
            ordinals.add(ordinal);
        }
        return ordinals;
    }

    static int ordinal(TableDescriptor table, Name column) {
        return table.ordinal(column.text())
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"" + column.text() + "\" of relation \"" + table.name()
                                + "\" does not exist",
                        column.position()));
    }

    static SqlException assignedTwice(SqlState state, Name column) {
        return new SqlException(
                state,
                "multiple assignments to the same column \"" + column.text() + "\"",
                column.position());
    }

    private Rel values(
            Query.Values values,
            TableDescriptor table,
            List<Integer> given,
            Statement.Insert insert) {
        ExprBinder exprs = new ExprBinder(Scope.EMPTY, context, AggregateCollector.none("VALUES"));
        ValuesBinder.checkWidth(values.rows());
        List<List<Scalar>> rows = new ArrayList<>(values.rows().size());
        for (List<Expr> row : values.rows()) {
            checkWidth(row, given, insert.columns());
            List<Scalar> bound = new ArrayList<>(row.size());
            for (int i = 0; i < row.size(); i++) {
                Expr expr = row.get(i);
                ColumnDescriptor column = table.column(given.get(i));
                Scalar value = value(exprs, expr, column);
                if (!(expr instanceof Expr.Default)) {
                    IdentityColumns.checkInsert(table, column, expr.position());
                }
                bound.add(value);
            }
            rows.add(row(table, given.subList(0, row.size()), bound));
        }
        return new Rel.Values(rows);
    }

    /** With an implicit column list trailing columns may be missing. */
    private static void checkWidth(List<Expr> row, List<Integer> given, List<Name> columns) {
        if (row.size() > given.size() || !columns.isEmpty() && row.size() < given.size()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "INSERT has " + (row.size() > given.size() ? "more" : "fewer")
                            + " expressions than target columns, " + row.size()
                            + " expressions for " + given.size() + " targets",
                    row.size() > given.size()
                            ? Positions.start(row.get(given.size()))
                            : columns.get(row.size()).position());
        }
    }

    Scalar value(ExprBinder exprs, Expr expr, ColumnDescriptor column) {
        if (expr instanceof Expr.Default) {
            return defaultValue(column);
        }
        return exprs.assigned(expr, column);
    }

    /** A whole row: the given values, and defaults for the other columns. */
    private List<Scalar> row(TableDescriptor table, List<Integer> given, List<Scalar> values) {
        List<Scalar> row = new ArrayList<>(table.columns().size());
        for (int i = 0; i < table.columns().size(); i++) {
            int index = given.indexOf(i);
            row.add(index >= 0 ? values.get(index) : defaultValue(table.column(i)));
        }
        return row;
    }

    Scalar defaultValue(ColumnDescriptor column) {
        if (column.defaultSql().isEmpty()) {
            return new Scalar.Constant(Null.NULL, column.type().base());
        }
        return bindDefault(parse(column.defaultSql().get()), column, context.parameters());
    }

    /** An expression that a descriptor holds as text. */
    static Expr parse(String sql) {
        return SqlParser.expression(sql);
    }

    /** A DEFAULT expression: no columns, assignable to {@code column}. */
    static Scalar bindDefault(Expr expr, ColumnDescriptor column, Parameters parameters) {
        ExprBinder exprs = new ExprBinder(
                Scope.EMPTY, parameters, AggregateCollector.none("DEFAULT expressions"));
        UserTypes ofStatement = parameters.userTypes();
        parameters.useTypes(UserTypes.among(List.of(column.type())));
        Scalar value = exprs.assigned(expr, column);
        parameters.useTypes(ofStatement);
        return value;
    }

    private Rel fromSelect(
            Statement.Select select,
            TableDescriptor table,
            List<Integer> given,
            Statement.Insert insert) {
        BoundStatement.Select bound = new QueryBinder(context)
                .bindInto(
                        select,
                        given.stream()
                                .map(ordinal -> table.column(ordinal).type())
                                .toList());
        int width = bound.outputs().size();
        boolean isListImplicit = insert.columns().isEmpty();
        if (width > given.size() || !isListImplicit && width < given.size()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "INSERT has " + (width > given.size() ? "more" : "fewer")
                            + " expressions than target columns, " + width + " expressions for "
                            + given.size() + " targets",
                    insert.table().position());
        }
        Coercion coercion = new Coercion(context.parameters());
        List<Scalar> values = new ArrayList<>(width);
        for (int i = 0; i < width; i++) {
            Output output = bound.outputs().get(i);
            Scalar column = new Scalar.Column(i, output.type(), output.name());
            ColumnDescriptor target = table.column(given.get(i));
            int position = insert.table().position();
            IdentityColumns.checkInsert(table, target, position);
            values.add(coercion.assign(column, target, position));
        }
        return new Rel.Project(bound.rel(), row(table, given.subList(0, width), values));
    }

    private static TableDescriptor changed(FromBinder.Bound target, Query.TableName name) {
        return TableNames.changed(((Rel.Table) target.rel()).table(), name);
    }

    BoundStatement update(Statement.Update update) {
        FromBinder.Bound target = new FromBinder(context)
                .hinted(target(update.table(), update.alias()), update.index());
        TableDescriptor table = changed(target, update.table());
        FromBinder.Bound source =
                limited(source(target, update.from(), update.where()), update.ordering());
        BoundStatement.Assigned assigned = new AssignmentBinder(
                        context, table, source.rel(), source.scope())
                .bind(update.assignments());
        return new BoundStatement.Update(
                table,
                assigned,
                returning(update.returning(), source),
                ConstraintBinder.ofUpdate(context, table, assigned.ordinals()));
    }

    BoundStatement delete(Statement.Delete delete) {
        FromBinder.Bound target = new FromBinder(context)
                .hinted(target(delete.table(), delete.alias()), delete.index());
        TableDescriptor table = changed(target, delete.table());
        FromBinder.Bound source =
                limited(source(target, delete.using(), delete.where()), delete.ordering());
        return new BoundStatement.Delete(
                table,
                source.rel(),
                returning(delete.returning(), source),
                ConstraintBinder.ofDelete(context, table));
    }

    /** The rows to change, each followed by the columns of {@code others}. */
    private FromBinder.Bound source(
            FromBinder.Bound target, Optional<Query.Source> others, Optional<Expr> where) {
        if (others.isEmpty()) {
            FromBinder.Bound rows = new FromBinder(context).withWriteTimes(target);
            return new FromBinder.Bound(filtered(rows.rel(), rows.scope(), where), rows.scope());
        }
        FromBinder.Bound from = new FromBinder(context).bind(others);
        Scope scope = target.scope().join(from.scope());
        return new FromBinder.Bound(
                JoinedTarget.of(
                        (Rel.Table) target.rel(), from.rel(), scope, condition(scope, where)),
                scope);
    }

    private FromBinder.Bound limited(FromBinder.Bound source, Query.Ordering ordering) {
        return ordering.limit().isEmpty()
                ? source
                : new FromBinder.Bound(
                        new QueryBinder(context).ordered(source.rel(), source.scope(), ordering),
                        source.scope());
    }

    Rel filtered(Rel rel, Scope scope, Optional<Expr> where) {
        return condition(scope, where)
                .<Rel>map(condition -> new Rel.Filter(rel, condition))
                .orElse(rel);
    }

    private Optional<Scalar> condition(Scope scope, Optional<Expr> where) {
        return where.map(expr -> new ExprBinder(scope, context, AggregateCollector.none("WHERE"))
                .condition(expr, "WHERE"));
    }

    private Returning returning(List<Query.Item> items, FromBinder.Bound target) {
        ExprBinder exprs = new ExprBinder(
                target.scope(), context.parameters(), AggregateCollector.none("RETURNING"));
        List<Scalar> columns = new ArrayList<>();
        List<Output> outputs = new ArrayList<>();
        for (Query.Item item : items) {
            switch (item) {
                case Query.Star star -> {
                    for (Scalar.Column column : target.scope().expand(star)) {
                        columns.add(column);
                        outputs.add(new Output(column.name(), column.type()));
                    }
                }
                case Query.Value(Expr expr, Optional<String> alias) -> {
                    Scalar scalar = exprs.bind(expr);
                    if (context.hasWriteTimes()
                            && Scalars.any(
                                    scalar,
                                    node -> node instanceof Scalar.Column column
                                            && column.name().equals(Rel.WriteTimes.COLUMN))) {
                        throw Unsupported.CLAUSE
                                .at(expr.position(), Rel.WriteTimes.COLUMN)
                                .toException();
                    }
                    if (scalar.type().kind() == Kind.UNKNOWN) {
                        scalar = exprs.coercion()
                                .implicit(
                                        scalar,
                                        io.biplane.sql.types.SqlType.STRING,
                                        expr.position())
                                .orElse(scalar);
                    }
                    columns.add(scalar);
                    String name = alias.orElseGet(() -> OutputNames.of(expr));
                    outputs.add(new Output(name, scalar.type()));
                }
            }
        }
        return new Returning(
                columns, outputs, columns.isEmpty() ? List.of() : ColumnOrigin.of(target.rel()));
    }
}
