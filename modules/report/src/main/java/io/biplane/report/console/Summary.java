package io.biplane.report.console;

import io.biplane.checker.history.Visible;
import io.biplane.report.outline.Account;
import io.biplane.report.outline.Expectation;
import io.biplane.report.outline.FeedWords;
import io.biplane.report.outline.StreamWords;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.MachineUse;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.Series;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Prints what a run came to: totals, latencies by phase, causes, checks, thresholds, verdict. */
public final class Summary {
    /** From this share of a machine on, requests wait for it. Our choice. */
    private static final double BUSY_SHARE = 0.5;

    /** What happens within so long is one peak. Our choice: a column of the picture. */
    private static final long PEAK_NANOS = 500_000_000L;

    /** By errors, then by the slowest answer. */
    private static final Comparator<List<OperationTotal>> BY_HARM = Comparator.comparingLong(
                    (List<OperationTotal> totals) ->
                            totals.stream().mapToLong(OperationTotal::errors).sum())
            .thenComparingLong(totals -> totals.stream()
                    .mapToLong(total -> total.response().maxNanos())
                    .max()
                    .orElse(0));

    private final Style style;
    private final boolean full;
    private final Consumer<String> out;

    /**
     * A summary.
     *
     * @param full with totals, phases and causes; without, checks, thresholds and the errors of
     *     loads that break one ({@code --summary compact})
     * @param out gets each line, without its end
     */
    public Summary(Style style, boolean full, Consumer<String> out) {
        this.style = style;
        this.full = full;
        this.out = out;
    }

    /** Everything but the last lines. */
    public void print(RunResult result) {
        for (VariantResult variant : result.variants()) {
            if (!variant.variant().label().isEmpty()) {
                line("");
                line("=== " + variant.variant().label() + " ===");
            }
            if (full) {
                totals(variant);
                overTime(variant);
                phases(variant);
                regions(variant);
                errors(variant.traffic().errors());
                causes(variant);
                machines(variant);
            } else {
                errors(variant.errorsBesideBounds());
            }
            streams(variant);
            feeds(variant);
            List<Expectation> all = new Account(variant).expectations();
            expectations(
                    "CHECKS",
                    all.stream().filter(one -> one.check().isPresent()).toList());
            expectations(
                    "THRESHOLDS",
                    all.stream().filter(one -> one.check().isEmpty()).toList());
            steps(variant);
            notes(variant);
            buggified(variant);
        }
        if (result.variants().size() > 1) {
            sideBySide(result);
            Account.identicalVariants(result).forEach(text -> line("    " + style.plain(text)));
        }
    }

    /**
     * The last lines: verdict, report, replay command.
     *
     * @param report path of the report page, if one was written
     * @param replay what to type to get the run again
     * @param wallNanos how long the run took
     */
    public void end(RunResult result, Optional<String> report, String replay, long wallNanos) {
        long virtualNanos = result.variants().stream()
                .mapToLong(variant -> variant.trace().endedAtNanos())
                .sum();
        line("");
        String run = Rows.format(
                "  %s  seed=%d   virtual %s in %s wall",
                style.plain(result.header().first().name()),
                result.header().first().seed(),
                Rows.time(virtualNanos),
                Rows.time(wallNanos));
        // The digests of many variants do not fit a line; replay.txt has them all.
        String trace = "   trace " + String.join(",", result.digests());
        int free = Screen.COLUMNS - ("  " + result.verdict()).length();
        boolean hasTrace = full || (run + trace).length() <= free;
        line("  " + style.verdict(result.verdict())
                + (hasTrace ? run + trace : Screen.clip(run, free)));
        report.ifPresent(path -> line("  report  " + path));
        line("  replay  " + replay);
    }

    private void streams(VariantResult variant) {
        List<String> paragraphs = StreamWords.of(variant);
        if (!paragraphs.isEmpty()) {
            block(StreamWords.title(List.of(variant)));
            paragraphs.forEach(text -> line("    " + style.plain(text)));
        }
    }

    private void feeds(VariantResult variant) {
        if (!variant.course().feeds().isEmpty()) {
            block(FeedWords.TITLE);
            variant.course()
                    .feeds()
                    .forEach(feed -> line("    " + style.plain(FeedWords.of(feed))));
        }
    }

    private void totals(VariantResult variant) {
        for (OperationTotal whole : variant.traffic().virtualClusters()) {
            line("");
            line(Rows.totals("__total"));
            variant.traffic().operations().stream()
                    .filter(total -> total.virtualCluster().equals(whole.virtualCluster()))
                    .forEach(total ->
                            line(Rows.total(total, variant.trace().endedAtNanos(), name(total))));
            line("");
            line(Rows.totals("__result"));
            line(Rows.total(whole, variant.trace().endedAtNanos(), whole.virtualCluster()));
        }
    }

