package io.biplane.sql.scalar;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.array.SqlArray;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.util.function.LongConsumer;

/**
 * The work of functions. A step is about a nanosecond of CPU time: one byte read or written. Each
 * call is charged for its arguments and its result; one that may do more than that is
 * {@link Function.Metered}. Whoever counts steps may end a call by throwing.
 */
@NullMarked
public final class Steps {
    /** For expressions outside a statement's plan. */
    public static final LongConsumer UNCOUNTED = _ -> {};

    /** Of the values of one row or call. Our choice: four of the longest strings. */
    private static final long TOGETHER_MAX = 64L << 20;

    private static final long ELEMENT_STEPS = 8;

    private Steps() {}

    /** What reading or making a value takes. The elements of an array count when they are used. */
    public static long of(Object value) {
        if (value instanceof Long || value instanceof Boolean) {
            return 0;
        }
        return switch (value) {
            case String text -> text.length();
            case SqlArray array -> ELEMENT_STEPS * array.elements().size();
            case Datums.Sized other -> other.heldBytes();
            // Long multiplication and division are quadratic.
            case BigDecimal number -> number.precision() * (1L + number.precision() / 1_000);
            default -> 0;
        };
    }

    /**
     * Adds a value to the size of those that are computed for one row or call.
     *
     * @throws SqlException 53200 above 64 MiB
     */
    public static long together(long size, Object value) {
        long sum = size + (value instanceof BigDecimal ? 0 : of(value));
        if (sum > TOGETHER_MAX) {
            throw new SqlException(
                    SqlState.OUT_OF_MEMORY,
                    "the values of one row or function call exceed " + (TOGETHER_MAX >> 20)
                            + " MiB");
        }
        return sum;
    }

    /** Counts for one computation, and ends it with 54001 beyond {@code most} steps. */
    public static LongConsumer atMost(long most) {
        long[] left = {most};
        return steps -> {
            left[0] -= steps;
            if (left[0] < 0) {
                throw new SqlException(SqlState.STATEMENT_TOO_COMPLEX, "expression is too complex");
            }
        };
    }
}
