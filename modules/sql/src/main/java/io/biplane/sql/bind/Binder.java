package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.scalar.SessionNeed;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.typing.Parameters;
import io.biplane.sql.typing.UserTypes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Binds statements against a catalog snapshot. */
public final class Binder {
    /**
     * What binding found.
     *
     * @param named the tables the statement refers to; a system table if it asks its session
     * @param parameterTypes of {@code $1} …
     */
    public record Result(
            BoundStatement statement,
            List<TableDescriptor> named,
            ObjectUses objects,
            List<SqlType> parameterTypes) {
        /** All descriptors that it depends on. */
        public List<TableDescriptor> tables() {
            return objects.indirect().isEmpty()
                    ? named
                    : Stream.concat(
                                    named.stream(),
                                    objects.indirect().stream().map(ObjectUses.Indirect::object))
                            .toList();
        }
    }

    private Binder() {}

    /**
     * Binds in {@code defaultdb}.
     *
     * @param parameterCount highest placeholder in the text
     * @param declared types the client declared for the first placeholders, UNKNOWN where it did
     *     not
     */
    public static Result bind(
            Statement.Plannable statement,
            CatalogSnapshot catalog,
            int parameterCount,
            List<SqlType> declared) {
        return bind(
                statement,
                catalog,
                SearchPath.of(DatabaseDescriptor.DEFAULT.name()),
                new Parameters(parameterCount, declared));
    }

    /** The same by {@code path}, with {@code parameters}, none of which is settled yet. */
    public static Result bind(
            Statement.Plannable statement,
            CatalogSnapshot catalog,
            SearchPath path,
            Parameters parameters) {
        BindingContext context = BindingContext.of(catalog, path, parameters);
        BoundStatement bound;
        try {
            bound = bind(statement, context);
        } catch (SqlException failure) {
            if (failure.error().state() != SqlState.UNDEFINED_COLUMN
                    || !failure.error().message().contains(Rel.WriteTimes.COLUMN)) {
                throw failure;
            }
            // Only a statement that names this column pays for it.
            context = BindingContext.of(catalog, path, parameters);
            context.addWriteTimes();
            bound = bind(statement, context);
        }
        return new Result(
                bound,
                tables(context, parameters.need()),
                context.names().uses(),
                parameters.settled());
    }

    /** A question to the session counts as a look into a system table. */
    private static List<TableDescriptor> tables(BindingContext context, SessionNeed need) {
        if (need == SessionNeed.NONE) {
            return context.tables();
        }
        List<TableDescriptor> tables = new ArrayList<>(context.tables());
        tables.add(
                need == SessionNeed.USERS
                        ? CatalogTables.users()
                        : need == SessionNeed.CATALOG
                                ? CatalogTables.relations()
                                : CatalogTables.settings());
        return List.copyOf(tables);
    }

    static BoundStatement bind(Statement.Plannable statement, BindingContext context) {
        return switch (statement) {
            case Statement.Select select -> new QueryBinder(context).bind(select);
            case Statement.SplitPoints points -> new SplitPointsBinder(context, points).bind();
            case Statement.WithChanges with -> WithChangesBinder.bind(with, context);
            case Statement.Insert insert -> new ChangeBinder(context).insert(insert);
            case Statement.Update update -> new ChangeBinder(context).update(update);
            case Statement.Delete delete -> new ChangeBinder(context).delete(delete);
        };
    }

    /**
     * The text to store for a column's DEFAULT expression; 42703, 42804 and the like if it does not
     * fit.
     */
    public static String defaultSql(Expr expr, ColumnDescriptor column, TextSettings settings) {
        return StoredExpressions.text(
                expr,
                settings,
                (value, parameters) -> ChangeBinder.bindDefault(value, column, parameters));
    }

    /** The stored DEFAULT expression of a column that has one. */
    public static Scalar columnDefault(ColumnDescriptor column) {
        return ChangeBinder.bindDefault(
                ChangeBinder.parse(column.defaultSql().orElseThrow()),
                column,
                new Parameters(0, List.of()));
    }

