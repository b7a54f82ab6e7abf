package io.biplane.report.page;

import io.biplane.report.outline.Account;
import io.biplane.report.outline.Expectation;
import io.biplane.testbed.result.Outcome;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the scenario expects and what was seen: a row an expectation, a column a variant.
 *
 * @param seen by the index of the variant; none where it does not apply
 */
@NullMarked
record ExpectationRow(String name, Map<Integer, Expectation> seen) {
    /** What is broken comes first. */
    static List<ExpectationRow> of(List<Account> accounts) {
        Map<String, ExpectationRow> rows = new LinkedHashMap<>();
        for (int column = 0; column < accounts.size(); column++) {
            Map<String, Integer> counts = new TreeMap<>();
            for (Expectation one : accounts.get(column).expectations()) {
                int count = counts.merge(one.name(), 1, Integer::sum);
                String name = count == 1 ? one.name() : one.name() + " · " + count;
                rows.computeIfAbsent(name, _ -> new ExpectationRow(name, new TreeMap<>()))
                        .seen
                        .put(column, one);
            }
        }
        return rows.values().stream()
                .sorted(Comparator.comparing(ExpectationRow::hasPassed))
                .toList();
    }

    boolean hasPassed() {
        return seen.values().stream().allMatch(one -> one.outcome() == Outcome.HELD);
    }
}
