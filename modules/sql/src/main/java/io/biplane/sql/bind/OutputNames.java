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
        return switch (expr) {
            case Expr.ColumnName column -> column.column();
            case Expr.FunctionCall call -> call.name().substring(call.name().lastIndexOf('.') + 1);
            case Expr.Cast cast ->
                isNamed(cast.operand())
                        ? of(cast.operand())
                        : TypeNames.isBuiltIn(cast.type())
                                ? TypeNames.resolve(cast.type()).kind().sqlName()
                                : cast.type()
                                        .name()
                                        .substring(cast.type().name().lastIndexOf('.') + 1);
            case Expr.Field field -> field.name();
            case Expr.Subquery subquery -> of(subquery.query().body());
            case Expr.Row _ -> "row";
            case Expr.Collate collate -> of(collate.operand());
            case Expr.Aggregated aggregated -> aggregated.call().name();
            case Expr.Windowed windowed -> of(windowed.call());
            case Expr.Case _ -> "case";
            case Expr.Exists _ -> "exists";
            case Expr.ArrayQuery _ -> "array";
            case Expr.Literal _,
                    Expr.Placeholder _,
                    Expr.Default _,
                    Expr.Unary _,
                    Expr.Binary _,
                    Expr.IsTest _,
                    Expr.IsDistinct _,
                    Expr.Between _,
                    Expr.InList _,
                    Expr.Like _,
                    Expr.ArrayLiteral _,
                    Expr.Subscript _,
                    Expr.Slice _,
                    Expr.Quantified _ -> "?column?";
        };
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
