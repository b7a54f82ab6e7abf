package io.biplane.sql.scalar;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Powers;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;

/**
 * Logarithms, roots and trigonometry. As in CockroachDB, a FLOAT outside a function's domain gives
 * NaN or an infinity, and a DECIMAL result has 20 digits. The FLOAT overload comes first, so an
 * integer takes it. Source: CockroachDB docs, "Functions and Operators".
 */
@NullMarked
final class MathFunctions {
    private static final MathContext RESULT = new MathContext(20, RoundingMode.HALF_UP);

    /** Beyond it, 1 + x² is x² in a double. */
    private static final double LARGE = 0x1p28;

    private final List<Function> all = new ArrayList<>();

    private MathFunctions() {}

    static List<Function> all() {
        MathFunctions functions = new MathFunctions();
        functions.trigonometry();
        functions.logarithms();
        functions.others();
        return functions.all;
    }

    private void trigonometry() {
        add("pi", Kind.FLOAT8, _ -> Math.PI);
        ofFloat("degrees", StrictMath::toDegrees);
        ofFloat("radians", StrictMath::toRadians);
        ofAngle("sin", StrictMath::sin);
        ofAngle("cos", StrictMath::cos);
        ofAngle("tan", StrictMath::tan);
        ofAngle("cot", x -> 1 / StrictMath.tan(x));
        toAngle("asin", StrictMath::asin);
        toAngle("acos", StrictMath::acos);
        toAngle("atan", StrictMath::atan);
        add(
                "atan2",
                Kind.FLOAT8,
                a -> StrictMath.atan2(real(a[0]), real(a[1])),
                Kind.FLOAT8,
                Kind.FLOAT8);
        add(
                "atan2d",
                Kind.FLOAT8,
                a -> StrictMath.toDegrees(StrictMath.atan2(real(a[0]), real(a[1]))),
                Kind.FLOAT8,
                Kind.FLOAT8);
        ofFloat("sinh", StrictMath::sinh);
        ofFloat("cosh", StrictMath::cosh);
        ofFloat("tanh", StrictMath::tanh);
        // The JDK has no inverses of these. The forms with log1p keep their digits near 0.
        ofFloat(
                "asinh",
                x -> Math.copySign(
                        Math.abs(x) > LARGE
                                ? lnOfTwice(Math.abs(x))
                                : StrictMath.log1p(
                                        Math.abs(x) + x * x / (1 + StrictMath.sqrt(1 + x * x))),
                        x));
        ofFloat(
                "acosh",
                x -> x < 1
                        ? Double.NaN
                        : x > LARGE
                                ? lnOfTwice(x)
                                : StrictMath.log1p(x - 1 + StrictMath.sqrt((x - 1) * (x + 1))));
        ofFloat("atanh", x -> (StrictMath.log1p(x) - StrictMath.log1p(-x)) / 2);
    }

    private void logarithms() {
        ofNumber("exp", StrictMath::exp, Powers::exp);
        ofNumber("ln", StrictMath::log, x -> Powers.ln(positive(x)));
        ofNumber("log", StrictMath::log10, x -> logarithm(BigDecimal.TEN, x));
        add("log", Kind.FLOAT8, a -> logarithm(real(a[0]), real(a[1])), Kind.FLOAT8, Kind.FLOAT8);
        add(
                "log",
                Kind.DECIMAL,
                a -> a[0] instanceof BigDecimal base && a[1] instanceof BigDecimal x
                        ? rounded(logarithm(base, x))
                        : decimal(logarithm(real(a[0]), real(a[1]))),
                Kind.DECIMAL,
                Kind.DECIMAL);
        ofNumber("sqrt", x -> StrictMath.sqrt(radicand(x)), x -> {
            radicand(x.signum());
            return x.round(MathContext.DECIMAL128).sqrt(MathContext.DECIMAL128);
        });
        ofNumber("cbrt", StrictMath::cbrt, Powers::cbrt);
    }

