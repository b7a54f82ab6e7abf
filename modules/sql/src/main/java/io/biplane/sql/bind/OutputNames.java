package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.typing.TypeNames;

/** What output columns without an alias are called. */
final class OutputNames {
    private OutputNames() {}

    /**
     * The name of an output column that has no alias. Source: PostgreSQL's {@code FigureColname}.
     */
    static String of(Expr expr) {
        if (expr instanceof Expr.ColumnName column) {
            return column.column();
        }
        if (expr instanceof Expr.FunctionCall call) {
            return call.name().substring(call.name().lastIndexOf('.') + 1);
        }
        if (expr instanceof Expr.Cast cast) {
            return isNamed(cast.operand())
                    ? of(cast.operand())
                    : TypeNames.isBuiltIn(cast.type())
                            ? TypeNames.resolve(cast.type()).kind().sqlName()
                            : cast.type().name().substring(cast.type().name().indexOf('.') + 1);
        }
        if (expr instanceof Expr.Field field) {
            return field.name();
        }
        if (expr instanceof Expr.Subquery subquery) {
            return of(subquery.query().body());
        }
        if (expr instanceof Expr.Row) {
            return "row";
        }
        if (expr instanceof Expr.Collate collate) {
            return of(collate.operand());
        }
        if (expr instanceof Expr.Aggregated aggregated) {
            return aggregated.call().name();
        }
        if (expr instanceof Expr.Windowed windowed) {
            return of(windowed.call());
        }
        return expr instanceof Expr.Case
                ? "case"
                : expr instanceof Expr.Exists
                        ? "exists"
                        : expr instanceof Expr.ArrayQuery ? "array" : "?column?";
    }

    /**
     * Whether a chain of casts has something with a name below it; otherwise the last type counts.
     */
    private static boolean isNamed(Expr expr) {
        return expr instanceof Expr.Cast cast
                ? isNamed(cast.operand())
                : !of(expr).equals("?column?");
    }

    /** A subquery's value is called as its column is. */
    private static String of(Query.Body body) {
        return body instanceof Query.Block block
                        && block.projection().items().get(0) instanceof Query.Value value
                ? value.alias().orElseGet(() -> of(value.expr()))
                : "?column?";
    }
}
