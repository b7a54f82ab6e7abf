package io.biplane.cli.check;

import io.biplane.checker.history.Event;
import io.biplane.checker.history.HistoryFormatException;
import io.biplane.checker.history.HistoryReader;
import io.biplane.checker.history.Nil;
import io.biplane.checker.history.Operations;
import io.biplane.report.past.PastRun;
import io.biplane.runner.LoadChecks;
import io.biplane.runner.own.OwnClass;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.store.ReplayLine;
import io.biplane.search.store.RunDirectory;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;

import java.io.IOException;
import java.io.LineNumberReader;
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
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges a stored run by the checks of histories that its scenario asks for; prints nothing. */
public final class RunCheck {
    /** Of a witness; a final read has all rows. Our choice: the rest of a line. */
    private static final int VALUE_LENGTH_MAX = 60;

    private RunCheck() {}

    /**
     * What one check said.
     *
     * @param witnesses the events that show it, a line each, with their places in the history
     */
    public record Finding(String check, Outcome outcome, String detail, List<String> witnesses) {}

    /**
     * What the checks of one variant said; none if its scenario asks for none.
     *
     * @param brokenBeside what else the run has broken, which no history shows
     */
    public record Findings(String label, List<Finding> all, List<String> brokenBeside) {}

    /** What is told where there is no finding. */
    public static final String NONE_ASKED = "the scenario asks for no check of a history";

    /** By variant. */
    public static List<Findings> of(Path source) throws IOException, InvalidScenario {
        List<Findings> all = new ArrayList<>();
        List<Scenario> variants = RunDirectory.variants(source);
        boolean isInterrupted =
                ReplayLine.read(source).filter(ReplayLine::isInterrupted).isPresent();
        OwnClass.requireCheckers(variants);
        List<String> stopped = PastRun.isIn(source) ? PastRun.stoppedVariants(source) : List.of();
        List<PastRun.Variant> past =
                PastRun.isIn(source) ? PastRun.read(source).variants() : List.of();
        for (Scenario scenario : variants) {
            all.add(ofVariant(
                    source,
                    scenario,
                    isInterrupted,
                    stopped.contains(storedLabel(scenario, past)),
                    past));
        }
        return all;
    }

    private static Findings ofVariant(
            Path source,
            Scenario scenario,
            boolean isInterrupted,
            boolean isStopped,
            List<PastRun.Variant> past)
            throws IOException {
        String label = scenario.variant().label();
        Path folder = RunDirectory.filesOf(source, scenario);
        boolean hasOwnChecker = scenario.expectations().always().stream()
                .anyMatch(check -> check.ownClass().isPresent());
        List<HistoryEvent> history = read(folder.resolve(HistoryCheck.HISTORY), hasOwnChecker);
        Map<String, String> inTheRun = outcomes(past, storedLabel(scenario, past));
        List<Finding> all = new ArrayList<>();
        for (Check check : scenario.expectations().always()) {
            Optional<LoadSpec> load = check.load().flatMap(scenario::load);
            // The run lists no default check that it could not decide.
            boolean isLeftOut =
                    check.isDefault() && !past.isEmpty() && !inTheRun.containsKey(check.label());
            if (load.isPresent() && !isLeftOut) {
                var finding = isInterrupted
                        ? LoadChecks.INTERRUPTED
                        : LoadChecks.demanded(
                                check,
                                LoadChecks.withFailovers(
                                        scenario,
                                        check,
                                        LoadChecks.ofStored(check, load.get(), history, isStopped),
                                        outcome(inTheRun.get(check.label()))));
                if (!check.isDefault() || finding.outcome() != Outcome.UNKNOWN) {
                    all.add(new Finding(
                            check.label(),
                            finding.outcome(),
                            finding.detail(),
                            witnesses(finding.witnesses(), history)));
                }
            }
        }
        List<String> beside = new ArrayList<>(brokenInTheRun(past, storedLabel(scenario, past)));
        beside.removeAll(all.stream().map(Finding::check).toList());
        return new Findings(label, all, beside);
    }

    /** The results of release 0.2.0 name a variant with its secrets. */
    private static String storedLabel(Scenario scenario, List<PastRun.Variant> past) {
        String written = scenario.variant().writtenLabel();
        return past.stream().anyMatch(variant -> variant.label().equals(written))
                ? written
                : scenario.variant().label();
    }

    private static Outcome outcome(String stored) {
        return Stream.of(Outcome.values())
                .filter(outcome -> outcome.name().equalsIgnoreCase(stored))
                .findFirst()
                .orElse(Outcome.UNKNOWN);
    }

