package io.biplane.sql.bind;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

/** Literals as constants. */
final class Literals {
    private Literals() {}

    static Scalar bind(Expr.Literal expr) {
        if (expr instanceof Expr.IntegerLiteral literal) {
            return integer(literal);
        }
        if (expr instanceof Expr.StringLiteral literal) {
            return new Scalar.Constant(literal.value(), SqlType.UNKNOWN);
        }
        if (expr instanceof Expr.NullLiteral) {
            return new Scalar.Constant(Null.NULL, SqlType.UNKNOWN);
        }
        if (expr instanceof Expr.BoolLiteral literal) {
            return new Scalar.Constant(literal.value(), SqlType.BOOL);
        }
        if (expr instanceof Expr.DecimalLiteral literal) {
            Object value = Kind.DECIMAL.parse(literal.text());
            return new Scalar.Constant(value, SqlType.DECIMAL);
        }
        if (expr instanceof Expr.BytesLiteral literal) {
            Object value = Bytes.fromHex(literal.hexDigits());
            return new Scalar.Constant(value, SqlType.BYTES);
        }
        throw InvariantViolation.noCase(expr);
    }

    /** Digits beyond 64 bits make a decimal. */
    private static Scalar integer(Expr.IntegerLiteral literal) {
        String digits = literal.digits();
        try {
            return new Scalar.Constant(Long.parseLong(digits), SqlType.INT8);
        } catch (NumberFormatException tooLarge) {
            return new Scalar.Constant(Kind.DECIMAL.parse(digits), SqlType.DECIMAL);
        }
    }
}
