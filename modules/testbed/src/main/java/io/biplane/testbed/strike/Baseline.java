package io.biplane.testbed.strike;

import io.biplane.testbed.strike.ExpectedRows.Difference;
import io.biplane.testbed.strike.Observation.Chance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What two runs without faults agree on. Immutable, so points may be checked in parallel. */
public final class Baseline {
    private final Observation first;
    private final Observation second;
    private final StrikeRules rules;
    private final List<ExpectedRows> expected = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    /**
     * Compares the references.
     *
     * @param first the run that each point's run repeats up to its fault
     * @param second one with other random values, a later clock and advanced sequences
     */
    public Baseline(Observation first, Observation second, StrikeRules rules) {
        this.first = first;
        this.second = second;
        this.rules = rules;
        first.tables.forEach((key, table) -> {
            if (!rules.ignores(table.name())) {
                add(key, table);
            }
        });
    }

    private void add(String key, TableRows table) {
        String name = table.name().table();
        long namesakes = first.tables.values().stream()
                .filter(other -> other.name().table().equals(name))
                .count();
        String label = namesakes == 1 ? name : key;
        TableRows other = second.tables.get(key);
        if (other == null || !other.columns().equals(table.columns())) {
            leftOut.add(label + ": only one run without faults has it in this form");
        } else if (table.isBusy() || other.isBusy()) {
            leftOut.add(label + ": it is still being written");
        } else {
            Set<String> ignored = table.columns().stream()
                    .map(TableRows.Column::name)
                    .filter(column -> rules.ignores(table.name(), column))
                    .collect(Collectors.toCollection(TreeSet::new));
            Set<String> none = Collections.emptySet();
            if (add(new ExpectedRows(key, label, false, table, none, ignored), other)
                    && table.isAsItWas()
                    && other.isAsItWas()) {
                add(new ExpectedRows(key, label, true, table, none, ignored), other);
            }
        }
    }

    private boolean add(ExpectedRows rows, TableRows other) {
        int count = rows.rowsOf(rows.reference()).size();
        int otherCount = rows.rowsOf(other).size();
        Optional<ExpectedRows> agreed = rows.agreeingWith(other);
        agreed.ifPresentOrElse(
                expected::add,
                () -> leftOut.add(rows.label() + (rows.isOfDeleted() ? ", deleted rows" : "")
                        + ": the runs without faults have "
                        + (count == otherCount
                                ? "different rows"
                                : count + " and " + otherCount + " rows")));
        return agreed.isPresent();
    }

    /** By site, in the order in which the test reaches them. */
    public List<Point> points() {
        Map<String, Map<Strike, List<Chance>>> bySite = new LinkedHashMap<>();
        for (Chance chance : first.chances) {
            if (chance.transaction().isOfSite()) {
                bySite.computeIfAbsent(chance.transaction().key(), _ -> new EnumMap<>(Strike.class))
                        .computeIfAbsent(chance.strike(), _ -> new ArrayList<>())
                        .add(chance);
            }
        }
        List<Point> points = new ArrayList<>();
        bySite.values().stream().flatMap(site -> site.values().stream()).forEach(chances -> {
            points.add(new Point(true, chances.getFirst()));
            if (chances.getLast().transaction() != chances.getFirst().transaction()) {
                points.add(new Point(false, chances.getLast()));
            }
        });
        return points;
    }

    /** Why striking the points would show nothing, with the fix. */
    public Optional<String> vacuity() {
        Set<String> written = first.transactions.stream()
                .filter(Transaction::isOfSite)
                .flatMap(transaction -> transaction.tables().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (written.isEmpty()) {
            return Optional.of(
                    "the application committed no write during the test. Set-up, Sql,"
                            + " schema changes and transactions that roll back are not struck: call code that commits");
        }
        if (expected.stream().map(ExpectedRows::tableName).anyMatch(written::contains)) {
            return Optional.empty();
        }
        return Optional.of("none of the tables that the application writes to can be compared: "
                + String.join(", ", written)
                + leftOut.stream().map(line -> "\n  left out " + line).collect(Collectors.joining())
                + "\nDo not ignore or drop them all, stop the jobs that write to them, and let"
                + " the test write the same rows in each run");
    }

    /**
     * Checks the run of a point.
     *
     * @param ending how its test ended
     */
    public Outcome check(Point point, Observation run, TestEnding ending) {
        return run.hit
                .map(hit -> new Judgement(this, point, run, hit, ending).outcome())
                .orElseGet(() -> new Outcome(
                        point,
                        Verdict.NOT_STRUCK,
                        "the run did not reach the point, so the test does not repeat exactly",
                        List.of()));
    }

    /** Whether a run has had its fault, and has come to the state of the references. */
    public boolean isMatchedBy(Observation run) {
        return run.hit.isPresent()
                && run.leftOpen.size() <= range(one -> one.leftOpen.size()).getMax()
                && differences(run).isEmpty();
    }

    Observation first() {
        return first;
    }

    StrikeRules rules() {
        return rules;
    }

    List<Difference> differences(Observation run) {
        return expected.stream()
                .flatMap(rows ->
                        rows.difference(Optional.ofNullable(run.tables.get(rows.key()))).stream())
                .toList();
    }

    /** The least and the greatest that a figure is in the references. */
    LongSummaryStatistics range(ToLongFunction<Observation> figure) {
        return Stream.of(first, second).mapToLong(figure).summaryStatistics();
    }

    /** Each table that is not compared, with the reason. */
    List<String> leftOut() {
        return leftOut;
    }

    long tableCount() {
        return expected.stream().filter(rows -> !rows.isOfDeleted()).count();
    }

    /** As {@code table.column}; only of tables that have had rows. */
    List<String> masked() {
        return expected.stream()
                .filter(rows -> !rows.rowsOf(rows.reference()).isEmpty())
                .flatMap(rows -> rows.masked().stream().map(name -> rows.label() + "." + name))
                .distinct()
                .toList();
    }
}
