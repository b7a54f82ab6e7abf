package io.biplane.gateway.strike;

import io.biplane.report.page.MatrixPage;
import io.biplane.testbed.strike.Coverage;
import io.biplane.testbed.strike.Outcome;
import io.biplane.testbed.strike.Strike;
import io.biplane.testbed.strike.Verdict.Weight;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out the outcomes of a test's points as a matrix of sites against faults. */
public final class CommitMatrix {
    private CommitMatrix() {}

    /** The page of one test. */
    public static String page(String title, Coverage coverage) {
        return page(
                title,
                coverage.summary()
                        + (coverage.masked().isEmpty()
                                ? ""
                                : "\nmasked: " + String.join(", ", coverage.masked())),
                rows(coverage, ""));
    }

    static String page(String title, String summary, SequencedMap<String, Coverage> byTest) {
        return page(
                title,
                summary,
                byTest.entrySet().stream()
                        .flatMap(test -> rows(
                                test.getValue(),
                                byTest.size() == 1 ? "" : " in " + test.getKey())));
    }

    private static String page(String title, String summary, Stream<MatrixPage.Row> rows) {
        return MatrixPage.of(
                title,
                summary,
                Stream.of(Strike.values()).map(Strike::word).toList(),
                rows.toList());
    }

    private static Stream<MatrixPage.Row> rows(Coverage coverage, String place) {
        return coverage.outcomes().stream()
                .collect(Collectors.groupingBy(
                        one -> one.point().site().name(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(outcomes -> row(outcomes, coverage, place));
    }

    private static MatrixPage.Row row(List<Outcome> outcomes, Coverage coverage, String place) {
        return new MatrixPage.Row(
                outcomes.getFirst().point().site().name() + place,
                outcomes.getFirst().point().site().writes(),
                outcomes.stream()
                        .map(one -> new MatrixPage.Entry(
                                one.point().strike().word(),
                                one.point().occurrence() + ": " + one.verdict().title(),
                                coverage.weight(one) == Weight.FINDING,
                                coverage.weight(one) == Weight.LISTED,
                                coverage.text(one)))
                        .toList());
    }
}
