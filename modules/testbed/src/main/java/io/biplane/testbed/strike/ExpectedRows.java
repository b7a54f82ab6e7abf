package io.biplane.testbed.strike;

import io.biplane.checker.history.Visible;
import io.biplane.sql.parse.Secrets;
import io.biplane.testbed.tap.Write;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The multiset of rows that both references have in one table, or have deleted from it.
 *
 * @param key the table's full name
 * @param label its name in messages
 * @param masked the columns of which only whether they are NULL counts
 * @param ignored the columns that do not count at all
 */
record ExpectedRows(
        String key,
        String label,
        boolean isOfDeleted,
        TableRows reference,
        Set<String> masked,
        Set<String> ignored) {
    private static final String MASK = "…";

    /** Our choice: a UUID with its quotes. */
    private static final int VALUE_CHARS = 40;

    /**
     * How a run's rows differ.
     *
     * @param more the rows that only the run has, as text
     * @param fewer those that only the references have
     */
    record Difference(ExpectedRows from, List<String> more, List<String> fewer) {
        /**
         * Such as {@code payments has 1 row more}.
         *
         * @param isFirst whether it must say with what the run is compared
         */
        String summary(boolean isFirst) {
            String kind = from.isOfDeleted ? "deleted row" : "row";
            int surplus = more.size() - fewer.size();
            if (surplus == 0) {
                return from.label + " differs in " + Counted.of(more.size(), kind)
                        + (isFirst ? " from the run without the fault" : "");
            }
            return from.label + " has " + Counted.of(Math.abs(surplus), kind)
                    + (surplus > 0 ? " more" : " fewer")
                    + (isFirst ? " than without the fault" : "");
        }

        Stream<String> lines() {
            String table = from.label + (from.isOfDeleted ? ", deleted" : "") + ": ";
            return Stream.concat(
                    more.stream().map(row -> "+ " + table + row),
                    fewer.stream().map(row -> "- " + table + row));
        }
    }

    /** Masks the columns in which the second reference differs; empty if it still differs then. */
    Optional<ExpectedRows> agreeingWith(TableRows second) {
        Set<String> differing = new TreeSet<>();
        for (int i = 0; i < reference.columns().size(); i++) {
            TableRows.Column column = reference.columns().get(i);
            if (!ignored.contains(column.name())
                    && (column.isVolatile() || !values(reference, i).equals(values(second, i)))) {
                differing.add(column.name());
            }
        }
        return Optional.of(new ExpectedRows(key, label, isOfDeleted, reference, differing, ignored))
                .filter(expected -> expected.difference(Optional.of(second)).isEmpty());
    }

    /** As in {@link Transaction#tables}. */
    String tableName() {
        return Write.tableName(reference.name().table());
    }

    List<List<String>> rowsOf(TableRows table) {
        return isOfDeleted ? table.deleted() : table.rows();
    }

    private List<String> values(TableRows table, int column) {
        return rowsOf(table).stream().map(row -> row.get(column)).sorted().toList();
    }

    /** @param table empty if the run has not created it */
    Optional<Difference> difference(Optional<TableRows> table) {
        Map<List<Value>, Integer> surplus = new LinkedHashMap<>();
        table.stream().flatMap(this::compared).forEach(row -> surplus.merge(row, 1, Integer::sum));
        compared(reference).forEach(row -> surplus.merge(row, -1, Integer::sum));
        List<String> more = new ArrayList<>();
        List<String> fewer = new ArrayList<>();
        surplus.forEach((row, count) -> {
            for (int i = 0; i < Math.abs(count); i++) {
                (count > 0 ? more : fewer).add(text(row));
            }
        });
        return more.isEmpty() && fewer.isEmpty()
                ? Optional.empty()
                : Optional.of(new Difference(this, more, fewer));
    }

    private record Value(String column, String literal) {}

    private Stream<List<Value>> compared(TableRows table) {
        Function<Integer, String> name = i -> table.columns().get(i).name();
        return rowsOf(table).stream()
                .map(row -> IntStream.range(0, row.size())
                        .filter(i -> !ignored.contains(name.apply(i)))
                        .mapToObj(i -> new Value(
                                name.apply(i),
                                masked.contains(name.apply(i)) && !row.get(i).equals(TableRows.NULL)
                                        ? MASK
                                        : row.get(i)))
                        .toList());
    }

    private String text(List<Value> row) {
        return Visible.line(row.stream()
                .map(value -> value.column() + "=" + shown(value))
                .collect(Collectors.joining(", ")));
    }

    /** A statement's parameters are hidden if it mentions a secret, so the same goes for a row. */
    private String shown(Value value) {
        if (value.literal().equals(MASK) || value.literal().equals(TableRows.NULL)) {
            return value.literal();
        }
        if (Secrets.isSensitive(label + "." + value.column())) {
            return Secrets.MASK;
        }
        String text = Secrets.redactText(value.literal());
        return text.codePointCount(0, text.length()) <= VALUE_CHARS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, VALUE_CHARS - 1)) + MASK;
    }
}