    /**
     * The column's DEFAULT as a session computes it, if that is one value for all rows of a
     * statement, and another session may compute another.
     */
    public static Optional<Scalar> defaultOfSession(
            ColumnDescriptor column, TextSettings settings) {
        return column.defaultSql()
                .map(sql -> ChangeBinder.bindDefault(
                        ChangeBinder.parse(sql), column, new Parameters(0, List.of(), settings)))
                .filter(value -> !Scalars.any(value, Scalars::isVolatile)
                        && (Scalars.any(value, Evaluator::isOfSession)
                                || !value.equals(columnDefault(column))));
    }

    /** The predicate of one of {@code table}'s indexes, over its columns. */
    public static Scalar indexPredicate(TableDescriptor table, String sql) {
        return indexPredicate(table, ChangeBinder.parse(sql), new Parameters(0, List.of()));
    }

    private static Scalar indexPredicate(TableDescriptor table, Expr expr, Parameters parameters) {
        Scope scope = Scope.ofStored(table);
        AggregateCollector aggregates = AggregateCollector.none("index predicates");
        return new ExprBinder(scope, parameters, aggregates).condition(expr, "WHERE");
    }

    /**
     * The text to store for the predicate of an index; 42703, 42804 and the like if it does not
     * fit.
     */
    public static String indexPredicateSql(
            Expr expr, TableDescriptor table, TextSettings settings) {
        String sql = StoredExpressions.text(
                expr, settings, (where, parameters) -> indexPredicate(table, where, parameters));
        Scalar stored = indexPredicate(table, sql);
        SqlError mutable = SqlError.of(
                        SqlState.INVALID_OBJECT_DEFINITION,
                        "functions in index predicate must be marked IMMUTABLE")
                .at(expr.position());
        if (Scalars.any(stored, Binder::isMutable)) {
            throw mutable.toException();
        }
        // Casts of constants are folded, so their dependence on the session shows only in the
        // value.
        if (!stored.equals(indexPredicate(table, expr, new Parameters(0, List.of(), settings)))) {
            throw mutable.hint("Write the constant in the type of its column, for example"
                            + " TIMESTAMPTZ '2026-01-01 12:00+01'.")
                    .toException();
        }
        return sql;
    }

    /** Whether a node can give another result for the same row. */
    static boolean isMutable(Scalar node) {
        return node instanceof Scalar.Now
                || node instanceof Scalar.RowId
                || Evaluator.isOfSession(node);
    }

    /** The stored ON UPDATE expression of a column that has one. */
    public static Scalar onUpdate(ColumnDescriptor column) {
        return columnDefault(column.withDefault(column.onUpdateSql()));
    }

    /** An expression without columns and placeholders as a value of {@code type}; for EXECUTE. */
    public static Scalar constant(Expr expr, SqlType type, TextSettings settings) {
        if (type.kind().isUserDefined() && expr instanceof Expr.StringLiteral literal) {
            // The plan parses it: the enum may have more labels by now.
            return new Scalar.Constant(literal.value(), SqlType.STRING);
        }
        Parameters none = new Parameters(0, List.of(), settings);
        none.useTypes(UserTypes.among(List.of(type)));
        ExprBinder exprs =
                new ExprBinder(Scope.EMPTY, none, AggregateCollector.none("EXECUTE parameters"));
        Scalar bound = exprs.bind(expr);
        return exprs.coercion()
                .implicit(bound, type, expr.position())
                .or(() -> Types.conversion(bound.type().kind(), type.kind())
                        .filter(found -> found.context() != Conversion.Context.EXPLICIT)
                        .map(found -> new Scalar.Cast(bound, type.base(), true)))
                .orElseThrow(() -> new SqlException(
                        SqlState.DATATYPE_MISMATCH,
                        "expected parameter of type " + type.kind().sqlName() + ", found type "
                                + bound.type().kind().sqlName(),
                        expr.position()));
    }

    /**
     * An expression that names no column, with the type that it has by itself.
     *
     * @param clause where it stands, for messages
     */
    public static Scalar constant(Expr expr, String clause, TextSettings settings) {
        Parameters none = new Parameters(0, List.of(), settings);
        return new ExprBinder(Scope.EMPTY, none, AggregateCollector.none(clause)).bind(expr);
    }
}