    private void others() {
        add("sign", Kind.FLOAT8, a -> Math.signum(real(a[0])) + 0.0, Kind.FLOAT8);
        add(
                "sign",
                Kind.DECIMAL,
                a -> a[0] instanceof BigDecimal x
                        ? BigDecimal.valueOf(x.signum())
                        : decimal(Math.signum(real(a[0]))),
                Kind.DECIMAL);
        add(
                "round",
                Kind.FLOAT8,
                a -> Double.isFinite(real(a[0]))
                        ? BigDecimal.valueOf(real(a[0]))
                                .setScale(
                                        Math.clamp((Long) a[1], -400, 400), RoundingMode.HALF_EVEN)
                                .doubleValue()
                        : a[0],
                Kind.FLOAT8,
                Kind.INT8);
        for (Kind kind : List.of(Kind.FLOAT8, Kind.DECIMAL)) {
            add("isnan", Kind.BOOL, a -> a[0] instanceof Double x && x.isNaN(), kind);
        }
    }

    private void add(String name, Kind result, Function.Body body, Kind... parameters) {
        all.add(Function.strict(name, List.of(parameters), SqlType.of(result), body));
    }

    private void ofFloat(String name, DoubleUnaryOperator body) {
        add(name, Kind.FLOAT8, a -> body.applyAsDouble(real(a[0])), Kind.FLOAT8);
    }

    /** With its variant in degrees, whose name ends in d. */
    private void ofAngle(String name, DoubleUnaryOperator body) {
        ofFloat(name, body);
        ofFloat(name + "d", body.compose(StrictMath::toRadians));
    }

    private void toAngle(String name, DoubleUnaryOperator body) {
        ofFloat(name, body);
        ofFloat(name + "d", body.andThen(StrictMath::toDegrees));
    }

    /** A DECIMAL that is NaN or infinite is a {@code Double}, and goes by the FLOAT overload. */
    private void ofNumber(
            String name, DoubleUnaryOperator ofFloat, UnaryOperator<BigDecimal> ofDecimal) {
        ofFloat(name, ofFloat);
        add(
                name,
                Kind.DECIMAL,
                a -> a[0] instanceof BigDecimal x
                        ? rounded(ofDecimal.apply(x))
                        : decimal(ofFloat.applyAsDouble(real(a[0]))),
                Kind.DECIMAL);
    }

    private static double real(Object number) {
        return ((Number) number).doubleValue();
    }

    private static Object decimal(double number) {
        return Double.isFinite(number) ? rounded(BigDecimal.valueOf(number)) : (Object) number;
    }

    /** Without trailing zeros, as a quotient. */
    private static BigDecimal rounded(BigDecimal number) {
        BigDecimal stripped = number.round(RESULT).stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }

    private static double lnOfTwice(double x) {
        return StrictMath.log(x) + StrictMath.log(2);
    }

    private static double logarithm(double base, double x) {
        checkPositive(base);
        checkPositive(x);
        return StrictMath.log10(x) / StrictMath.log10(base);
    }

    private static BigDecimal logarithm(BigDecimal base, BigDecimal x) {
        BigDecimal divisor = Powers.ln(positive(base));
        if (divisor.signum() == 0) {
            throw DataErrors.divisionByZero();
        }
        return Powers.ln(positive(x)).divide(divisor, MathContext.DECIMAL128);
    }

    private static BigDecimal positive(BigDecimal x) {
        checkPositive(x.signum());
        return x;
    }

    private static void checkPositive(double x) {
        if (x <= 0) {
            throw new SqlException(
                    SqlState.INVALID_ARGUMENT_FOR_LOGARITHM,
                    "cannot take logarithm of " + (x == 0 ? "zero" : "a negative number"));
        }
    }

    private static double radicand(double x) {
        if (x < 0) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "cannot take square root of a negative number");
        }
        return x;
    }
}
