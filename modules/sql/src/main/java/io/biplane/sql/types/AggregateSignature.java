package io.biplane.sql.types;

import java.math.BigDecimal;
import java.util.function.BinaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.function.Supplier;

/**
 * An aggregate by its signature.
 *
 * @param name as written in SQL, in lower case
 * @param accumulators a fresh one for each group
 */
public record AggregateSignature(
        String name, Kind operand, Kind result, Supplier<Accumulator> accumulators) {
    /** What one group has seen so far. */
    public interface Accumulator {
        /** Takes a value that is not NULL. */
        void add(Object value);

        /** Takes a NULL, which most aggregates leave out. */
        default void addNull() {}

        Object result();

        /** What another accumulator of the same call needs to go on from here. */
        Object[] partial();

        /** Goes on from where another accumulator of the same call stopped. */
        void merge(Object[] partial);
    }

    /** {@code count}: of any kind. */
    public static AggregateSignature count(Kind operand) {
        return new AggregateSignature("count", operand, Kind.INT8, Count::new);
    }

    /** Minimum (sign -1) or maximum (sign 1): of any kind. */
    public static AggregateSignature extreme(String name, Kind operand, int sign) {
        return new AggregateSignature(
                name,
                operand,
                operand,
                () -> new Fold(
                        (best, value) -> operand.compare(value, best) * sign > 0 ? value : best));
    }

    /** Of integers, by an associative operator. */
    static AggregateSignature fold(String name, Kind operand, LongBinaryOperator step) {
        return new AggregateSignature(
                name,
                operand,
                Kind.INT8,
                () -> new Fold((a, b) -> step.applyAsLong((Long) a, (Long) b)));
    }

    /** Sum or average of integers and decimals, exact. */
    static AggregateSignature decimalSum(Kind operand, boolean isAverage) {
        return new AggregateSignature(
                isAverage ? "avg" : "sum", operand, Kind.DECIMAL, () -> new DecimalSum(isAverage));
    }

    /** Sum or average of floats. */
    static AggregateSignature floatSum(Kind operand, boolean isAverage) {
        Kind result = isAverage ? Kind.FLOAT8 : operand;
        return new AggregateSignature(
                isAverage ? "avg" : "sum", operand, result, () -> new FloatSum(result, isAverage));
    }

    /** Two are equal if they do the same: same name, same kind. */
    @Override
    public boolean equals(Object other) {
        return other instanceof AggregateSignature signature
                && name.equals(signature.name)
                && operand == signature.operand;
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + operand.hashCode();
    }

    private static final class Count implements Accumulator {
        private long count;

        @Override
        public void add(Object value) {
            count++;
        }

        @Override
        public Object result() {
            return count;
        }

        @Override
        public Object[] partial() {
            return new Object[] {count};
        }

        @Override
        public void merge(Object[] partial) {
            count += (Long) partial[0];
        }
    }

    /** Combines each value with the result so far, which begins as the first value. */
    private static final class Fold implements Accumulator {
        private final BinaryOperator<Object> step;
        private Object result = Null.NULL;

        Fold(BinaryOperator<Object> step) {
            this.step = step;
        }

        @Override
        public void add(Object value) {
            result = result == Null.NULL ? value : step.apply(result, value);
        }

        @Override
        public Object result() {
            return result;
        }

        @Override
        public Object[] partial() {
            return new Object[] {result};
        }

        @Override
        public void merge(Object[] partial) {
            if (partial[0] != Null.NULL) {
                add(partial[0]);
            }
        }
    }

    /** Adds up integers and decimals, exactly. */
    private static final class DecimalSum implements Accumulator {
        private final boolean isAverage;
        /** A {@code Double} from the first NaN or infinity on. */
        private Object sum = BigDecimal.ZERO;

        private long count;

        DecimalSum(boolean isAverage) {
            this.isAverage = isAverage;
        }

        @Override
        public void add(Object value) {
            include(value instanceof Long number ? BigDecimal.valueOf(number) : value);
            count++;
        }

        private void include(Object part) {
            sum = sum instanceof BigDecimal a && part instanceof BigDecimal b
                    ? a.add(b)
                    : DecimalKind.nonFinite("+", sum, part);
        }

        @Override
        public Object result() {
            if (count == 0) {
                return Null.NULL;
            }
            return isAverage && sum instanceof BigDecimal finite
                    ? DecimalKind.quotient(finite, BigDecimal.valueOf(count))
                    : sum;
        }

        @Override
        public Object[] partial() {
            return new Object[] {sum, count};
        }

        @Override
        public void merge(Object[] partial) {
            include(partial[0]);
            count += (Long) partial[1];
        }
    }

    /**
     * Sums in row order; rows of one scan come in key order, so the rounding repeats. Partial sums
     * of a distributed query are added flow by flow, so a float may round otherwise than in one
     * sum.
     */
    private static final class FloatSum implements Accumulator {
        private final boolean isAverage;
        private final SqlType result;
        private double sum;
        private long count;

        FloatSum(Kind result, boolean isAverage) {
            this.result = SqlType.of(result);
            this.isAverage = isAverage;
        }

        @Override
        public void add(Object value) {
            include(value);
            count++;
        }

        /** A sum of FLOAT4 is rounded at each step, as in PostgreSQL. */
        private void include(Object part) {
            sum = (Double) result.kind().fit(sum + (Double) part, result, true);
        }

        @Override
        public Object result() {
            if (count == 0) {
                return Null.NULL;
            }
            return isAverage ? sum / count : sum;
        }

        @Override
        public Object[] partial() {
            return new Object[] {sum, count};
        }

        @Override
        public void merge(Object[] partial) {
            include(partial[0]);
            count += (Long) partial[1];
        }
    }
}
