package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rows of its partition that a window function reads for the current row. Source: PostgreSQL 15
 * manual §4.2.8.
 *
 * @param <T> the expressions of offsets, as written or bound
 */
@NullMarked
public record WindowFrame<T>(Units units, Bound<T> start, Bound<T> end, Exclusion exclusion) {
    /** What offsets count: rows, a difference of the ordering value, or groups of peers. */
    public enum Units {
        ROWS,
        RANGE,
        GROUPS
    }

    /** Where a bound lies, in the order of the rows. */
    public enum Side {
        UNBOUNDED_PRECEDING,
        PRECEDING,
        CURRENT_ROW,
        FOLLOWING,
        UNBOUNDED_FOLLOWING
    }

    /** Rows between the bounds that are left out. */
    public enum Exclusion {
        NO_OTHERS,
        CURRENT_ROW,
        GROUP,
        TIES
    }

    /** @param offset present for PRECEDING and FOLLOWING */
    public record Bound<T>(Side side, Optional<T> offset) {
        public Bound(Side side) {
            this(side, Optional.empty());
        }
    }

    /** The frame of a window that names none: from the first row to the current row's last peer. */
    public static <T> WindowFrame<T> standard() {
        return new WindowFrame<>(
                Units.RANGE,
                new Bound<>(Side.UNBOUNDED_PRECEDING),
                new Bound<>(Side.CURRENT_ROW),
                Exclusion.NO_OTHERS);
    }

    public List<T> offsets() {
        return Stream.concat(start.offset.stream(), end.offset.stream()).toList();
    }

    /** The same frame with {@code change} applied to each offset. */
    public <R> WindowFrame<R> map(BiFunction<Side, T, R> change) {
        return new WindowFrame<>(
                units,
                new Bound<>(
                        start.side, start.offset.map(offset -> change.apply(start.side, offset))),
                new Bound<>(end.side, end.offset.map(offset -> change.apply(end.side, offset))),
                exclusion);
    }

    /** The clause with a space before it; empty for the standard frame. */
    public String text(Function<T, String> offsets) {
        if (equals(standard())) {
            return "";
        }
        return " " + units + " BETWEEN " + text(start, offsets) + " AND " + text(end, offsets)
                + (exclusion == Exclusion.NO_OTHERS
                        ? ""
                        : " EXCLUDE " + exclusion.name().replace('_', ' '));
    }

    private String text(Bound<T> bound, Function<T, String> offsets) {
        return bound.offset.map(offset -> offsets.apply(offset) + " ").orElse("")
                + bound.side.name().replace('_', ' ');
    }
}
