package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.scalar.SessionNeed;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.typing.Parameters;
import io.biplane.sql.typing.UserTypes;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The query of a changefeed, bound to one version of its table. Its scalars read a row of the table
 * followed by the value of {@code event_op()}.
 *
 * @param columns by name
 */
@NullMarked
public record ChangefeedQuery(SortedMap<String, Scalar> columns, Optional<Scalar> filter) {
    private static final String EVENT_OP = "event_op()";

    /** @param select has been parsed as the query of a changefeed */
    public static ChangefeedQuery bind(Statement.Select select, TableDescriptor table) {
        Query.Block block = (Query.Block) select.body();
        Query.Table source = (Query.Table) block.from().orElseThrow();
        Scope scope = Scope.of(
                        table,
                        List.of(),
                        source.alias()
                                .map(Query.Alias::name)
                                .orElse(source.name().table()))
                .withHidden(EVENT_OP, SqlType.STRING);
        Parameters parameters = new Parameters(0, List.of());
        parameters.useTypes(UserTypes.among(
                table.columns().stream().map(ColumnDescriptor::type).toList()));
        ExprBinder exprs =
                new ExprBinder(scope, parameters, AggregateCollector.none("changefeeds"));
        TreeMap<String, Scalar> columns = new TreeMap<>();
        for (Query.Item item : block.projection().items()) {
            switch (item) {
                case Query.Star star ->
                    scope.expand(star).forEach(column -> add(columns, column.name(), column));
                case Query.Value(Expr expr, Optional<String> alias) ->
                    add(
                            columns,
                            alias.orElseGet(() -> OutputNames.of(expr)),
                            checked(exprs.bind(expr), expr, parameters));
            }
        }
        return new ChangefeedQuery(
                columns,
                block.where()
                        .map(where -> checked(exprs.condition(where, "WHERE"), where, parameters)));
    }

    /** A name that is taken gets a number. */
    private static void add(TreeMap<String, Scalar> columns, String name, Scalar value) {
        String free = name;
        for (int number = 1; columns.containsKey(free); number++) {
            free = name + "_" + number;
        }
        columns.put(free, value);
    }

    private static Scalar checked(Scalar bound, Expr written, Parameters parameters) {
        if (parameters.need() != SessionNeed.NONE
                || Scalars.any(
                        bound, node -> Scalars.isVolatile(node) || node instanceof Scalar.Now)) {
            throw SqlError.unsupported(
                            "a function that depends on more than its row in a changefeed",
                            "Use the row's columns, constants and immutable functions.",
                            Positions.start(written))
                    .toException();
        }
        return bound;
    }

    /** The value of a call, if it is of {@code event_op()} in the query of a changefeed. */
    static Optional<Scalar> eventOp(Expr.FunctionCall call, Scope scope) {
        return call.name().equals("event_op") && call.arguments().isEmpty()
                ? scope.own(new Expr.ColumnName(List.of(), EVENT_OP, call.position()))
                        .map(column -> column)
                : Optional.empty();
    }
}
