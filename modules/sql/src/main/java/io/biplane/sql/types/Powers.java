package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * The operator {@code ^}, and the exponentials and logarithms of decimals. Source of the errors and
 * scales: PostgreSQL 15's {@code numeric_power}.
 */
@NullMarked
public final class Powers {
    /** Significant digits that a decimal result has at least. */
    private static final int DIGITS = 16;

    private static final int SCALE_MAX = 1_000;
    /** Digits before the point. Our choice: it bounds the time that the series take. */
    private static final int WEIGHT_MAX = 2_600;
    /** Digits that are computed beyond those of the result. */
    private static final int GUARD = 25;
    /** The most that {@link BigDecimal#pow(int, MathContext)} takes. */
    private static final BigDecimal WHOLE_MAX = BigDecimal.valueOf(999_999_999);

    private static final BigDecimal TWO = BigDecimal.valueOf(2);

    /** For the functions, whose callers round to 20 digits. */
    private static final MathContext WORKING = new MathContext(60);

    private Powers() {}

    /** As in CockroachDB, the result is an integer, or fails with 22003 as for {@code 2 ^ -1}. */
    static long ofIntegers(long base, long exponent) {
        checkDefined(base, exponent, true);
        if (base >= -1 && base <= 1) {
            return exponent == 0 ? 1 : exponent % 2 == 0 ? base * base : base;
        }
        try {
            return Math.powExact(base, Math.toIntExact(exponent));
        } catch (ArithmeticException noInteger) {
            throw DataErrors.outOfRange("integer");
        }
    }

    /** The natural logarithm of a positive number. */
    public static BigDecimal ln(BigDecimal x) {
        BigDecimal excess = x.subtract(BigDecimal.ONE);
        // So close to 1, the logarithm equals the excess in more digits than a result has.
        return excess.signum() == 0 || excess.scale() - excess.precision() > GUARD
                ? excess
                : ln(x, WORKING);
    }

    public static BigDecimal exp(BigDecimal x) {
        double weight = x.round(WORKING).doubleValue() / StrictMath.log(10);
        if (weight > WEIGHT_MAX) {
            throw DataErrors.outOfRange("decimal");
        }
        return weight < -WEIGHT_MAX ? BigDecimal.ZERO : exp(x.round(WORKING), WORKING);
    }

    public static BigDecimal cbrt(BigDecimal x) {
        return x.signum() == 0
                ? x
                : exp(ln(x.abs()).divide(BigDecimal.valueOf(3), WORKING), WORKING)
                        .multiply(BigDecimal.valueOf(x.signum()));
    }

    static double ofFloats(double base, double exponent) {
        if (base == 1 || base == -1 && Double.isInfinite(exponent)) {
            return 1;
        }
        if (!Double.isNaN(base) && !Double.isNaN(exponent)) {
            checkDefined(base, exponent, exponent == Math.rint(exponent));
        }
        double result = StrictMath.pow(base, exponent);
        boolean isLost = Double.isInfinite(result) || result == 0 && base != 0;
        if (isLost && Double.isFinite(base) && Double.isFinite(exponent)) {
            throw DataErrors.outOfRange("float8");
        }
        return result;
    }

    private static void checkDefined(double baseSign, double exponentSign, boolean isWhole) {
        if (baseSign == 0 && exponentSign < 0 || baseSign < 0 && !isWhole) {
            throw new SqlException(
                    SqlState.INVALID_ARGUMENT_FOR_POWER,
                    baseSign == 0
                            ? "zero raised to a negative power is undefined"
                            : "a negative number raised to a non-integer power yields a complex result");
        }
    }

    static Object ofDecimals(Object left, Object right) {
        if (!(left instanceof BigDecimal base && right instanceof BigDecimal exponent)) {
            double result = ofFloats(((Number) left).doubleValue(), ((Number) right).doubleValue());
            return Double.isFinite(result) ? BigDecimal.valueOf((long) result) : (Object) result;
        }
        boolean isWhole = Datums.withoutTrailingZeros(exponent).scale() <= 0;
        checkDefined(base.signum(), exponent.signum(), isWhole);
        int least = Math.min(SCALE_MAX, Math.max(DIGITS, base.scale()));
        if (base.signum() == 0) {
            return BigDecimal.valueOf(exponent.signum() == 0 ? 1 : 0).setScale(least);
        }
        // The exponent magnifies an error in the logarithm by its own digits.
        int lost = Math.max(0, exponent.precision() - exponent.scale());
        if (lost > WEIGHT_MAX) {
            throw DataErrors.outOfRange("decimal exponent");
        }
        double weight =
                ln(base.abs(), new MathContext(GUARD + lost)).multiply(exponent).doubleValue()
                        / StrictMath.log(10);
        if (weight > WEIGHT_MAX) {
            throw DataErrors.outOfRange("decimal");
        }
        boolean isSmallWhole = isWhole && exponent.abs().compareTo(WHOLE_MAX) <= 0;
        int scale = isSmallWhole
                ? least
                : (int) Math.min(
                        SCALE_MAX,
                        Math.max(
                                DIGITS - (double) (long) weight,
                                Math.max(base.scale(), exponent.scale())));
        if (weight < -scale - 2) {
            return BigDecimal.ZERO.setScale(scale);
        }
        MathContext digits = new MathContext((int) weight + scale + GUARD + lost);
        BigDecimal magnitude = isSmallWhole
                ? base.abs().round(digits).pow(exponent.intValue(), digits)
                : exp(ln(base.abs(), digits).multiply(exponent, digits), digits);
        boolean isNegative = base.signum() < 0 && exponent.toBigInteger().testBit(0);
        return (isNegative ? magnitude.negate() : magnitude).setScale(scale, RoundingMode.HALF_UP);
    }

    /** Halley's method, which triples the correct digits with each step. */
    private static BigDecimal ln(BigDecimal number, MathContext digits) {
        BigDecimal x = number.round(digits);
        int weight = x.precision() - x.scale() - 1;
        BigDecimal y =
                BigDecimal.valueOf(StrictMath.log(x.scaleByPowerOfTen(-weight).doubleValue())
                        + weight * StrictMath.log(10));
        for (int correct = 9; correct < digits.getPrecision(); correct *= 3) {
            BigDecimal guess = exp(y, digits);
            y = y.add(x.subtract(guess).multiply(TWO).divide(x.add(guess), digits), digits);
        }
        return y;
    }

    /** Taylor's series for x / 2^k, squared k times. */
    private static BigDecimal exp(BigDecimal x, MathContext digits) {
        int halvings = x.toBigInteger().abs().bitLength() + GUARD;
        MathContext wide = new MathContext(digits.getPrecision() + halvings);
        BigDecimal small = x.divide(TWO.pow(halvings), wide);
        BigDecimal sum = BigDecimal.ONE;
        BigDecimal term = BigDecimal.ONE;
        for (int n = 1;
                term.signum() != 0 && term.scale() - term.precision() < wide.getPrecision();
                n++) {
            term = term.multiply(small, wide).divide(BigDecimal.valueOf(n), wide);
            sum = sum.add(term, wide);
        }
        for (int i = 0; i < halvings; i++) {
            sum = sum.multiply(sum, wide);
        }
        return sum.round(digits);
    }
}
