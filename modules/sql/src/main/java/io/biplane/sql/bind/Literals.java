package io.biplane.sql.bind;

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
        return switch (expr) {
            case Expr.IntegerLiteral literal -> integer(literal);
            case Expr.StringLiteral literal ->
                new Scalar.Constant(literal.value(), SqlType.UNKNOWN);
            case Expr.NullLiteral _ -> new Scalar.Constant(Null.NULL, SqlType.UNKNOWN);
            case Expr.BoolLiteral literal -> new Scalar.Constant(literal.value(), SqlType.BOOL);
            case Expr.DecimalLiteral literal -> {
                Object value = Kind.DECIMAL.parse(literal.text());
                yield new Scalar.Constant(value, SqlType.DECIMAL);
            }
            case Expr.BytesLiteral literal -> {
                Object value = Bytes.fromHex(literal.hexDigits());
                yield new Scalar.Constant(value, SqlType.BYTES);
            }
        };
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
