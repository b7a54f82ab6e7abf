package io.biplane.sql.operator;

import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.operator.WindowPartition.Span;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.types.AggregateSignature.Accumulator;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Aggregates the frames of one partition. A frame that extends the previous one costs only its new
 * rows. Any other frame merges the partial results of aligned blocks, in time logarithmic in its
 * size. Source: Leis et al., "Efficient Processing of Window Functions in Analytical SQL Queries",
 * VLDB 2015 (segment trees).
 */
@NullMarked
final class FrameAggregator {
    /**
     * Our choice: smaller frames are added row by row, so that their floats round as in a plain
     * sum.
     */
    private static final int BLOCK_MIN = 32;

    private final Aggregate aggregate;
    private final Object[] values;
    private final HeldRows held;

    /** Partial results of blocks, whose sizes are powers of two, by the block's middle row. */
    private final Map<Integer, Object[]> blocks = new LinkedHashMap<>();

    private List<Span> previous = List.of();
    private Accumulator accumulator;
    private Object result;

    FrameAggregator(Aggregate aggregate, Object[] values, HeldRows held) {
        this.aggregate = aggregate;
        this.values = values;
        this.held = held;
        this.accumulator = fresh();
        this.result = accumulator.result();
    }

    Object of(List<Span> frame) {
        if (frame.equals(previous)) {
            return result;
        }
        if (frame.size() == 1
                && previous.size() == 1
                && frame.get(0).from() == previous.get(0).from()
                && frame.get(0).to() > previous.get(0).to()) {
            addRows(accumulator, previous.get(0).to(), frame.get(0).to());
        } else {
            accumulator = fresh();
            frame.forEach(this::add);
        }
        previous = frame;
        result = accumulator.result();
        held.addValue(result);
        return result;
    }

    private void add(Span span) {
        // The partial result of an ordered aggregate is as large as its rows.
        if (aggregate.isOrdered() || span.to() - span.from() == values.length) {
            addRows(accumulator, span.from(), span.to());
            return;
        }
        int row = span.from();
        while (row < span.to()) {
            int size = Integer.lowestOneBit(row | Integer.highestOneBit(span.to() - row));
            if (size < BLOCK_MIN) {
                addRows(accumulator, row, row + size);
            } else {
                accumulator.merge(block(row, size));
            }
            row += size;
        }
    }

    private Object[] block(int from, int size) {
        int half = size / 2;
        Object[] partial = blocks.get(from + half);
        if (partial == null) {
            Accumulator sum = fresh();
            if (size == BLOCK_MIN) {
                addRows(sum, from, from + size);
            } else {
                sum.merge(block(from, half));
                sum.merge(block(from + half, half));
            }
            partial = sum.partial();
            blocks.put(from + half, partial);
        }
        return partial;
    }

    private void addRows(Accumulator sum, int from, int to) {
        for (int row = from; row < to; row++) {
            if (values[row] == Null.NULL) {
                sum.addNull();
            } else {
                sum.add(values[row]);
            }
        }
    }

    private Accumulator fresh() {
        return aggregate.signature().accumulators().get();
    }
}
