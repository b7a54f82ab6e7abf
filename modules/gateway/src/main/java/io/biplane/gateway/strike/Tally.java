package io.biplane.gateway.strike;

import io.biplane.checker.history.Visible;
import io.biplane.testbed.strike.Counted;
import io.biplane.testbed.strike.Coverage;
import io.biplane.testbed.strike.Outcome;
import io.biplane.testbed.strike.Point;
import io.biplane.testbed.strike.Verdict;
import io.biplane.testbed.strike.Verdict.Weight;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a campaign has covered and found so far. Any thread may read it, such as after Ctrl-C. */
public final class Tally {
    /** Of each list in the build's log. Our choice; the report has all. */
    private static final int LINES_MAX = 10;

    /** The first test that reached each site. */
    private final Map<String, String> sites = new LinkedHashMap<>();

    private final Set<String> knownPoints = new LinkedHashSet<>();
    private final SequencedMap<String, Coverage> byTest = new LinkedHashMap<>();
    private final List<String> skipped = new ArrayList<>();
    private int pointCount;
    private int rollbackCount;

    /** Why the campaign has ended early; empty if it has not. */
    private String cut = "";

    Tally() {}

    synchronized void reached(String site, String test) {
        sites.putIfAbsent(site, test);
    }

    synchronized void planned(String test, List<Point> all, List<Point> chosen) {
        all.forEach(point -> knownPoints.add(point.name()));
        chosen.forEach(point -> reached(point.site().name(), test));
        pointCount += chosen.size();
    }

    synchronized void struck(String test, Coverage coverage) {
        byTest.put(test, coverage);
    }

    /** Lists a test that could not be struck. */
    public synchronized void skipped(String kind, String test, String why) {
        skipped.add(kind + ": " + test + ": " + why);
    }

    /** Counts a test that wrote, and committed nothing. */
    public synchronized void rolledBack() {
        rollbackCount++;
    }

    /** Ends the campaign. The first reason counts. */
    public synchronized void cutShort(String why) {
        cut = cut.isEmpty() ? why : cut;
    }

    public synchronized boolean isCutShort() {
        return !cut.isEmpty();
    }

    /** Whether something was struck, or would have been with more time. */
    public synchronized boolean isConclusive() {
        return struckCount() > 0 || isCutShort() && !sites.isEmpty();
    }

    public synchronized long struckCount() {
        return byTest.values().stream().mapToLong(Coverage::struckCount).sum();
    }

    /** The names of all points of the tests that were repeated. */
    public synchronized List<String> knownPoints() {
        return List.copyOf(knownPoints);
    }

    /** Those that have not been accepted, each with its story. */
    public synchronized List<String> findings() {
        return byTest.values().stream()
                .flatMap(one -> one.texts(Weight.FINDING).stream())
                .toList();
    }

    /** Writes the report, and returns the summary for a log. */
    public synchronized String conclude(String title, Path report) {
        try {
            Files.createDirectories(report.toAbsolutePath().getParent());
            Files.writeString(report, CommitMatrix.page(title, summary(Integer.MAX_VALUE), byTest));
        } catch (IOException unwritable) {
            throw new UncheckedIOException("cannot write " + report, unwritable);
        }
        return summary(LINES_MAX) + "\nreport  " + report;
    }

    private String summary(int linesMax) {
        List<Outcome> outcomes =
                byTest.values().stream().flatMap(one -> one.outcomes().stream()).toList();
        Map<String, String> left = new LinkedHashMap<>(sites);
        outcomes.stream()
                .filter(one -> one.verdict() != Verdict.NOT_STRUCK)
                .forEach(one -> left.remove(one.point().site().name()));
        List<String> lines = new ArrayList<>();
        lines.add(Counted.of(findings().size(), "finding") + "; " + (sites.size() - left.size())
                + " of "
                + Counted.of(sites.size(), "site") + " and " + struckCount() + " of "
                + Counted.of(pointCount, "point") + " struck, in "
                + Counted.of(byTest.size(), "test"));
        if (!outcomes.isEmpty()) {
            lines.add(outcomes.stream()
                    .collect(Collectors.groupingBy(
                            Outcome::verdict, TreeMap::new, Collectors.counting()))
                    .entrySet()
                    .stream()
                    .map(entry -> entry.getValue() + " " + entry.getKey().word())
                    .collect(Collectors.joining(", ", "verdicts: ", "")));
        }
        if (rollbackCount > 0) {
            lines.add("skipped " + Counted.of(rollbackCount, "test")
                    + " whose writes are all rolled back");
        }
        if (isCutShort()) {
            int begun = pointCount - outcomes.size();
            lines.add(cut + "; left: " + Counted.of(left.size(), "site") + " without a strike"
                    + (begun == 0
                            ? ""
                            : ", and " + Counted.of(begun, "point")
                                    + " of the tests that were begun"));
        }
        addSome(lines, skipped.stream(), linesMax);
        addSome(
                lines,
                left.entrySet().stream()
                        .map(site -> "not struck: " + site.getKey() + " of " + site.getValue()),
                linesMax);
        addSome(
                lines,
                byTest.values().stream()
                        .flatMap(one -> one.leftOut().stream())
                        .distinct()
                        .map(table -> "left out " + table),
                linesMax);
        return Visible.lines(String.join("\n", lines));
    }

    private static void addSome(List<String> lines, Stream<String> more, int linesMax) {
        List<String> all = more.toList();
        all.stream().limit(linesMax).forEach(lines::add);
        if (all.size() > linesMax) {
            lines.add("… and " + (all.size() - linesMax) + " more in the report");
        }
    }
}
