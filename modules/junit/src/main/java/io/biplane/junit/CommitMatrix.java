package io.biplane.junit;

import io.biplane.report.page.MatrixPage;
import io.biplane.testbed.strike.Coverage;
import io.biplane.testbed.strike.Outcome;
import io.biplane.testbed.strike.Strike;
import io.biplane.testbed.strike.Verdict.Weight;

import org.jspecify.annotations.NullMarked;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out the outcomes of a test's points as a matrix of sites against faults. */
@NullMarked
final class CommitMatrix {
    private CommitMatrix() {}

    static String page(String title, Coverage coverage) {
        List<MatrixPage.Row> rows = coverage.outcomes().stream()
                .collect(Collectors.groupingBy(
                        one -> one.point().site().name(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(outcomes -> row(outcomes, coverage))
                .toList();
        return MatrixPage.of(
                title,
                coverage.summary()
                        + (coverage.masked().isEmpty()
                                ? ""
                                : "\nmasked: " + String.join(", ", coverage.masked())),
                Stream.of(Strike.values()).map(Strike::word).toList(),
                rows);
    }

    private static MatrixPage.Row row(List<Outcome> outcomes, Coverage coverage) {
        return new MatrixPage.Row(
                outcomes.getFirst().point().site().name(),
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
