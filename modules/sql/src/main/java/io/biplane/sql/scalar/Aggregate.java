package io.biplane.sql.scalar;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.types.AggregateSignature;
import io.biplane.sql.types.AggregateSignature.Accumulator;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An aggregate call.
 *
 * @param operand absent for {@code count(*)}
 */
public record Aggregate(
        AggregateSignature signature, Optional<Scalar> operand, boolean isDistinct) {
    /** {@code name} over {@code operand}; empty if it takes no such values. */
    public static Optional<Aggregate> of(String name, Scalar operand) {
        return Types.aggregate(name, operand.type().kind())
                .map(signature -> new Aggregate(signature, Optional.of(operand), false));
    }

    /** {@code count(*)}. */
    public static Aggregate countRows() {
        return new Aggregate(AggregateSignature.count(Kind.BOOL), Optional.empty(), false);
    }

    public boolean isCount() {
        return signature.name().equals("count");
    }

    /** Whether the result depends on the order of the rows. */
    public boolean isOrdered() {
        return signature.name().startsWith("array_")
                || signature.name().equals("string_agg")
                || signature.name().startsWith("json");
    }

    /** The same, of each value once. */
    public Aggregate distinct() {
        return new Aggregate(signature, operand, true);
    }

    public SqlType type() {
        return SqlType.of(signature.result());
    }

    /** The same aggregate of another operand of the same type. */
    public Aggregate over(Optional<Scalar> newOperand) {
        return new Aggregate(signature, newOperand, isDistinct);
    }

    /**
     * A fresh accumulator for one group.
     *
     * @param kept told each value that the accumulator remembers
     */
    public Accumulator accumulator(Consumer<Object> kept) {
        Accumulator plain = signature.accumulators().get();
        if (isDistinct) {
            return new Distinct(plain, new LinkedHashSet<>(), kept);
        }
        if (signature.name().equals("min") || signature.name().equals("max")) {
            return new Keeping(plain, whenGrown(kept));
        }
        return isOrdered() ? new Keeping(plain, kept) : plain;
    }

    /** For holders of one value at a time: reports each that is twice the last one reported. */
    private static Consumer<Object> whenGrown(Consumer<Object> kept) {
        long[] boundBytes = {Datums.SMALL_BYTES};
        return value -> {
            long bytes = Datums.bytesOf(value);
            if (bytes > boundBytes[0]) {
                boundBytes[0] = 2 * bytes;
                kept.accept(value);
            }
        };
    }

    /** Tells of each value before it is passed on. */
    private record Keeping(Accumulator inner, Consumer<Object> kept) implements Accumulator {
        @Override
        public void add(Object value) {
            kept.accept(value);
            inner.add(value);
        }

        @Override
        public void addNull() {
            kept.accept(Null.NULL);
            inner.addNull();
        }

        @Override
        public Object result() {
            return inner.result();
        }

        @Override
        public Object[] partial() {
            return inner.partial();
        }

        @Override
        public void merge(Object[] partial) {
            Arrays.stream(partial).forEach(kept);
            inner.merge(partial);
        }
    }

    /** For EXPLAIN. */
    public String text() {
        String inner = operand.map(Scalars::text).orElse("*");
        return signature.name() + "(" + (isDistinct ? "DISTINCT " : "") + inner + ")";
    }

    /** Passes each value on once. */
    private record Distinct(
            Accumulator inner, LinkedHashSet<List<Object>> seen, Consumer<Object> kept)
            implements Accumulator {
        @Override
        public void add(Object value) {
            if (seen.add(List.of(Datums.hashable(value)))) {
                kept.accept(value);
                inner.add(value);
            }
        }

        @Override
        public void addNull() {
            if (seen.add(List.of(Null.NULL))) {
                inner.addNull();
            }
        }

        @Override
        public Object result() {
            return inner.result();
        }

        @Override
        public Object[] partial() {
            throw new InvariantViolation("values that must be distinct are counted in one place");
        }

        @Override
        public void merge(Object[] partial) {
            throw new InvariantViolation("values that must be distinct are counted in one place");
        }
    }
}
