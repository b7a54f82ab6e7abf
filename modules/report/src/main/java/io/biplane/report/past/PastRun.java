package io.biplane.report.past;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.biplane.report.sweep.SweepFiles;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.Measure;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.scenario.expect.Metric;

import java.io.IOException;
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
        JsonNode json = parse(folder.resolve(isRun ? RESULTS : SUMMARY));
        if (!isRun && !json.path("files").isEmpty()) {
            throw new IOException(
                    "they are a swarm's; name the folder of one of its files, such as 1-NAME in it");
        }
        return isRun ? run(folder, json) : sweep(folder, json);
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
        return parse(folder.resolve(RESULTS))
                .path("variants")
                .valueStream()
                .filter(variant -> variant.path("checks")
                        .valueStream()
                        .anyMatch(check -> stops.contains(check.path("kind").asText())))
                .map(variant -> variant.path("variant").asText())
                .toList();
    }

    /** Callers use {@code path}, so a field that an older build did not write reads as empty. */
    private static JsonNode parse(Path file) throws IOException {
        JsonNode json = new ObjectMapper().readTree(Files.readString(file, StandardCharsets.UTF_8));
        if (!json.isObject()) {
            throw new IOException("expected a JSON object");
        }
        return json;
    }

    private static OptionalDouble optional(JsonNode number) {
        return number.isNumber() ? OptionalDouble.of(number.doubleValue()) : OptionalDouble.empty();
    }

    private static List<String> lines(Path scenario) throws IOException {
        return Files.isRegularFile(scenario)
                ? Files.readAllLines(scenario, StandardCharsets.UTF_8).stream()
                        .filter(line -> !line.startsWith("seed:"))
                        .toList()
                : List.of();
    }

    private static PastRun run(Path folder, JsonNode json) throws IOException {
        return new PastRun(
                folder,
                Kind.RUN,
                json.path("name").asText(),
                String.valueOf(json.path("seed").asLong()),
                json.path("build").asText(),
                json.path("replay").asText(),
                json.path("verdict").asText().toUpperCase(Locale.ROOT),
                lines(folder.resolve("scenario.yaml")),
                json.path("variants").valueStream().map(PastRun::variant).toList());
    }

    private static Variant variant(JsonNode json) {
        List<Entry> entries = new ArrayList<>();
        json.path("checks")
                .forEach(check -> entries.add(new Entry(
                        Topic.CHECKS,
                        check.path("name").asText(),
                        "",
                        OptionalDouble.empty(),
                        check.path("outcome").asText())));
        for (JsonNode threshold : json.path("thresholds")) {
            String step = threshold.path("step").asText();
            String text = threshold.path("threshold").asText();
            entries.add(new Entry(
                    Topic.THRESHOLDS,
                    VariantStatistics.nameOf(text, step),
                    threshold.path("measured").asText(),
                    optional(threshold.path("value")),
                    threshold.path("outcome").asText()));
        }
        for (JsonNode measure : json.path("measures")) {
            entries.add(value(
                    Topic.MEASURES,
                    measure.path("name").asText(),
                    measure.path("unit").asText(),
                    optional(measure.path("value"))));
        }
        for (JsonNode series : json.path("series")) {
            String cluster = series.path("cluster").asText();
            String name = (cluster.isEmpty() ? "" : cluster + ": ")
                    + series.path("name").asText();
            entries.add(value(Topic.CAUSES, name, "count", optional(series.path("total"))));
        }
        return new Variant(
                json.path("variant").asText(),
                json.path("digest").asText(),
                json.path("verdict").asText().toUpperCase(Locale.ROOT),
                byName(entries));
    }

    private static PastRun sweep(Path folder, JsonNode json) throws IOException {
        return new PastRun(
                folder,
                Kind.SWEEP,
                json.path("name").asText(),
                json.path("seeds").asText() + unfinished(json),
                json.path("build").asText(),
                json.path("worst").path("replay").asText(),
                (json.path("verdict").asText().isEmpty() ? json.path("worst") : json)
                        .path("verdict")
                        .asText()
                        .toUpperCase(Locale.ROOT),
                lines(folder.resolve(SweepFiles.SOURCE)),
                json.path("variants")
                        .valueStream()
                        .map(variant -> statistics(variant, json))
                        .toList());
    }

    private static String unfinished(JsonNode sweep) {
        long finished = sweep.path("seeds_finished").asLong();
        return finished < sweep.path("seeds_wanted").asLong() ? " (" + finished + " finished)" : "";
    }

    /**
     * Of each distribution its median and its ends stand for it. Seeds that have stopped are in
     * none of them, so each variant tells of those first.
     */
    private static Variant statistics(JsonNode json, JsonNode sweep) {
        List<Entry> entries = new ArrayList<>();
        // Older builds have written them for all variants together.
        boolean isApart = sweep.path("variants")
                .valueStream()
                .anyMatch(one -> one.path("stops").size() > 0);
        for (JsonNode stop : (isApart ? json : sweep).path("stops")) {
            entries.add(broken(Topic.CHECKS, "stopped by " + stop.path("name").asText(), stop));
        }
        for (JsonNode check : json.path("checks")) {
            entries.add(broken(Topic.CHECKS, check.path("name").asText(), check));
        }
        for (JsonNode threshold : json.path("thresholds")) {
            entries.add(broken(Topic.THRESHOLDS, threshold.path("name").asText(), threshold));
            entries.addAll(distribution(Topic.THRESHOLDS, threshold));
        }
        json.path("measures")
                .forEach(measure -> entries.addAll(distribution(Topic.MEASURES, measure)));
        return new Variant(json.path("variant").asText(), "", "", byName(entries));
    }

    private static List<Entry> distribution(Topic topic, JsonNode measure) {
        return Stream.of("min", "p50", "p90", "p99", "max")
                .map(part -> value(
                        topic,
                        measure.path("name").asText() + " " + part,
                        measure.path("unit").asText(),
                        optional(measure.path("distribution").path(part))))
                .toList();
    }

    /** Its value is the share, as sweeps need not have judged it equally often. */
    private static Entry broken(Topic topic, String name, JsonNode expectation) {
        JsonNode share = expectation.path("broken");
        double count = share.path("count").asDouble();
        double total = share.path("of").asDouble();
        int undecided = expectation.path("unknown_seeds").size();
        return new Entry(
                topic,
                name,
                "failed with " + number(count) + " of " + number(total)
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
