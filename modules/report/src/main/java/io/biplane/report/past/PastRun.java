package io.biplane.report.past;

import io.biplane.report.sweep.SweepFiles;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.Measure;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.scenario.expect.Metric;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * A run, or many seeds of a scenario, as its folder tells it.
 *
 * @param folder as it was named
 * @param kind what it is
 * @param name of the scenario
 * @param seeds the seed, or the seeds as they were typed, and how many have finished unless all
 * @param build that ran it
 * @param replay what to type to see it again
 * @param verdict in capitals
 * @param scenario text of the expanded scenario, line by line, without its seed; for many seeds the
 *     file's text behind its flags; empty where the folder has none
 * @param variants in file order
 */
public record PastRun(
        Path folder,
        Kind kind,
        String name,
        String seeds,
        String build,
        String replay,
        String verdict,
        List<String> scenario,
        List<Variant> variants) {
    private static final String RESULTS = "results.json";
    private static final String SUMMARY = "summary.json";

    /** What a folder holds. */
    public enum Kind {
        /** One seed. */
        RUN,
        /** Statistics over seeds. */
        SWEEP
    }

    /**
     * One variant.
     *
     * @param label empty when nothing is compared
     * @param digest of the trace; empty for many seeds
     * @param entries by kind and name, in file order
     */
    public record Variant(
            String label, String digest, String verdict, Map<String, Entry> entries) {}

    /** What is compared. */
    public enum Topic {
        CHECKS,
        THRESHOLDS,
        MEASURES,
        CAUSES
    }

    /**
     * One value or outcome.
     *
     * @param text value with its unit, or what was seen; may be empty
     * @param value for the difference
     * @param outcome {@code held}, {@code broken}, {@code unknown}, or empty
     */
    public record Entry(
            Topic topic, String name, String text, OptionalDouble value, String outcome) {
        /** What stands for it in a run that lacks it: a cause that is not told has not occurred. */
        Optional<Entry> lacking() {
            return topic == Topic.CAUSES
                    ? Optional.of(new Entry(topic, name, "0", OptionalDouble.of(0), ""))
                    : Optional.empty();
        }
    }

    /** Whether a folder holds anything that can be read here. */
    public static boolean isIn(Path folder) {
        return Files.isRegularFile(folder.resolve(RESULTS))
                || Files.isRegularFile(folder.resolve(SUMMARY));
    }

    /** Reads a folder for which {@link #isIn} is true. */
    public static PastRun read(Path folder) throws IOException {
        boolean isRun = Files.isRegularFile(folder.resolve(RESULTS));
        Path file = folder.resolve(isRun ? RESULTS : SUMMARY);
        try (Reader text = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            JsonTree json = JsonTree.read(text);
            if (!isRun && json.size("files") > 0) {
                throw new IOException(
                        "they are a swarm's; name the folder of one of its files, such as 1-NAME in it");
            }
            return isRun ? run(folder, json) : sweep(folder, json);
        }
    }

    /**
     * Labels of the variants of a run that something stopped before their end, such as an
     * invariant.
     */
    public static List<String> stoppedVariants(Path folder) throws IOException {
        List<String> stops = Stream.of(CheckResult.Kind.values())
                .filter(CheckResult.Kind::endsRun)
                .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                .toList();
        try (Reader text =
                Files.newBufferedReader(folder.resolve(RESULTS), StandardCharsets.UTF_8)) {
            return JsonTree.read(text).objects("variants").stream()
                    .filter(variant -> variant.objects("checks").stream()
                            .anyMatch(check -> stops.contains(check.text("kind"))))
                    .map(variant -> variant.text("variant"))
                    .toList();
        }
    }

    private static List<String> lines(Path scenario) throws IOException {
        return Files.isRegularFile(scenario)
                ? Files.readAllLines(scenario, StandardCharsets.UTF_8).stream()
                        .filter(line -> !line.startsWith("seed:"))
                        .toList()
                : List.of();
    }

    private static PastRun run(Path folder, JsonTree json) throws IOException {
        return new PastRun(
                folder,
                Kind.RUN,
                json.text("name"),
                String.valueOf(json.whole("seed")),
                json.text("build"),
                json.text("replay"),
                json.text("verdict").toUpperCase(Locale.ROOT),
                lines(folder.resolve("scenario.yaml")),
                json.objects("variants").stream().map(PastRun::variant).toList());
    }

    private static Variant variant(JsonTree json) {
        List<Entry> entries = new ArrayList<>();
        json.objects("checks")
                .forEach(check -> entries.add(new Entry(
                        Topic.CHECKS,
                        check.text("name"),
                        "",
                        OptionalDouble.empty(),
                        check.text("outcome"))));
        for (JsonTree threshold : json.objects("thresholds")) {
            String step = threshold.text("step");
            String text = threshold.text("threshold");
            entries.add(new Entry(
                    Topic.THRESHOLDS,
                    VariantStatistics.nameOf(text, step),
                    threshold.text("measured"),
                    threshold.number("value"),
                    threshold.text("outcome")));
        }
        for (JsonTree measure : json.objects("measures")) {
            entries.add(value(
                    Topic.MEASURES,
                    measure.text("name"),
                    measure.text("unit"),
                    measure.number("value")));
        }
        for (JsonTree series : json.objects("series")) {
            String cluster = series.text("cluster");
            String name = (cluster.isEmpty() ? "" : cluster + ": ") + series.text("name");
            entries.add(value(Topic.CAUSES, name, "count", series.number("total")));
        }
        return new Variant(
                json.text("variant"),
                json.text("digest"),
                json.text("verdict").toUpperCase(Locale.ROOT),
                byName(entries));
    }

    private static PastRun sweep(Path folder, JsonTree json) throws IOException {
        return new PastRun(
                folder,
                Kind.SWEEP,
                json.text("name"),
                json.text("seeds") + unfinished(json),
                json.text("build"),
                json.object("worst").text("replay"),
                (json.text("verdict").isEmpty() ? json.object("worst") : json)
                        .text("verdict")
                        .toUpperCase(Locale.ROOT),
                lines(folder.resolve(SweepFiles.SOURCE)),
                json.objects("variants").stream()
                        .map(variant -> statistics(variant, json))
                        .toList());
    }

    private static String unfinished(JsonTree sweep) {
        long finished = sweep.whole("seeds_finished");
        return finished < sweep.whole("seeds_wanted") ? " (" + finished + " finished)" : "";
    }

    /**
     * Of each distribution its median and its ends stand for it. Seeds that have stopped are in
     * none of them, so each variant tells of those first.
     */
    private static Variant statistics(JsonTree json, JsonTree sweep) {
        List<Entry> entries = new ArrayList<>();
        // Older builds have written them for all variants together.
        boolean isApart = sweep.objects("variants").stream().anyMatch(one -> one.size("stops") > 0);
        for (JsonTree stop : (isApart ? json : sweep).objects("stops")) {
            entries.add(broken(Topic.CHECKS, "stopped by " + stop.text("name"), stop));
        }
        for (JsonTree check : json.objects("checks")) {
            entries.add(broken(Topic.CHECKS, check.text("name"), check));
        }
        for (JsonTree threshold : json.objects("thresholds")) {
            entries.add(broken(Topic.THRESHOLDS, threshold.text("name"), threshold));
            entries.addAll(distribution(Topic.THRESHOLDS, threshold));
        }
        json.objects("measures")
                .forEach(measure -> entries.addAll(distribution(Topic.MEASURES, measure)));
        return new Variant(json.text("variant"), "", "", byName(entries));
    }

    private static List<Entry> distribution(Topic topic, JsonTree measure) {
        return Stream.of("min", "p50", "p90", "p99", "max")
                .map(part -> value(
                        topic,
                        measure.text("name") + " " + part,
                        measure.text("unit"),
                        measure.object("distribution").number(part)))
                .toList();
    }

    /** Its value is the share, as sweeps need not have judged it equally often. */
    private static Entry broken(Topic topic, String name, JsonTree expectation) {
        JsonTree share = expectation.object("broken");
        double count = share.number("count").orElse(0);
        double total = share.number("of").orElse(0);
        int undecided = expectation.size("unknown_seeds");
        return new Entry(
                topic,
                name,
                "broken with " + number(count) + " of " + number(total)
                        + (undecided == 0 ? "" : ", undecided with " + undecided),
                OptionalDouble.of(count / Math.max(1, total)),
                count > 0 ? "broken" : undecided > 0 ? "unknown" : "held");
    }

    private static Entry value(Topic topic, String name, String unit, OptionalDouble value) {
        return new Entry(
                topic, name, value.isEmpty() ? "" : text(unit, value.getAsDouble()), value, "");
    }

    private static String text(String unit, double value) {
        return unit.equals("ratio") ? Measure.ratio(value) : Measure.text(unit(unit), value);
    }

    private static Metric.Unit unit(String word) {
        return switch (word) {
            case "ns" -> Metric.Unit.DURATION;
            case "per_second" -> Metric.Unit.RATE;
            case "percent" -> Metric.Unit.PERCENT;
            default -> Metric.Unit.COUNT;
        };
    }

    private static String number(double value) {
        return String.valueOf((long) value);
    }

    private static Map<String, Entry> byName(List<Entry> entries) {
        Map<String, Entry> byName = new LinkedHashMap<>();
        entries.forEach(entry -> byName.put(entry.topic() + " " + entry.name(), entry));
        return byName;
    }
}
