package io.biplane.report.console;

import io.biplane.report.outline.Account;
import io.biplane.report.outline.ClientFigures;
import io.biplane.report.outline.FeedWords;
import io.biplane.report.outline.Headline;
import io.biplane.report.outline.LostQuorums;
import io.biplane.report.outline.StepPhrase;
import io.biplane.report.outline.StreamWords;
import io.biplane.report.outline.Unmet;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Outcome;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The default summary of a run: the headline, the steps, what clients saw and the expectations that
 * did not pass, and the values of the thresholds that did.
 *
 * <p>Together with the header above it and the verdict below it, it takes at most 40 lines of 120
 * columns. Only a path or a command can be wider, because a cut one could not be copied.
 */
@NullMarked
public final class ShortSummary {
    /** 40, less three lines of header and five of verdict, report, replay and explain. */
    private static final int LINES_MAX = 32;

    private static final int HEADLINE_LINES_MAX = 3;
    private static final int ENTRY_LINES_MAX = 8;
    private static final int PASSED_LINES_MAX = 9;
    private static final int PASSED_THRESHOLDS_MAX = 10;
    private static final int CAUSE_LINES_MAX = 5;
    private static final int NAME_COLUMNS_MAX = 56;
    private static final String INDENT = "    ";
    private static final String FIGURES = " %9s %8s %9s %9s %9s";

    private final RunResult result;
    private final Style style;

    private ShortSummary(RunResult result, Style style) {
        this.result = result;
        this.style = style;
    }

    /** The lines between the header and the verdict. */
    public static List<String> of(RunResult result, Style style) {
        ShortSummary summary = new ShortSummary(result, style);
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(
                Screen.wrap(style.plain(Headline.of(result)), Screen.COLUMNS, HEADLINE_LINES_MAX));
        Screen.Block streams = summary.streams();
        Screen.Block feeds = summary.feeds();
        Screen.Block expectations = summary.expectations();
        List<Screen.Block> blocks = new ArrayList<>(List.of(
                summary.steps(),
                streams,
                feeds,
                summary.clients(),
                summary.regions(),
                summary.trouble(),
                summary.notes(),
                expectations));
        int linesLeft = LINES_MAX - lines.size();
        if (Unmet.of(result).isEmpty()) {
            // The measured values are the answer of a run that passes, so they get their lines
            // first.
            List<String> passed = Screen.fit(List.of(blocks.removeLast()), PASSED_LINES_MAX, style);
            lines.addAll(Screen.fit(blocks, linesLeft - passed.size(), style));
            lines.addAll(passed);
            return lines;
        }
        // Streams and feeds must not push out the first failure.
        if (!Screen.fit(blocks, linesLeft, style)
                .containsAll(expectations.entries().get(0))) {
            blocks.remove(streams);
            blocks.remove(feeds);
        }
        lines.addAll(Screen.fit(blocks, linesLeft, style));
        return lines;
    }

    /** One entry per step, with its time and label in the first variant in which it fired. */
    private Screen.Block steps() {
        Map<String, Map<String, FaultWindow>> byStep = new LinkedHashMap<>();
        for (VariantResult variant : result.variants()) {
            for (FaultWindow step : variant.course().faults()) {
                byStep.computeIfAbsent(step.step(), id -> new LinkedHashMap<>())
                        .putIfAbsent(variant.variant().label(), step);
            }
        }
        return new Screen.Block(
                "STEPS", List.of(), byStep.values().stream().map(this::step).toList(), 1);
    }

    private List<String> step(Map<String, FaultWindow> byVariant) {
        FaultWindow first = byVariant.values().iterator().next();
        Function<FaultWindow, String> course = step -> Stream.of(
                        step.label().equals(first.label()) ? "" : step.label(),
                        StepPhrase.duration(step))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
        boolean isAlike = byVariant.size() == result.variants().size()
                && byVariant.values().stream().map(course).distinct().count() == 1;
        String text = isAlike
                ? course.apply(first)
                : byVariant.entrySet().stream()
                        .map(one ->
                                (course.apply(one.getValue()) + " with " + one.getKey()).strip())
                        .collect(Collectors.joining(", "));
        String at = Rows.format("%7s  ", Rows.time(first.fromNanos()));
        return entry(at, at.length(), first.label() + (text.isEmpty() ? "" : ": " + text), 2);
    }

