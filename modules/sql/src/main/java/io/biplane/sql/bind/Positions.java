package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;

import java.util.List;
import java.util.function.IntUnaryOperator;

/** Where errors about a query's columns point to. Source: PostgreSQL's {@code exprLocation}. */
final class Positions {
    private Positions() {}

    /**
     * Where the expression of column {@code index} begins; the query itself if that is not clear.
     */
    static int column(Query.Arm arm, int index) {
        if (arm.query().body() instanceof Query.Values values) {
            return start(values.rows().get(0).get(index));
        }
        if (!(arm.query().body() instanceof Query.Block block)) {
            return arm.position();
        }
        List<Query.Item> items = block.projection().items();
        for (int i = 0; i <= index && i < items.size(); i++) {
            if (items.get(i) instanceof Query.Star star) {
                return star.position();
            }
        }
        return index < items.size()
                ? start(((Query.Value) items.get(index)).expr())
                : arm.position();
    }

    /** Where each of {@code exprs} begins. */
    static IntUnaryOperator starts(List<Expr> exprs) {
        return index -> start(exprs.get(index));
    }

    /** The first character of an expression, whose own position may be that of its operator. */
    static int start(Expr expr) {
        Expr first = expr;
        while (true) {
            switch (first) {
                case Expr.Binary binary -> first = binary.left();
                case Expr.IsTest is -> first = is.operand();
                case Expr.Like like -> first = like.operand();
                case Expr.InList in -> first = in.operand();
                case Expr.Quantified quantified -> first = quantified.operand();
                case Expr.Subscript subscript -> first = subscript.array();
                case Expr.Slice slice -> first = slice.array();
                case Expr.Between between -> first = between.range().operand();
                case Expr.IsDistinct is -> first = is.left();
                case Expr.Literal _,
                        Expr.ColumnName _,
                        Expr.Placeholder _,
                        Expr.Default _,
                        Expr.Unary _,
                        Expr.FunctionCall _,
                        Expr.Case _,
                        Expr.Cast _,
                        Expr.Subquery _,
                        Expr.Exists _,
                        Expr.Row _,
                        Expr.ArrayLiteral _,
                        Expr.Field _,
                        Expr.ArrayQuery _,
                        Expr.Collate _,
                        Expr.Aggregated _,
                        Expr.Windowed _ -> {
                    return first.position();
                }
            }
        }
    }
}
