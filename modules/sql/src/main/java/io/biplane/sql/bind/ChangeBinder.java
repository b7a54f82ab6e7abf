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
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.typing.Coercion;
import io.biplane.sql.typing.Parameters;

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
        FromBinder.Bound target = target(insert.table(), Optional.empty());
        TableDescriptor table = changed(target, insert.table());
        List<Integer> given = givenOrdinals(insert, table);
        Rel source;
        if (insert.source() instanceof Statement.FromSelect select
                && select.select().body() instanceof Query.Values values
                && select.select()
                        .equals(new Statement.Select(List.of(), values, Query.Ordering.NONE))) {
            source = values(values, table, given, insert.columns());
        } else if (insert.source() instanceof Statement.FromSelect select) {
            source = fromSelect(select.select(), table, given, insert);
        } else {
            given = List.of();
            source = new Rel.Values(List.of(row(table, given, List.of())));
        }
        List<Integer> conflictTarget = conflictTarget(insert.conflictTarget(), table);
        // A generated key means a new row. Rows restored from another simulation may have that key
        // already, and neither of the two rows may be lost silently.
        boolean mustBeNew = generatesKeys(source, table)
                && (insert.onConflict() == ConflictAction.OVERWRITE
                        || table.indexes().stream().noneMatch(IndexDescriptor::isUnique));
        return new BoundStatement.Insert(
                table,
                source,
                mustBeNew ? ConflictAction.FAIL : insert.onConflict(),
                mustBeNew ? List.of() : conflictTarget,
                given,
                returning(insert.returning(), target));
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

    /** Source: PostgreSQL 15 manual, INSERT, "unique index inference". */
    private static List<Integer> conflictTarget(List<Name> columns, TableDescriptor table) {
        List<Integer> target = columns.stream()
                .map(column -> ordinal(table, column))
                .distinct()
                .sorted()
                .toList();
        boolean isUnique = table.isKeyedBy(target)
                || table.indexes().stream().anyMatch(index -> index.isUniqueOver(target));
        if (!target.isEmpty() && !isUnique) {
            throw new SqlException(
                    SqlState.INVALID_COLUMN_REFERENCE,
                    "there is no unique or exclusion constraint matching the ON CONFLICT specification",
                    columns.get(0).position());
        }
        return target;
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

    private static int ordinal(TableDescriptor table, Name column) {
        return table.ordinal(column.text())
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"" + column.text() + "\" of relation \"" + table.name()
                                + "\" does not exist",
                        column.position()));
    }

    private static SqlException assignedTwice(SqlState state, Name column) {
        return new SqlException(
                state,
                "multiple assignments to the same column \"" + column.text() + "\"",
                column.position());
    }

    private Rel values(
            Query.Values values, TableDescriptor table, List<Integer> given, List<Name> columns) {
        ExprBinder exprs = new ExprBinder(Scope.EMPTY, context, AggregateCollector.none("VALUES"));
        ValuesBinder.checkWidth(values.rows());
        List<List<Scalar>> rows = new ArrayList<>(values.rows().size());
        for (List<Expr> row : values.rows()) {
            checkWidth(row, given, columns);
            List<Scalar> bound = new ArrayList<>(row.size());
            for (int i = 0; i < row.size(); i++) {
                bound.add(value(exprs, row.get(i), table.column(given.get(i))));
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

    private Scalar value(ExprBinder exprs, Expr expr, ColumnDescriptor column) {
        if (expr instanceof Expr.Default) {
            return defaultValue(column);
        }
        return exprs.coercion().assign(exprs.bind(expr), column, expr.position());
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

    private Scalar defaultValue(ColumnDescriptor column) {
        if (column.defaultSql().isEmpty()) {
            return new Scalar.Constant(Null.NULL, column.type().base());
        }
        return bindDefault(parse(column.defaultSql().get()), column, context.parameters());
    }

    /** An expression that a descriptor holds as text. */
    static Expr parse(String sql) {
        Statement.Select select =
                (Statement.Select) SqlParser.parse("SELECT " + sql).statement();
        Query.Block block = (Query.Block) select.body();
        return ((Query.Value) block.projection().items().get(0)).expr();
    }

    /** A DEFAULT expression: no columns, assignable to {@code column}. */
    static Scalar bindDefault(Expr expr, ColumnDescriptor column, Parameters parameters) {
        ExprBinder exprs = new ExprBinder(
                Scope.EMPTY, parameters, AggregateCollector.none("DEFAULT expressions"));
        return exprs.coercion().assign(exprs.bind(expr), column, expr.position());
    }

    private Rel fromSelect(
            Statement.Select select,
            TableDescriptor table,
            List<Integer> given,
            Statement.Insert insert) {
        BoundStatement.Select bound = new QueryBinder(context).bind(select);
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
            values.add(coercion.assign(
                    column, table.column(given.get(i)), insert.table().position()));
        }
        return new Rel.Project(bound.rel(), row(table, given.subList(0, width), values));
    }

    private static TableDescriptor changed(FromBinder.Bound target, Query.TableName name) {
        return TableNames.changed(((Rel.Table) target.rel()).table(), name);
    }

    BoundStatement update(Statement.Update update) {
        FromBinder.Bound target = target(update.table(), update.alias());
        TableDescriptor table = changed(target, update.table());
        ExprBinder exprs =
                new ExprBinder(target.scope(), context, AggregateCollector.none("UPDATE"));
        List<BoundStatement.Set> sets = new ArrayList<>();
        for (Statement.Assignment assignment : update.assignments()) {
            int ordinal = ordinal(table, assignment.column());
            if (sets.stream().anyMatch(set -> set.ordinal() == ordinal)) {
                throw assignedTwice(SqlState.SYNTAX_ERROR, assignment.column());
            }
            Scalar value = value(exprs, assignment.value(), table.column(ordinal));
            sets.add(new BoundStatement.Set(ordinal, value));
        }
        return new BoundStatement.Update(
                table,
                filtered(target, update.where()),
                sets,
                returning(update.returning(), target));
    }

    BoundStatement delete(Statement.Delete delete) {
        FromBinder.Bound target = target(delete.table(), delete.alias());
        return new BoundStatement.Delete(
                changed(target, delete.table()),
                filtered(target, delete.where()),
                returning(delete.returning(), target));
    }

    private Rel filtered(FromBinder.Bound target, Optional<Expr> where) {
        if (where.isEmpty()) {
            return target.rel();
        }
        ExprBinder exprs =
                new ExprBinder(target.scope(), context, AggregateCollector.none("WHERE"));
        return new Rel.Filter(target.rel(), exprs.condition(where.get(), "WHERE"));
    }

    private Returning returning(List<Query.Item> items, FromBinder.Bound target) {
        ExprBinder exprs = new ExprBinder(
                target.scope(), context.parameters(), AggregateCollector.none("RETURNING"));
        List<Scalar> columns = new ArrayList<>();
        List<Output> outputs = new ArrayList<>();
        for (Query.Item item : items) {
            if (item instanceof Query.Star star) {
                for (Scalar.Column column : target.scope().expand(star)) {
                    columns.add(column);
                    outputs.add(new Output(column.name(), column.type()));
                }
            } else {
                Query.Value value = (Query.Value) item;
                Scalar scalar = exprs.bind(value.expr());
                if (scalar.type().kind() == Kind.UNKNOWN) {
                    scalar = exprs.coercion()
                            .implicit(
                                    scalar,
                                    io.biplane.sql.types.SqlType.STRING,
                                    value.expr().position())
                            .orElse(scalar);
                }
                columns.add(scalar);
                String name = value.alias().orElseGet(() -> OutputNames.of(value.expr()));
                outputs.add(new Output(name, scalar.type()));
            }
        }
        return new Returning(columns, outputs);
    }
}
