package io.biplane.sql.types;

import io.biplane.sql.types.AggregateSignature.Accumulator;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * The statistical aggregates. All follow from the count and the sums of x, y and their products.
 * The sums are exact, so a result depends neither on the order of rows nor on their distribution.
 * Source: PostgreSQL 15 manual §9.21, with CockroachDB's result types.
 */
@NullMarked
public final class Moments implements Accumulator {
    /** The places in {@link #sums}. */
    private static final int N = 0;

    private static final int X = 1;
    private static final int XX = 2;
    private static final int Y = 3;
    private static final int YY = 4;
    private static final int XY = 5;

    /** @param countMin fewer rows give NULL */
    private record Statistic(String name, int countMin, Function<Moments, Object> result) {}

    private static final List<Statistic> OF_VALUES = List.of(
            new Statistic("sqrdiff", 1, m -> m.mean(m.xx())),
            new Statistic("var_pop", 1, m -> m.ofPopulation(m.xx())),
            new Statistic("var_samp", 2, m -> m.ofSample(m.xx())),
            new Statistic("variance", 2, m -> m.ofSample(m.xx())),
            new Statistic("stddev_pop", 1, m -> root(m.ofPopulation(m.xx()))),
            new Statistic("stddev_samp", 2, m -> root(m.ofSample(m.xx()))),
            new Statistic("stddev", 2, m -> root(m.ofSample(m.xx()))));

    private static final List<Statistic> OF_PAIRS = List.of(
            new Statistic("covar_pop", 1, m -> m.ofPopulation(m.xy())),
            new Statistic("covar_samp", 2, m -> m.ofSample(m.xy())),
            new Statistic("corr", 1, m -> ratio(m.xy(), root(m.xx().multiply(m.yy())))),
            new Statistic("regr_avgx", 1, m -> m.mean(m.sums[X])),
            new Statistic("regr_avgy", 1, m -> m.mean(m.sums[Y])),
            new Statistic("regr_sxx", 1, m -> m.mean(m.xx())),
            new Statistic("regr_syy", 1, m -> m.mean(m.yy())),
            new Statistic("regr_sxy", 1, m -> m.mean(m.xy())),
            new Statistic("regr_slope", 1, m -> ratio(m.xy(), m.xx())),
            new Statistic(
                    "regr_intercept",
                    1,
                    m -> ratio(
                            m.sums[Y].multiply(m.sums[XX]).subtract(m.sums[X].multiply(m.sums[XY])),
                            m.xx())),
            new Statistic(
                    "regr_r2",
                    1,
                    m -> m.yy().signum() == 0
                            ? ratio(m.xx(), m.xx())
                            : ratio(m.xy().pow(2), m.xx().multiply(m.yy()))),
            new Statistic("regr_count", 0, m -> m.sums[N].longValue()));

    private final Statistic statistic;
    private final Kind result;
    private final BigDecimal[] sums = new BigDecimal[XY + 1];
    private boolean isFinite = true;

    private Moments(Statistic statistic, Kind result) {
        this.statistic = statistic;
        this.result = result;
        Arrays.fill(sums, BigDecimal.ZERO);
    }

    /**
     * @param pairs the kind of rows (y, x), which stand for the arguments of those that take two
     */
    public static List<AggregateSignature> all(Kind pairs) {
        List<AggregateSignature> all = new ArrayList<>();
        for (Statistic one : OF_VALUES) {
            for (Kind kind : List.of(Kind.INT2, Kind.INT4, Kind.INT8, Kind.DECIMAL)) {
                all.add(signature(one, kind, Kind.DECIMAL));
            }
            all.add(signature(one, Kind.FLOAT4, Kind.FLOAT8));
            all.add(signature(one, Kind.FLOAT8, Kind.FLOAT8));
        }
        OF_PAIRS.forEach(one ->
                all.add(signature(one, pairs, one.countMin() == 0 ? Kind.INT8 : Kind.FLOAT8)));
        return all;
    }

    public static boolean takesPairs(String name) {
        return OF_PAIRS.stream().anyMatch(one -> one.name().equals(name));
    }

    private static AggregateSignature signature(Statistic one, Kind operand, Kind result) {
        return new AggregateSignature(one.name(), operand, result, () -> new Moments(one, result));
    }

    /** A row of two arguments. */
    public interface Pair {
        List<Object> fields();
    }

    @Override
    public void add(Object value) {
        List<Object> pair = value instanceof Pair row ? row.fields() : List.of(0L, value);
        if (!pair.contains(Null.NULL)) {
            BigDecimal y = exact(pair.get(0));
            BigDecimal x = exact(pair.get(1));
            include(BigDecimal.ONE, x, x.multiply(x), y, y.multiply(y), x.multiply(y));
        }
    }

    private BigDecimal exact(Object number) {
        return switch (number) {
            case Long whole -> BigDecimal.valueOf(whole);
            case Double real -> {
                isFinite &= Double.isFinite(real);
                yield Double.isFinite(real) ? BigDecimal.valueOf(real) : BigDecimal.ZERO;
            }
            default -> (BigDecimal) number;
        };
    }

    private void include(Object... parts) {
        Arrays.setAll(sums, i -> sums[i].add((BigDecimal) parts[i]));
    }

    @Override
    public Object result() {
        if (sums[N].longValue() < statistic.countMin()) {
            return Null.NULL;
        }
        if (!isFinite && result != Kind.INT8) {
            return Double.NaN;
        }
        Object value = statistic.result().apply(this);
        if (!(value instanceof BigDecimal number)) {
            return value;
        }
        return result == Kind.FLOAT8
                ? (Object) number.doubleValue()
                : DecimalKind.quotient(number, BigDecimal.ONE);
    }

    @Override
    public Object[] partial() {
        Object[] partial = Arrays.copyOf(sums, sums.length + 1, Object[].class);
        partial[sums.length] = isFinite;
        return partial;
    }

    @Override
    public void merge(Object[] partial) {
        include(partial);
        isFinite &= (Boolean) partial[sums.length];
    }

    /** N times the sum of the products of the deviations from the means. */
    private BigDecimal spread(int product, int left, int right) {
        return sums[N].multiply(sums[product]).subtract(sums[left].multiply(sums[right]));
    }

    private BigDecimal xx() {
        return spread(XX, X, X);
    }

    private BigDecimal yy() {
        return spread(YY, Y, Y);
    }

    private BigDecimal xy() {
        return spread(XY, X, Y);
    }

    private BigDecimal mean(BigDecimal sum) {
        return sum.divide(sums[N], MathContext.DECIMAL128);
    }

    private BigDecimal ofPopulation(BigDecimal spread) {
        return mean(mean(spread));
    }

    private BigDecimal ofSample(BigDecimal spread) {
        return mean(spread).divide(sums[N].subtract(BigDecimal.ONE), MathContext.DECIMAL128);
    }

    private static BigDecimal root(BigDecimal number) {
        return number.round(MathContext.DECIMAL128).sqrt(MathContext.DECIMAL128);
    }

    private static Object ratio(BigDecimal dividend, BigDecimal divisor) {
        return divisor.signum() == 0 ? Null.NULL : dividend.divide(divisor, MathContext.DECIMAL128);
    }
}
