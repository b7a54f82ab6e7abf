package io.biplane.sql.operator;

import io.biplane.sql.ast.WindowFrame;
import io.biplane.sql.ast.WindowFrame.Exclusion;
import io.biplane.sql.ast.WindowFrame.Side;
import io.biplane.sql.ast.WindowFrame.Units;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes one window call for the sorted rows of one partition. Source: PostgreSQL 15 manual
 * §4.2.8, §9.22.
 */
@NullMarked
@SuppressWarnings(
        "ArrayRecordComponent") // rows are arrays throughout, and entries are not compared
final class WindowPartition {
    /** One input row, with its place in the input and the call's keys. */
    record Entry(int place, Object[] partition, Object[] order, Object[] row) {}

    /** The rows from {@code from} to before {@code to}. */
    record Span(int from, int to) {}

    private final Scalar.WindowCall call;
    private final WindowFrame<Evaluator> frame;
    private final List<Entry> entries;
    private final Comparator<Entry> order;
    private final EvalContext context;
    /** Counts computed arguments, and the results of an aggregate, as large as their frames. */
    private final HeldRows held;

    private final Evaluator[] arguments;
    private final int size;

    /** For each row, the number of its group of peers, from 0. */
    private final int[] groups;

    /** The first row of each group, and then the number of rows. */
    private final List<Integer> groupStarts = new ArrayList<>();

    WindowPartition(
            Scalar.WindowCall call,
            List<Entry> entries,
            Comparator<Entry> order,
            EvalContext context,
            HeldRows held) {
        this.held = held;
        this.call = call;
        this.frame = call.frame().map((side, offset) -> context.evaluator(offset));
        this.entries = entries;
        this.order = order;
        this.context = context;
        this.arguments = context.evaluators(call.arguments());
        this.size = entries.size();
        this.groups = new int[size];
        for (int i = 0; i < size; i++) {
            if (i == 0 || order.compare(entries.get(i - 1), entries.get(i)) != 0) {
                groupStarts.add(i);
            }
            groups[i] = groupStarts.size() - 1;
        }
        groupStarts.add(size);
    }

    Object[] results() {
        IntFunction<Object> result = switch (call.name()) {
            case "row_number" -> row -> row + 1L;
            case "rank" -> row -> peers(row).from() + 1L;
            case "dense_rank" -> row -> groups[row] + 1L;
            case "percent_rank" -> row -> peers(row).from() / Math.max(1.0, size - 1);
            case "cume_dist" -> row -> peers(row).to() / (double) size;
            case "ntile" -> this::tile;
            case "lag" -> row -> shifted(row, -1);
            case "lead" -> row -> shifted(row, 1);
            case "first_value" -> row -> nth(frame(row), 1);
            case "last_value" -> this::last;
            case "nth_value" ->
                row -> argument(1, row) instanceof Long number
                        ? nth(frame(row), number)
                        : Null.NULL;
            default -> aggregate();
        };
        return IntStream.range(0, size).mapToObj(result).toArray();
    }

    private IntFunction<Object> aggregate() {
        Aggregate aggregate = arguments.length == 0
                ? Aggregate.countRows()
                : Aggregate.of(call.name(), call.arguments().get(0)).orElseThrow();
        Object[] values = IntStream.range(0, size)
                .mapToObj(row -> arguments.length == 0 ? Boolean.TRUE : argument(0, row))
                .toArray();
        FrameAggregator aggregator = new FrameAggregator(aggregate, values, held);
        return row -> aggregator.of(frame(row));
    }

    private Object argument(int index, int row) {
        Object value = arguments[index].evaluate(entries.get(row).row(), context);
        held.addComputed(entries.get(row).row(), value);
        return value;
    }

    private Span peers(int row) {
        return new Span(groupStarts.get(groups[row]), groupStarts.get(groups[row] + 1));
    }

    /** The first tiles have one row more than the others. */
    private Object tile(int row) {
        if (!(argument(0, 0) instanceof Long count)) {
            return Null.NULL;
        }
        if (count <= 0) {
            throw new SqlException(
                    SqlState.INVALID_ARGUMENT_FOR_NTILE,
                    "argument of ntile must be greater than zero");
        }
        long small = size / count;
        long inLarge = (size % count) * (small + 1);
        return row < inLarge ? row / (small + 1) + 1 : size % count + (row - inLarge) / small + 1;
    }

