package io.biplane.report.past;

import io.biplane.report.export.JsonText;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;

/** A comparison for programs. Keys are sorted. */
public record ComparisonJson(
        Run first,
        List<String> remarks,
        List<Line> scenario,
        Run second,
        List<OfVariant> variants) {
    record Run(
            String build,
            String folder,
            String name,
            String replay,
            String seeds,
            String verdict) {}

    record Line(String line, String onlyIn) {}

    record OfVariant(List<Difference> differences, int equal, String variant) {}

    record Difference(
            Optional<Entry> first, String name, Optional<Entry> second, PastRun.Topic topic) {}

    record Entry(Optional<String> outcome, String text, OptionalDouble value) {}

    /** One object, with a line feed at its end. */
    public static String of(Comparison comparison) {
        return JsonText.of(new ComparisonJson(
                run(comparison.first()),
                comparison.remarks(),
                comparison.scenario().stream()
                        .map(line -> new Line(line.text(), line.isFirst() ? "first" : "second"))
                        .toList(),
                run(comparison.second()),
                comparison.variants().stream().map(ComparisonJson::variant).toList()));
    }

    private static Run run(PastRun run) {
        return new Run(
                run.build(),
                run.folder().toString(),
                run.name(),
                run.replay(),
                run.seeds(),
                run.verdict().toLowerCase(Locale.ROOT));
    }

    private static OfVariant variant(Comparison.OfVariant variant) {
        List<Difference> differences = variant.differences().stream()
                .map(one -> new Difference(
                        one.first().map(ComparisonJson::entry),
                        one.either().name(),
                        one.second().map(ComparisonJson::entry),
                        one.either().topic()))
                .toList();
        return new OfVariant(differences, variant.equal(), variant.label());
    }

    private static Entry entry(PastRun.Entry entry) {
        Optional<String> outcome = Optional.of(entry.outcome()).filter(word -> !word.isEmpty());
        return new Entry(outcome, entry.text(), entry.value());
    }
}
