package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.RowFunctions;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.scalar.SharedOperands;
import io.biplane.sql.typing.Coercion;

import java.util.ArrayList;
import java.util.List;

/**
 * Binds rows of values. A comparison such as {@code (a, b) < (1, 2)} becomes comparisons of the
 * values. The planner finds spans of keys in them. Source: PostgreSQL 15 manual §9.24.5.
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
        return expr instanceof Expr.InList in
                        && in.operand() instanceof Expr.Row
                        && in.items().stream().anyMatch(Expr.Row.class::isInstance)
                || expr instanceof Expr.IsDistinct is
                        && is.left() instanceof Expr.Row
                        && is.right() instanceof Expr.Row
                || expr instanceof Expr.Between between
                        && between.range().operand() instanceof Expr.Row
                || expr instanceof Expr.Binary binary
                        && binary.left() instanceof Expr.Row
                        && binary.right() instanceof Expr.Row
                        && binary.operator().isComparison();
    }

    /** A row as a value, or a condition that {@link #isAbout} accepts. */
    Scalar bind(Expr expr) {
        if (expr instanceof Expr.Binary binary) {
            List<Scalar> left = values(binary.left());
            return compare(binary.operator(), left, binary.right(), binary.position());
        }
        if (expr instanceof Expr.InList in) {
            SharedOperands shared = new SharedOperands();
            List<Scalar> operand = shared.share(values(in.operand()));
            Scalar any = Scalars.joined(
                    in.items().stream()
                            .map(item -> compare(BinaryOperator.EQ, operand, item, in.position()))
                            .toList(),
                    (left, right) -> Coercion.fold(new Scalar.Or(left, right)));
            return shared.around(in.isNegated() ? ExprBinder.not(any) : any);
        }
        if (expr instanceof Expr.IsDistinct is) {
            return isDistinct(is);
        }
        return expr instanceof Expr.Between between
                ? between(between)
                : row(values(expr), expr.position());
    }

    private Scalar row(List<Scalar> values, int position) {
        List<Scalar> fields = values.stream()
                .map(value -> exprs.sameType(List.of(value), "ROW", position).get(0))
                .toList();
        return new Scalar.Call(
                RowFunctions.row(
                        fields.stream().map(field -> field.type().kind()).toList()),
                fields);
    }

    private Scalar isDistinct(Expr.IsDistinct is) {
        List<Scalar> left = values(is.left());
        List<Scalar> right = values(is.right());
        checkWidths(left, right, is.position());
        List<Scalar> differences = new ArrayList<>();
        for (int i = 0; i < left.size(); i++) {
            List<Scalar> sides = exprs.sameType(
                    List.of(left.get(i), right.get(i)), "IS DISTINCT FROM", is.position());
            differences.add(
                    new Scalar.Call(Operators.isDistinct(sides.get(0).type().kind()), sides));
        }
        Scalar any = Scalars.joined(differences, Scalar.Or::new);
        return is.isNegated() ? ExprBinder.not(any) : any;
    }

    private Scalar between(Expr.Between between) {
        Expr.Range range = between.range();
        SharedOperands shared = new SharedOperands();
        List<Scalar> operand = shared.share(values(range.operand()));
        int position = between.position();
        Scalar result = inRange(operand, range.low(), range.high(), position);
        if (between.isSymmetric()) {
            result = new Scalar.Or(result, inRange(operand, range.high(), range.low(), position));
        }
        return shared.around(between.isNegated() ? ExprBinder.not(result) : result);
    }

    private Scalar inRange(List<Scalar> operand, Expr low, Expr high, int position) {
        return new Scalar.And(
                compare(BinaryOperator.GE, operand, low, position),
                compare(BinaryOperator.LE, operand, high, position));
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

    private List<Scalar> values(Expr row) {
        return exprs.bind(((Expr.Row) row).items());
    }

    private static void checkWidths(List<Scalar> left, List<Scalar> right, int position) {
        if (left.size() != right.size()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "unequal number of entries in row expressions",
                    position);
        }
        if (left.isEmpty()) {
            throw new SqlException(
                    SqlState.FEATURE_NOT_SUPPORTED, "cannot compare rows of zero length", position);
        }
        BindingContext.checkCount(left.size(), "compared fields", position);
    }

    private Scalar compare(BinaryOperator operator, List<Scalar> left, Expr other, int position) {
        return other instanceof Expr.Row
                ? compare(operator, left, values(other), position)
                : exprs.operator(operator, row(left, position), exprs.bind(other), position);
    }

    /** {@code left operator right}, field by field. */
    Scalar compare(BinaryOperator operator, List<Scalar> left, List<Scalar> right, int position) {
        checkWidths(left, right, position);
        List<Scalar> all = new ArrayList<>(left);
        all.addAll(right);
        checkRepeated(all, "comparison of rows", position);
        int last = left.size() - 1;
        SharedOperands shared = new SharedOperands();
        List<Scalar> first = shared.share(left);
        List<Scalar> second = shared.share(right);
        Scalar rest = exprs.operator(operator, first.get(last), second.get(last), position);
        for (int i = last - 1; i >= 0; i--) {
            rest = Coercion.fold(next(operator, first.get(i), second.get(i), position, rest));
        }
        return shared.around(rest);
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
