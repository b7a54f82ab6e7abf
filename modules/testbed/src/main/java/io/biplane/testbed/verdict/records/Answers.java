package io.biplane.testbed.verdict.records;

import io.biplane.testbed.workload.RecordsWorkload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** What an answer shows by itself, whatever else happened. */
final class Answers {
    private Answers() {}

    /** A row as queries give it. */
    record Row(long key, String label, String value) {
        static Row of(Object columns) {
            List<?> list = (List<?>) columns;
            // A NULL, or a column of another type, makes a row that is not whole.
            return list.get(0) instanceof Long key
                    ? new Row(key, String.valueOf(list.get(1)), String.valueOf(list.get(2)))
                    : new Row(0, "", String.valueOf(list));
        }

        @Override
        public String toString() {
            return key + " (" + label + ", " + value + ")";
        }
    }

    static List<Row> rows(Object answer) {
        List<Row> rows = new ArrayList<>();
        for (Object columns : (List<?>) answer) {
            rows.add(Row.of(columns));
        }
        return rows;
    }

    /** What is wrong with rows of a stretch of keys, both ends included; empty if nothing is. */
    static Optional<String> problem(List<Row> rows, long first, long last) {
        TreeSet<Long> seen = new TreeSet<>();
        for (Row row : rows) {
            if (row.key() < first || row.key() > last) {
                return Optional.of("rows " + first + " to " + last + " were asked for, and row "
                        + row.key() + " came");
            }
            if (!seen.add(row.key())) {
                return Optional.of("row " + row.key() + " came twice in one answer");
            }
            if (!isWhole(row)) {
                return Optional.of("row " + row + ": its columns were never written together");
            }
        }
        return Optional.empty();
    }

    /** The first row that comes too late by its key; empty if none does. */
    static Optional<String> disorder(List<Row> rows, boolean isDescending) {
        for (int i = 1; i < rows.size(); i++) {
            boolean isLess = rows.get(i).key() < rows.get(i - 1).key();
            if (isLess != isDescending) {
                return Optional.of(
                        "rows were asked for in " + (isDescending ? "descending" : "ascending")
                                + " order, and row " + rows.get(i).key() + " came behind row "
                                + rows.get(i - 1).key());
            }
        }
        return Optional.empty();
    }

    private static boolean isWhole(Row row) {
        return row.value().matches("[0-9]+-[0-9]+")
                && RecordsWorkload.labelOf(row.value()).equals(row.label());
    }

    /** Whether the rows that an index gave for a label are those that the table has. */
    static Optional<String> disagreement(String label, List<Row> found, List<Row> all) {
        for (Row row : found) {
            if (!all.contains(row)) {
                return Optional.of("the index shows row " + row + " for " + label
                        + ", and the table at the same instant does not");
            }
        }
        for (Row row : all) {
            if (row.label().equals(label) && !found.contains(row)) {
                return Optional.of("the table has row " + row + ", and the index at the same"
                        + " instant does not show it for " + label);
            }
        }
        return Optional.empty();
    }

    /** Whether a transaction that replaced a stretch saw what it had done. */
    static Optional<String> ownChanges(List<Row> left, List<Row> shown, Row inserted) {
        if (!left.isEmpty()) {
            return Optional.of("a transaction deleted row " + left.get(0).key()
                    + " and then still saw it: " + left.get(0));
        }
        return shown.equals(List.of(inserted))
                ? Optional.empty()
                : Optional.of("a transaction inserted row " + inserted
                        + " after it had deleted the stretch, and then saw " + shown);
    }
}