    private void overTime(VariantResult variant) {
        if (!variant.details().operations().isEmpty()) {
            block("OVER TIME");
            OverTime.print(variant, style, this::line);
        }
    }

    private void phases(VariantResult variant) {
        if (variant.traffic().phases().isEmpty()) {
            return;
        }
        block("PHASES");
        int width = Math.max(
                30,
                variant.traffic().phases().stream()
                                .flatMap(phase -> phase.operations().stream())
                                .mapToInt(total -> name(total).length())
                                .max()
                                .orElse(0)
                        + 6);
        line(Rows.format(
                "    %-" + width + "s %9s %8s %9s %9s %9s %9s %12s",
                "",
                "ops",
                "errors",
                "p50(ms)",
                "p95(ms)",
                "p99(ms)",
                "pMax(ms)",
                "service p99"));
        Worst<Phase> worst = worstPhases(variant);
        for (Phase phase : worst.shown()) {
            line("    " + style.plain(phase.name()) + "   "
                    + style.dim(Rows.window(phase.fromNanos(), phase.untilNanos())));
            for (OperationTotal total : phase.operations()) {
                line(Rows.format(
                        "      %-" + (width - 2) + "s %9d %8d %9s %9s %9s %9s %12s",
                        name(total),
                        total.ok(),
                        total.errors(),
                        figure(total.response(), total.response().p50Nanos()),
                        figure(total.response(), total.response().p95Nanos()),
                        figure(total.response(), total.response().p99Nanos()),
                        figure(total.response(), total.response().maxNanos()),
                        figure(total.service(), total.service().p99Nanos())));
            }
        }
        worst.rest("phases", "results.csv").ifPresent(this::line);
    }

    private void regions(VariantResult variant) {
        List<List<String>> entries = RegionRows.of(variant, style);
        if (!entries.isEmpty()) {
            block(RegionRows.TITLE);
            Worst<List<String>> first = Worst.of(entries, (_, _) -> 0);
            first.shown().forEach(lines -> lines.forEach(this::line));
            if (first.leftOut() > 0) {
                line("    and " + first.leftOut() + " more rows; results.json has all");
            }
        }
    }

    /** With the usual one to hold them against, and without moments between two steps. */
    private static Worst<Phase> worstPhases(VariantResult variant) {
        Optional<Phase> usual = variant.traffic().usual();
        return Worst.of(
                variant.traffic().phases().stream()
                        .filter(phase -> phase.operations().stream().anyMatch(Summary::wasAnyDue))
                        .toList(),
                Comparator.comparing((Phase phase) -> usual.equals(Optional.of(phase)))
                        .thenComparing(Phase::operations, BY_HARM));
    }

    /** Milliseconds; of no operations a dash. */
    private static String figure(LatencySummary latency, long nanos) {
        return latency.count() == 0 ? "-" : Rows.format("%.1f", Rows.millis(nanos));
    }

    private static String name(OperationTotal total) {
        return total.virtualCluster() + ": " + total.load() + " " + total.operation();
    }

    private void errors(List<ErrorTotal> errors) {
        if (!errors.isEmpty()) {
            block("ERRORS   the first message of each kind");
            Worst<ErrorTotal> worst = Worst.of(errors, Comparator.comparingLong(ErrorTotal::count));
            worst.shown().forEach(error -> line("    " + style.plain(Visible.line(error.line()))));
            worst.rest("kinds of errors", "results.json").ifPresent(this::line);
        }
    }

    private void causes(VariantResult variant) {
        Account account = new Account(variant);
        List<Outage> outages = account.outages();
        if (variant.course().series().isEmpty() && outages.isEmpty()) {
            return;
        }
        block("CAUSES");
        Worst<Outage> worst = Worst.of(outages, Comparator.comparingLong(Outage::nanos));
        for (Outage outage : worst.shown()) {
            line("    " + style.plain(account.words(outage)) + ":");
            if (outage.chain().isEmpty()) {
                line("      the cause is unknown");
            }
            for (Cause link : outage.chain()) {
                line("      " + style.plain(link.text()));
            }
        }
        worst.rest("outages", "results.json").ifPresent(this::line);
        account.lostQuorums().forEach(text -> line("    " + style.plain(text)));
        int width = variant.course().series().stream()
                .mapToInt(series -> series.label().length())
                .reduce(16, Math::max);
        for (Series series : variant.course().series()) {
            line(Rows.format(
                    "    %-" + width + "s %8s   %s",
                    series.label(),
                    Rows.grouped(series.total()),
                    style.plain(peak(series) + series.explanation())));
        }
    }