    private Screen.Block streams() {
        List<List<String>> entries = new ArrayList<>();
        for (VariantResult variant : result.variants()) {
            // Compared variants get one line each, if they have a failover to compare.
            StreamWords.headline(variant)
                    .filter(any -> result.variants().size() > 1)
                    .map(Stream::of)
                    .orElseGet(() -> StreamWords.of(variant).stream())
                    .forEach(text -> entries.add(entry(prefix(variant) + text)));
        }
        return new Screen.Block(StreamWords.title(result.variants()), List.of(), entries, 4);
    }

    private Screen.Block feeds() {
        List<List<String>> entries = result.variants().stream()
                .flatMap(variant -> variant.course().feeds().stream()
                        .map(feed -> entry(prefix(variant) + FeedWords.of(feed))))
                .toList();
        return new Screen.Block(FeedWords.TITLE, List.of(), entries, 4);
    }

    private Screen.Block clients() {
        Map<String, ClientFigures> rows = new LinkedHashMap<>();
        for (VariantResult variant : result.variants()) {
            for (OperationTotal total : variant.traffic().operations()) {
                if (total.ok() + total.errors() > 0) {
                    rows.put(
                            style.plain(total.load() + " " + total.operation()
                                    + new Account(variant).label(" with ", "")),
                            ClientFigures.of(variant, total));
                }
            }
        }
        int width = Math.min(
                NAME_COLUMNS_MAX,
                rows.keySet().stream().mapToInt(String::length).max().orElse(1));
        String row = INDENT + "%-" + width + "s" + FIGURES;
        List<List<String>> entries = new ArrayList<>();
        rows.forEach((name, figures) -> entries.add(List.of(Rows.format(
                row,
                Screen.clip(name, width),
                figures.ok(),
                figures.errors(),
                millis(figures.percentileNanos(50)),
                millis(figures.percentileNanos(99)),
                millis(figures.percentileNanos(100))))));
        return new Screen.Block(
                "CLIENTS   latencies leave out the warm-up",
                List.of(Rows.format(row, "", "ok", "errors", "p50(ms)", "p99(ms)", "max(ms)")),
                entries,
                2);
    }

    private Screen.Block regions() {
        return new Screen.Block(
                RegionRows.TITLE,
                List.of(),
                result.variants().stream()
                        .flatMap(variant -> RegionRows.of(variant, style).stream())
                        .toList(),
                3);
    }

    private static String millis(OptionalLong nanos) {
        return nanos.isEmpty() ? "-" : Rows.format("%.1f", Rows.millis(nanos.getAsLong()));
    }

    /** The longest outages, the ranges without a quorum, then the most frequent errors. */
    private Screen.Block trouble() {
        record Ranked(boolean isError, long size, String text) {}
        List<Ranked> all = new ArrayList<>();
        for (VariantResult variant : result.variants()) {
            Account account = new Account(variant);
            account.outages()
                    .forEach(outage -> all.add(new Ranked(
                            false, outage.nanos(), prefix(variant) + account.explained(outage))));
            LostQuorums.gravest(variant)
                    .forEach(text ->
                            all.add(new Ranked(true, Long.MAX_VALUE, prefix(variant) + text)));
            // Ranked as the longest outage: its many small ones would push it off the screen.
            LostQuorums.ofSystemData(variant)
                    .forEach(text ->
                            all.add(new Ranked(false, Long.MAX_VALUE, prefix(variant) + text)));
            for (ErrorTotal error : variant.traffic().errors()) {
                all.add(new Ranked(true, error.count(), prefix(variant) + error.line()));
            }
        }
        List<List<String>> entries = all.stream()
                .sorted(Comparator.comparing(Ranked::isError)
                        .thenComparing(Ranked::size, Comparator.reverseOrder()))
                .map(one -> entry(one.text()))
                .toList();
        return new Screen.Block("OUTAGES AND ERRORS", List.of(), entries, 1);
    }

