package io.biplane.report.console;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.sweep.MeasureDistribution;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Share;
import io.biplane.runner.sweep.Sweep;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.runner.sweep.VariantStatistics.OfExpectation;
import io.biplane.runner.sweep.VariantStatistics.OfMeasure;
import io.biplane.testbed.result.Outcome;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints many seeds of one scenario: a row a seed as they end, or a line that moves, then the
 * distributions. Used by one thread at a time.
 */
public final class SweepConsole {
    private static final String VALUES = " %9s %9s %9s %9s %9s";
    /** Seeds that are named; the files have all. */
    private static final int SEEDS_NAMED_MAX = 10;

    private final Lines lines;
    private final LiveConsole.Options options;
    private boolean isHeaderPrinted;

    /**
     * A console for results on {@code out}; where there is a progress line, only rows of seeds that
     * did not pass are printed.
     */
    public SweepConsole(PrintStream out, LiveConsole.Options options) {
        this.lines = new Lines(out, options.progress(), options.style());
        this.options = options;
    }

    /** Says what is about to run. */
    public void started(RunHeader header, String seeds) {
        String variants = header.scenarios().size() == 1
                ? ""
                : "  " + header.scenarios().size() + " variants";
        line(options.style()
                .plain(header.first().name() + "  seeds=" + seeds + variants + "  horizon "
                        + LiveConsole.horizon(header.first()) + "  build "
                        + header.buildId()));
    }

    /** A seed's run is over. */
    public void finished(SeedRun run) {
        boolean passed = run.ending() == SeedRun.Ending.PASSED;
        if (!options.rows() || passed && options.progress().isPresent()) {
            return;
        }
        if (!isHeaderPrinted) {
            isHeaderPrinted = true;
            line("______seed__verdict________longest outage");
        }
        line(Rows.format(
                "%10d  %-13s  %s", run.seed(), run.ending(), options.style().plain(outages(run))));
    }

    private static String outages(SeedRun run) {
        if (run.isStopped()) {
            return run.crash();
        }
        return run.variants().stream()
                .map(variant -> (variant.label().isEmpty() ? "" : variant.label() + " ")
                        + duration(variant.outageNanos()))
                .collect(Collectors.joining("   "));
    }

    private static String duration(double nanos) {
        return Rows.format("%.3fs", nanos / 1e9);
    }

    /** Says on the terminal, if there is one, how far it is. */
    public void progress(int done, int total, int notPassed, long wallNanos) {
        String left = done == 0
                ? ""
                : Rows.format(", about %.0f s left", wallNanos / 1e9 / done * (total - done));
        lines.progress(done + " of " + total + " seeds"
                + (notPassed == 0 ? "" : ", " + notPassed + " not passed") + left);
    }

    /** Prints what came out. */
    public void summary(Sweep sweep, boolean isFull) {
        verdicts(sweep);
        List<OfExpectation> stopped = sweep.stops();
        stopped(stopped);
        for (VariantStatistics variant : sweep.variants()) {
            String label = variant.label().isEmpty() ? "" : "   " + variant.label();
            checks("CHECKS" + label, variant.checks(), stopped.isEmpty());
            thresholds("THRESHOLDS" + label, variant.thresholds());
            if (isFull) {
                measures("MEASURES" + label, variant.measures());
            }
        }
    }

    private void verdicts(Sweep sweep) {
        block("VERDICTS   with 95% Wilson intervals for seeds that were not tried");
        for (SeedRun.Ending ending : SeedRun.Ending.values()) {
            Share share = sweep.share(ending);
            line(Rows.format(
                    "    %-13s %7d of %d   %s",
                    ending, share.count(), share.total(), share.interval()));
        }
    }

    /** Such variants have no checks, bounds or measures: they are in none of the tables below. */
    private void stopped(List<OfExpectation> stops) {
        if (stops.isEmpty()) {
            return;
        }
        block("STOPPED   before the remaining checks");
        stops.forEach(stop -> line("    " + options.style().sign(Outcome.BROKEN) + " "
                + options.style().plain(stop.name() + "   " + seeds(stop.broken()))));
    }

    /**
     * What held with every seed and has no value is one line: which checks there are, the scenario
     * says.
     */
    private void checks(String title, List<OfExpectation> checks, boolean areAllJudged) {
        if (checks.isEmpty()) {
            return;
        }
        block(title);
        List<OfExpectation> notHeld =
                checks.stream().filter(check -> check.outcome() != Outcome.HELD).toList();
        notHeld.forEach(check -> line("    " + options.style().sign(check.outcome()) + " "
                + options.style().plain(check.name() + "   " + judged(check))));
        int held = checks.size() - notHeld.size();
        if (held > 0) {
            line("    " + options.style().sign(Outcome.HELD) + " " + held
                    + (held == 1 ? " check" : " checks") + " passed with every seed"
                    + (areAllJudged ? "" : " that ran to its end"));
        }
    }