    /** Those on which something had to wait for a processor or the disk. */
    private void machines(VariantResult variant) {
        List<MachineUse> busy = variant.course().uses().stream()
                .filter(use -> Math.max(use.processors().most(), use.disk().most()) >= BUSY_SHARE)
                .toList();
        if (busy.isEmpty()) {
            return;
        }
        block("BUSY MACHINES   share of processors and disk, mean and busiest second");
        for (MachineUse use : busy) {
            line(Rows.format(
                    "    %-16s processors %3.0f %%, %3.0f %%   disk %3.0f %%, %3.0f %%",
                    use.machine(),
                    100 * use.processors().mean(),
                    100 * use.processors().most(),
                    100 * use.disk().mean(),
                    100 * use.disk().most()));
        }
    }

    private static String peak(Series series) {
        return series.peak(PEAK_NANOS)
                .map(point ->
                        Rows.format("most at %s (%d)  ", Rows.time(point.atNanos()), point.count()))
                .orElse("");
    }

    private void expectations(String title, List<Expectation> all) {
        if (!all.isEmpty()) {
            block(title);
        }
        // A long query does not push the other rows to the right.
        int width = all.stream()
                .mapToInt(one -> one.name().length())
                .filter(length -> length <= Screen.COLUMNS / 2)
                .max()
                .orElse(1);
        for (Expectation one : all) {
            String at = one.outcome() == Outcome.BROKEN && one.atNanos().isPresent()
                    ? Rows.format(
                            one.check().isPresent() ? ", first at %.3fs" : " at %.1fs",
                            Rows.seconds(one.atNanos().getAsLong()))
                    : "";
            String text = Rows.format(
                    "%-" + width + "s   %s", one.name(), one.seen() + at + one.pointer());
            String window = one.threshold()
                    .map(bound -> style.dim(
                            "   (" + Rows.window(bound.fromNanos(), bound.untilNanos()) + ")"))
                    .orElse("");
            line("    " + style.sign(one.outcome()) + " " + style.plain(text) + window
                    + (one.outcome() == Outcome.HELD
                            ? ""
                            : "  " + style.dim(one.position().toString())));
        }
    }

    private void steps(VariantResult variant) {
        Map<String, String> missed = Account.missedSteps(variant.findings().steps());
        if (!missed.isEmpty()) {
            block("STEPS NOT AS WRITTEN");
            missed.forEach((text, position) ->
                    line("    " + style.plain(text) + "  " + style.dim(position)));
        }
    }

    private void notes(VariantResult variant) {
        if (!variant.findings().allNotes().isEmpty()) {
            block("NOTES");
            variant.findings().allNotes().forEach(note -> line("    " + style.plain(note)));
        }
    }

    private void buggified(VariantResult variant) {
        if (!variant.course().buggified().isEmpty()) {
            block("BUGGIFY   how often each point fired");
            line("    "
                    + variant.course().buggified().entrySet().stream()
                            .map(point -> point.getKey() + " " + point.getValue())
                            .collect(Collectors.joining("  ")));
        }
    }

    private void sideBySide(RunResult result) {
        block("SIDE BY SIDE   p50 / p99 / max in ms, errors");
        List<String> rows = new ArrayList<>();
        List<VariantResult> variants = result.variants();
        StringBuilder head = new StringBuilder(Rows.format("    %-44s", ""));
        variants.forEach(
                variant -> head.append(Rows.format(" %34s", variant.variant().label())));
        rows.add(head.toString());
        // Variants may part: what one has alone stands alone.
        List<Map<String, OperationTotal>> columns =
                variants.stream().map(variant -> column(variant, variants)).toList();
        columns.stream()
                .flatMap(column ->
                        column.keySet().stream().filter(name -> wasAnyDue(column.get(name))))
                .distinct()
                .forEach(name -> rows.add(sideBySideRow(columns, name)));
        rows.forEach(this::line);
    }

    private static Map<String, OperationTotal> column(
            VariantResult variant, List<VariantResult> all) {
        Map<String, OperationTotal> column = new LinkedHashMap<>();
        variant.phasesAmong(all)
                .forEach((name, phase) -> phase.operations()
                        .forEach(total -> column.put(
                                name + " " + total.load() + " " + total.operation(), total)));
        return column;
    }

    private static boolean wasAnyDue(OperationTotal total) {
        return total.ok() + total.errors() > 0;
    }

    private String sideBySideRow(List<Map<String, OperationTotal>> columns, String name) {
        StringBuilder row = new StringBuilder(Rows.format("    %-44s", style.plain(name)));
        for (Map<String, OperationTotal> column : columns) {
            row.append(Rows.format(
                    " %34s", column.containsKey(name) ? inShort(column.get(name)) : "-"));
        }
        return row.toString();
    }

    private static String inShort(OperationTotal total) {
        return Rows.format(
                "%s / %s / %s, %d",
                figure(total.response(), total.response().p50Nanos()),
                figure(total.response(), total.response().p99Nanos()),
                figure(total.response(), total.response().maxNanos()),
                total.errors());
    }

    private void block(String title) {
        line("");
        line(style.heading(style.plain(title)));
    }

    private void line(String text) {
        out.accept(text);
    }
}