    private Object shifted(int row, int direction) {
        if (!((arguments.length > 1 ? argument(1, row) : (Object) 1L) instanceof Long distance)) {
            return Null.NULL;
        }
        long other = row + direction * Math.max(-size, Math.min(size, distance));
        if (other >= 0 && other < size) {
            return argument(0, (int) other);
        }
        return arguments.length > 2 ? argument(2, row) : Null.NULL;
    }

    private Object nth(List<Span> spans, long number) {
        if (number <= 0) {
            throw new SqlException(
                    SqlState.INVALID_ARGUMENT_FOR_NTH_VALUE,
                    "argument of nth_value must be greater than zero");
        }
        long skipped = number - 1;
        for (Span span : spans) {
            if (skipped < span.to() - span.from()) {
                return argument(0, span.from() + (int) skipped);
            }
            skipped -= span.to() - span.from();
        }
        return Null.NULL;
    }

    private Object last(int row) {
        List<Span> spans = frame(row);
        return spans.isEmpty()
                ? Null.NULL
                : argument(0, spans.get(spans.size() - 1).to() - 1);
    }

    /** The frame of {@code row}, as up to three spans that are not empty, in order. */
    private List<Span> frame(int row) {
        int from = border(frame.start(), row, 0);
        int to = border(frame.end(), row, 1);
        if (frame.exclusion() == Exclusion.NO_OTHERS) {
            return from < to ? List.of(new Span(from, to)) : List.of();
        }
        Span excluded =
                frame.exclusion() == Exclusion.CURRENT_ROW ? new Span(row, row + 1) : peers(row);
        return Stream.of(
                        new Span(0, excluded.from()),
                        new Span(row, frame.exclusion() == Exclusion.TIES ? row + 1 : row),
                        new Span(excluded.to(), size))
                .map(span -> new Span(Math.max(from, span.from()), Math.min(to, span.to())))
                .filter(span -> span.from() < span.to())
                .toList();
    }

    /** @param past 0 for the first row at the bound, 1 for the first row after it */
    private int border(WindowFrame.Bound<Evaluator> bound, int row, int past) {
        if (bound.side() == Side.UNBOUNDED_PRECEDING || bound.side() == Side.UNBOUNDED_FOLLOWING) {
            return bound.side() == Side.UNBOUNDED_PRECEDING ? 0 : size;
        }
        int direction = bound.side() == Side.PRECEDING ? -1 : 1;
        long steps = 0;
        if (bound.offset().isPresent()) {
            Object offset = bound.offset().get().evaluate(entries.get(row).row(), context);
            if (frame.units() != Units.RANGE) {
                checkOffset(offset, offset instanceof Long count && count < 0);
                steps = direction * Math.min((Long) offset, size);
            } else if (entries.get(row).order()[0] != Null.NULL) {
                return search(entries.get(row), offset, direction, past);
            }
        }
        return frame.units() == Units.ROWS
                ? clamp(row + steps + past, size)
                : groupStarts.get(clamp(groups[row] + steps + past, groupStarts.size() - 1));
    }

    /** The border at the ordering value {@code value}, by binary search. */
    private int search(Entry current, Object value, int direction, int past) {
        Entry sought = new Entry(
                current.place(), current.partition(), new Object[] {value}, current.row());
        checkOffset(value, direction * Integer.signum(order.compare(sought, current)) < 0);
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (order.compare(entries.get(middle), sought) < past) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static void checkOffset(Object offset, boolean isNegative) {
        if (offset == Null.NULL) {
            throw new SqlException(
                    SqlState.NULL_VALUE_NOT_ALLOWED, "frame offset must not be null");
        }
        if (isNegative) {
            throw new SqlException(
                    SqlState.INVALID_FRAME_SIZE, "frame offset must not be negative");
        }
    }

    private static int clamp(long value, int max) {
        return (int) Math.max(0, Math.min(max, value));
    }
}