    /** The stored outcome of each check of a variant, by its name. */
    private static Map<String, String> outcomes(List<PastRun.Variant> past, String label) {
        Map<String, String> outcomes = new TreeMap<>();
        past.stream()
                .filter(variant -> variant.label().equals(label))
                .flatMap(variant -> variant.entries().values().stream())
                .filter(entry -> entry.topic() == PastRun.Topic.CHECKS)
                .forEach(entry -> outcomes.put(entry.name(), entry.outcome()));
        return outcomes;
    }

    private static List<String> brokenInTheRun(List<PastRun.Variant> past, String label) {
        return past.stream()
                .filter(variant -> variant.label().equals(label))
                .flatMap(variant -> variant.entries().values().stream())
                .filter(entry -> entry.outcome().equals("broken"))
                .map(PastRun.Entry::name)
                .toList();
    }

    private static List<String> witnesses(List<HistoryEvent> events, List<HistoryEvent> history) {
        return events.stream()
                .map(history::indexOf)
                .filter(index -> index >= 0)
                .flatMap(index ->
                        Stream.concat(Stream.of(index), completion(index, history).stream()))
                .distinct()
                .sorted()
                .map(index ->
                        HistoryCheck.HISTORY + ":" + (index + 1) + "  " + words(history.get(index)))
                .toList();
    }

    /** Where the operation ends that an event begins; a process has one at a time. */
    private static Optional<Integer> completion(int index, List<HistoryEvent> history) {
        HistoryEvent first = history.get(index);
        return IntStream.range(index + 1, history.size())
                .filter(later -> first.type() == HistoryEvent.Type.INVOKE
                        && history.get(later).process() == first.process()
                        && history.get(later).load().equals(first.load()))
                .boxed()
                .findFirst();
    }

    private static String words(HistoryEvent event) {
        String value = String.valueOf(event.value());
        return String.format(
                Locale.ROOT,
                "%.3fs  process %d %s %s %s",
                event.atNanos() / 1e9,
                event.process(),
                event.type().word(),
                event.f(),
                value.length() > VALUE_LENGTH_MAX
                        ? value.substring(0, VALUE_LENGTH_MAX) + "..."
                        : value);
    }

    private static HistoryEvent event(Event event, long dueAtNanos) {
        return new HistoryEvent(
                event.atNanos(),
                event.process(),
                HistoryEvent.Type.valueOf(event.type().name()),
                event.f(),
                asGiven(event.value()),
                event.context().node(),
                event.context().virtualCluster(),
                event.context().load(),
                event.context().error(),
                dueAtNanos);
    }

    /** As a workload gave it; the reader of histories has a value of its own for null. */
    private static Object asGiven(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(RunCheck::asGiven).toList();
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> given = new LinkedHashMap<>();
            map.forEach((key, item) -> given.put(key, asGiven(item)));
            return given;
        }
        return value == Nil.NIL ? null : value;
    }

    /**
     * @param withDues they take a second reading, and only a checker of the user's asks for them
     */
    private static List<HistoryEvent> read(Path file, boolean withDues) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw CommandFailure.usage("there is no history " + file);
        }
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            List<Event> events = new ArrayList<>();
            List<HistoryEvent> history = new ArrayList<>();
            Map<Long, Long> dues = withDues ? dues(file) : Map.of();
            new HistoryReader().forEach(reader, (event, line) -> {
                events.add(event);
                history.add(event(event, dues.getOrDefault(line, event.atNanos())));
            });
            // The checks take for granted what this refuses.
            Operations.pair(events);
            return history;
        } catch (HistoryFormatException malformed) {
            throw new CommandFailure(ExitCode.BAD_SCENARIO, file + ": " + malformed.getMessage());
        }
    }

    /**
     * When operations were due that began later, by line. Histories of other systems have no such
     * thing, and their reader skips it.
     */
    private static Map<Long, Long> dues(Path file) throws IOException {
        Map<Long, Long> dues = new TreeMap<>();
        // What is no UTF-8 is for the reader of histories to tell.
        try (LineNumberReader lines =
                new LineNumberReader(Files.newBufferedReader(file, StandardCharsets.ISO_8859_1))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.contains("\"due\"")
                        && HistoryReader.value(line).orElse(line) instanceof Map<?, ?> fields
                        && fields.get("due") instanceof Long due) {
                    dues.put((long) lines.getLineNumber(), due);
                }
            }
        }
        return dues;
    }
}