    private void thresholds(String title, List<OfExpectation> thresholds) {
        if (thresholds.isEmpty()) {
            return;
        }
        int width = width(thresholds.stream().map(OfExpectation::name));
        block(title);
        line(heads(width + 2));
        for (OfExpectation threshold : thresholds) {
            String values = threshold
                    .values()
                    .map(some -> values(some.distribution(), some::text))
                    .orElse("");
            line("    " + options.style().sign(threshold.outcome()) + " "
                    + options.style()
                            .plain(Rows.format("%-" + width + "s %s", threshold.name(), values))
                            .stripTrailing());
            if (threshold.outcome() != Outcome.HELD) {
                line("        " + options.style().plain(judged(threshold)));
            }
        }
    }

    private static String judged(OfExpectation expectation) {
        List<String> words = new ArrayList<>();
        if (!expectation.broken().isEmpty()) {
            words.add("failed with " + expectation.broken().size() + " of " + expectation.total()
                    + " (" + expectation.share().interval() + "): " + seeds(expectation.broken()));
        }
        if (!expectation.unknown().isEmpty()) {
            words.add("undecided with " + expectation.unknown().size() + " of "
                    + expectation.total() + ": " + seeds(expectation.unknown()));
        }
        return String.join("; ", words);
    }

    private static String seeds(List<Long> seeds) {
        String named = seeds.stream()
                .limit(SEEDS_NAMED_MAX)
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return (seeds.size() == 1 ? "seed " : "seeds ")
                + named
                + (seeds.size() > SEEDS_NAMED_MAX ? ", …" : "");
    }

    /** Of whole loads, and of events that happened; single operations are in the files. */
    private void measures(String title, List<OfMeasure> measures) {
        List<OfMeasure> shown = measures.stream()
                .filter(measure -> measure.distribution().max().value() > 0)
                .filter(measure -> !measure.isOfOperation())
                .toList();
        int width = width(shown.stream().map(OfMeasure::name));
        block(title);
        line(heads(width));
        shown.forEach(measure -> line("    "
                + options.style()
                        .plain(Rows.format(
                                "%-" + width + "s %s",
                                measure.name(),
                                values(measure.distribution(), measure::text)))));
    }

    private static int width(Stream<String> names) {
        return names.mapToInt(String::length).max().orElse(1);
    }

    private static String heads(int width) {
        return "    " + " ".repeat(width)
                + Rows.format(
                        VALUES + "  %s", "min", "p50", "p90", "p99", "max", "worst with seed");
    }

    /** The worst seed is not told where all are alike. */
    private static String values(MeasureDistribution over, DoubleFunction<String> text) {
        return Rows.format(
                        VALUES.substring(1) + "  %s",
                        text.apply(over.min().value()),
                        text.apply(over.percentile(50).value()),
                        text.apply(over.percentile(90).value()),
                        text.apply(over.percentile(99).value()),
                        text.apply(over.max().value()),
                        over.isEven() ? "" : over.worst().seed())
                .stripTrailing();
    }

    /** Prints the last lines: verdict, report, and how to see the worst seed again. */
    public void end(Sweep sweep, Optional<String> report, long wallNanos) {
        line("");
        Optional<SeedRun> worst = sweep.worst();
        String word = worst.map(run -> run.ending().name()).orElse("NOTHING RAN");
        boolean passed = word.equals(SeedRun.Ending.PASSED.name());
        String ending = (sweep.isPartial() ? "INTERRUPTED  " : "") + word;
        line("  " + (passed && !sweep.isPartial() ? ending : options.style().bad(ending)) + "  "
                + options.style().plain(sweep.header().first().name()) + "  "
                + sweep.runs().size() + (sweep.isPartial() ? " of " + sweep.seedCount() : "")
                + " seeds in " + Rows.format("%.1fs", wallNanos / 1e9) + " wall");
        report.ifPresent(path -> line("  report  " + options.style().plain(path)));
        worst.ifPresent(run -> {
            line("  worst   seed " + run.seed() + ", " + run.ending()
                    + options.style().plain(outage(run)));
            line("  replay  " + sweep.replayCommand(run.seed()));
        });
    }

    private static String outage(SeedRun run) {
        return run.isStopped()
                ? ": " + run.crash()
                : ", longest outage " + duration(run.outageNanos());
    }

    private void block(String title) {
        line("");
        line(options.style().heading(options.style().plain(title)));
    }

    /** Prints a line. */
    public void line(String text) {
        lines.print(text);
    }
}