    private Screen.Block notes() {
        List<String> notes = new ArrayList<>();
        for (VariantResult variant : result.variants()) {
            // First, because a refusal is often why a step went wrong.
            variant.findings().refusals().forEach(note -> notes.add(prefix(variant) + note));
            // A step that never fired has a note of its own.
            List<StepOutcome> withoutNote = variant.findings().steps().stream()
                    .filter(step -> variant.findings().notes().stream()
                            .noneMatch(note -> note.startsWith("step " + step.step() + " ")))
                    .toList();
            Account.missedSteps(withoutNote)
                    .forEach((text, position) ->
                            notes.add(prefix(variant) + "step " + text + "  " + position));
            variant.findings().notes().forEach(note -> notes.add(prefix(variant) + note));
            variant.findings().remarks().forEach(note -> notes.add(prefix(variant) + note));
        }
        notes.addAll(Account.identicalVariants(result));
        return new Screen.Block(
                "NOTES", List.of(), notes.stream().map(this::entry).toList(), 1);
    }

    private Screen.Block expectations() {
        List<Unmet> unmet = Unmet.of(result);
        String tally = Unmet.tally(result);
        if (unmet.isEmpty()) {
            boolean isNoted = result.variants().stream()
                    .anyMatch(variant -> !variant.findings().notes().isEmpty());
            return new Screen.Block(
                    "EXPECTATIONS",
                    List.of(),
                    Stream.concat(
                                    Stream.of(signed(
                                            isNoted ? Outcome.UNKNOWN : Outcome.HELD, tally)),
                                    passedThresholds().stream())
                            .toList(),
                    1);
        }
        List<List<String>> entries = unmet.stream()
                .map(one -> signed(
                        one.expectation().outcome(),
                        one.text() + one.expectation().pointer() + "  "
                                + one.expectation().position()))
                .toList();
        return new Screen.Block(
                "EXPECTATIONS   " + tally,
                List.of(),
                Stream.concat(entries.stream(), passedThresholds().stream()).toList(),
                3);
    }

    /** Each with its measured value, as many in a line as fit; none if there are too many. */
    private List<List<String>> passedThresholds() {
        List<String> texts = Account.of(result).stream()
                .flatMap(account -> account.expectations().stream()
                        .filter(one -> one.threshold().isPresent() && one.outcome() == Outcome.HELD)
                        .map(one -> style.plain(
                                withVariant(one.name(), account) + " (was " + one.detail() + ")")))
                .toList();
        List<String> lines = new ArrayList<>();
        for (String text : texts.size() > PASSED_THRESHOLDS_MAX ? List.<String>of() : texts) {
            boolean fits = !lines.isEmpty()
                    && lines.getLast().length() + text.length()
                            < Screen.COLUMNS - 3 * INDENT.length();
            lines.add(fits ? lines.removeLast() + "; " + text : text);
        }
        return lines.stream().map(line -> signed(Outcome.HELD, line)).toList();
    }

    /** A threshold that is written for one variant names it already. */
    private static String withVariant(String threshold, Account account) {
        String variant = account.label(" with ", "");
        return threshold.endsWith(variant) ? threshold : threshold + variant;
    }

    private List<String> signed(Outcome outcome, String text) {
        int width = new Style(false, style.unicode()).sign(outcome).length() + 1;
        return entry(style.sign(outcome) + " ", width, text, ENTRY_LINES_MAX);
    }

    private List<String> entry(String text) {
        List<String> lines = Screen.wrap(
                style.plain(text), Screen.COLUMNS - INDENT.length() - 2, CAUSE_LINES_MAX);
        return hang(lines, "", 2);
    }

    /** A text beside a mark, which may hold escape codes and is {@code markWidth} columns wide. */
    private List<String> entry(String mark, int markWidth, String text, int linesMax) {
        int columns = Screen.COLUMNS - INDENT.length() - markWidth;
        return hang(Screen.wrap(style.plain(text), columns, linesMax), mark, markWidth);
    }

    private static List<String> hang(List<String> lines, String mark, int indent) {
        List<String> hung = new ArrayList<>();
        lines.forEach(
                line -> hung.add(INDENT + (hung.isEmpty() ? mark : " ".repeat(indent)) + line));
        return hung;
    }

    private static String prefix(VariantResult variant) {
        return new Account(variant).label("", ": ");
    }
}
