package io.biplane.sql.scalar;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The aggregates with WITHIN GROUP, as functions of a group's {@code array_agg}. Their arguments
 * are that array, whether it is sorted in descending order, and for a percentile a fraction or an
 * array of fractions. Source: PostgreSQL 15 manual §9.21.
 */
@NullMarked
public final class OrderedSets {
    private OrderedSets() {}

    /** Empty if there is no such function, or if it takes other kinds. */
    public static Optional<Function> find(String name, List<Kind> kinds) {
        boolean isMode = name.equals("mode");
        boolean isContinuous = name.equals("percentile_cont");
        if (!(isMode || isContinuous || name.equals("percentile_disc"))
                || kinds.size() != (isMode ? 2 : 3)) {
            return Optional.empty();
        }
        boolean isOfSeveral = kinds.getLast().element().isPresent();
        return kinds.getFirst()
                .element()
                .filter(kind -> !isContinuous || canInterpolate(kind))
                .map(kind -> Function.strict(
                        name, kinds, SqlType.of(isOfSeveral ? kinds.getFirst() : kind), a -> {
                            Comparator<Object> order = kind::compare;
                            List<Object> sorted = ((SqlArray) a[0])
                                    .elements().stream()
                                            .filter(value -> value != Null.NULL)
                                            .sorted((Boolean) a[1] ? order.reversed() : order)
                                            .toList();
                            if (sorted.isEmpty()) {
                                return Null.NULL;
                            }
                            if (isMode) {
                                return mode(sorted, order);
                            }
                            return a[2] instanceof SqlArray fractions
                                    ? new SqlArray(fractions.elements().stream()
                                            .map(one -> percentile(sorted, kind, one, isContinuous))
                                            .toList())
                                    : percentile(sorted, kind, a[2], isContinuous);
                        }));
    }

    /** Whether a fraction of a value is of its own kind. */
    private static boolean canInterpolate(Kind kind) {
        return Types.infix("*", kind, Kind.FLOAT8)
                .filter(product -> product.result().equals(kind))
                .isPresent();
    }

    /** The first of the most frequent values. */
    private static Object mode(List<Object> sorted, Comparator<Object> order) {
        int best = 0;
        int bestCount = 1;
        for (int i = 1; i < sorted.size(); i++) {
            if (order.compare(sorted.get(i), sorted.get(i - bestCount)) == 0) {
                best = i;
                bestCount++;
            }
        }
        return sorted.get(best);
    }

    private static Object percentile(
            List<Object> sorted, Kind kind, Object given, boolean isContinuous) {
        if (!(given instanceof Double fraction)) {
            return Null.NULL;
        }
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new SqlException(
                    SqlState.NUMERIC_OUT_OF_RANGE,
                    "percentile value " + Kind.FLOAT8.format(fraction) + " is not between 0 and 1");
        }
        if (!isContinuous) {
            return sorted.get(Math.max(0, (int) Math.ceil(fraction * sorted.size()) - 1));
        }
        double place = fraction * (sorted.size() - 1);
        int below = (int) place;
        if (below == place) {
            return sorted.get(below);
        }
        Object gap = operator("-", kind, kind).apply(sorted.get(below + 1), sorted.get(below));
        return operator("+", kind, kind)
                .apply(
                        sorted.get(below),
                        operator("*", kind, Kind.FLOAT8).apply(gap, place - below));
    }

    private static OperatorSignature.Body operator(String symbol, Kind left, Kind right) {
        return Types.infix(symbol, left, right).orElseThrow().body();
    }
}
