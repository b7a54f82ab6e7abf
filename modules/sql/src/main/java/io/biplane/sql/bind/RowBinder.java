package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.typing.Coercion;

import java.util.ArrayList;
import java.util.List;

/**
 * Comparisons of rows of values, {@code (a, b) < (1, 2)}, as comparisons of the values. The planner
 * finds spans of keys in them. Source: PostgreSQL 15 manual §9.24.5.
 */
final class RowBinder {
    /** Most nodes in a comparison of rows: each operand stands twice in what comes of it. */
    private static final int SIZE_MAX = 10_000;

    private final ExprBinder exprs;

    RowBinder(ExprBinder exprs) {
        this.exprs = exprs;
    }

    /** Whether {@code expr} compares rows. */
    static boolean isAbout(Expr expr) {
        return expr instanceof Expr.InList in && in.operand() instanceof Expr.Row
                || expr instanceof Expr.Binary binary
                        && binary.left() instanceof Expr.Row
                        && binary.right() instanceof Expr.Row
                        && binary.operator().isComparison();
    }

    /** The condition; 0A000 for a row that is not compared with rows. */
    Scalar bind(Expr expr) {
        if (expr instanceof Expr.Binary binary) {
            List<Scalar> left = values(binary.left());
            return compare(binary.operator(), left, binary.right(), binary.position());
        }
        if (expr instanceof Expr.InList in) {
            List<Scalar> operand = values(in.operand());
            Scalar any = Scalars.joined(
                    in.items().stream()
                            .map(item -> compare(BinaryOperator.EQ, operand, item, in.position()))
                            .toList(),
                    (left, right) -> Coercion.fold(new Scalar.Or(left, right)));
            return in.isNegated() ? ExprBinder.not(any) : any;
        }
        throw Unsupported.ROW_VALUE.at(expr.position()).toException();
    }

    /**
     * 54001 if operands are too large to stand several times: nested, they would grow without end.
     */
    static void checkRepeated(List<Scalar> operands, String what, int position) {
        if (operands.stream().mapToLong(Scalars::size).sum() > SIZE_MAX) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX, what + " is too large", position);
        }
    }

    private List<Scalar> values(Expr expr) {
        if (expr instanceof Expr.Row row) {
            return exprs.bind(row.items());
        }
        throw Unsupported.ROW_WITH_OTHER.at(expr.position()).toException();
    }

    private Scalar compare(BinaryOperator operator, List<Scalar> left, Expr row, int position) {
        List<Scalar> right = values(row);
        if (left.size() != right.size()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "unequal number of entries in row expressions",
                    position);
        }
        List<Scalar> all = new ArrayList<>(left);
        all.addAll(right);
        checkRepeated(all, "comparison of rows", position);
        int last = left.size() - 1;
        Scalar rest = exprs.operator(operator, left.get(last), right.get(last), position);
        for (int i = last - 1; i >= 0; i--) {
            rest = Coercion.fold(next(operator, left.get(i), right.get(i), position, rest));
        }
        return rest;
    }

    /** The comparison of {@code left} and {@code right}, before {@code rest}, which comes after. */
    private Scalar next(
            BinaryOperator operator, Scalar left, Scalar right, int position, Scalar rest) {
        if (operator == BinaryOperator.NE) {
            return new Scalar.Or(exprs.operator(operator, left, right, position), rest);
        }
        Scalar equal = exprs.operator(BinaryOperator.EQ, left, right, position);
        Scalar both = Coercion.fold(new Scalar.And(equal, rest));
        if (operator == BinaryOperator.EQ) {
            return both;
        }
        boolean isBelow = operator == BinaryOperator.LT || operator == BinaryOperator.LE;
        BinaryOperator strict = isBelow ? BinaryOperator.LT : BinaryOperator.GT;
        return new Scalar.Or(exprs.operator(strict, left, right, position), both);
    }
}
