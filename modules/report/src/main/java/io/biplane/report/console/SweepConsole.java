package io.biplane.report.console;

import io.biplane.report.sweep.ValueTable;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.runner.sweep.ValueSweep;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.runner.sweep.VariantStatistics.OfExpectation;
import io.biplane.runner.sweep.VariantStatistics.OfMeasure;
import io.biplane.testbed.result.Outcome;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Prints many seeds of one scenario, or of each value of a sweep: then which values pass, and the
 * metrics against the value. Where there is a progress line, only rows of seeds that did not pass
 * are printed.
 */
public final class SweepConsole extends RunsConsole {
    private boolean isHeaderPrinted;

    public SweepConsole(PrintStream out, PrintStream log, LiveConsole.Options options) {
        super(out, log, options);
    }

    /** Says what is about to run. */
    public void started(RunHeader header, String seeds) {
        String variants = header.scenarios().size() == 1
                ? ""
                : "  " + header.scenarios().size() + " variants";
        plain(header.first().name() + "  seeds=" + seeds + variants + "  horizon "
                + LiveConsole.horizon(header.first()) + "  build " + header.buildId());
    }

    /** The same of a sweep over values. */
    public void started(ValueSweep sweep) {
        Sweep first = sweep.points().getFirst().runs();
        plain(first.header().first().name() + "  " + sweep.points().size() + " values of "
                + sweep.path() + "  seeds " + first.seeds() + "  build "
                + first.header().buildId());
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
        plain(Rows.format("%10d  %-13s  %s", run.seed(), run.ending(), outages(run)));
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

    /** Prints what came out. Variants that have stopped are in none of the tables. */
    public void summary(Sweep sweep, boolean isFull) {
        block(VERDICTS);
        for (SeedRun.Ending ending : SeedRun.Ending.values()) {
            share(ending.name(), sweep.share(ending));
        }
        List<OfExpectation> stopped = sweep.stops();
        if (!stopped.isEmpty()) {
            block("STOPPED   before the remaining checks");
            stopped.forEach(stop -> item(
                    style.sign(Outcome.BROKEN),
                    FailureClass.inWords(stop.name()) + "   " + seeds(stop.broken())));
        }
        for (VariantStatistics variant : sweep.variants()) {
            String label = variant.label().isEmpty() ? "" : "   " + variant.label();
            checks("CHECKS" + label, variant.checks(), stopped.isEmpty());
            distributions(
                    "THRESHOLDS" + label,
                    variant.thresholds().stream().map(this::row).toList());
            if (isFull) {
                measures("MEASURES" + label, variant.measures());
            }
        }
    }

    /** Prints the result of a sweep over values. */
    public void summary(ValueSweep sweep, Optional<String> page, long wallNanos) {
        List<ValueSweep.Point> points = sweep.points();
        for (ValueSweep.Series series : ValueTable.shown(sweep)) {
            series.lines()
                    .forEach((variant, values) -> distributions(
                            ValueTable.heading(series, variant),
                            IntStream.range(0, points.size())
                                    .mapToObj(i -> new Row(
                                            "",
                                            points.get(i).value(),
                                            values.get(i),
                                            series::text,
                                            ""))
                                    .toList()));
        }
        block("VALUES   seeds passed, and the worst failure");
        int width =
                points.stream().mapToInt(point -> point.value().length()).max().orElseThrow();
        List<String> passed = ValueTable.passed(sweep).cells();
        List<String> failures = ValueTable.failures(sweep).cells();
        for (int i = 0; i < points.size(); i++) {
            ValueSweep.Point point = points.get(i);
            Outcome outcome = point.hasPassed()
                    ? Outcome.HELD
                    : point.failure().isPresent() ? Outcome.BROKEN : Outcome.UNKNOWN;
            item(
                    style.sign(outcome),
                    Rows.format(
                            "%-" + (width + 1) + "s %12s   %s",
                            point.value(),
                            passed.get(i),
                            failures.get(i)));
        }
        line("");
        Screen.wrap(ValueTable.answer(sweep), Screen.COLUMNS, Integer.MAX_VALUE)
                .forEach(this::plain);
        line("");
        line("  " + style.verdict(sweep.verdict())
                + Rows.format("   in %.1fs wall", wallNanos / 1e9));
        page.ifPresent(path -> plain("  report  " + path));
        points.stream()
                .filter(point -> point.failure().isPresent())
                .min(Comparator.comparing(point -> point.failure().orElseThrow().kind()))
                .map(ValueSweep.Point::runs)
                .ifPresent(runs -> line("  replay  "
                        + runs.replayCommand(runs.worst().orElseThrow().seed())));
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
        notHeld.forEach(
                check -> item(style.sign(check.outcome()), check.name() + "   " + judged(check)));
        int held = checks.size() - notHeld.size();
        if (held > 0) {
            line("    " + style.sign(Outcome.HELD) + " " + held
                    + (held == 1 ? " check" : " checks") + " passed with every seed"
                    + (areAllJudged ? "" : " that ran to its end"));
        }
    }

    private Row row(OfExpectation threshold) {
        return new Row(
                style.sign(threshold.outcome()),
                threshold.name(),
                threshold.values().map(VariantStatistics.Values::distribution),
                value -> threshold.values().orElseThrow().text(value),
                judged(threshold));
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

    /** Of whole loads, and of events that happened; single operations are in the files. */
    private void measures(String title, List<OfMeasure> measures) {
        distributions(
                title,
                measures.stream()
                        .filter(measure -> measure.distribution().max().value() > 0
                                && !measure.isOfOperation())
                        .map(measure -> new Row(
                                "",
                                measure.name(),
                                Optional.of(measure.distribution()),
                                measure::text,
                                ""))
                        .toList());
    }

    /** Prints the last lines: verdict, report, and how to see the worst seed again. */
    public void end(Sweep sweep, Optional<String> report, long wallNanos) {
        line("");
        Optional<SeedRun> worst = sweep.worst();
        String word = worst.map(run -> run.ending().name()).orElse("NOTHING RAN");
        boolean passed = word.equals(SeedRun.Ending.PASSED.name());
        String ending = (sweep.isPartial() ? "INTERRUPTED  " : "") + word;
        line("  " + (passed && !sweep.isPartial() ? ending : style.bad(ending)) + "  "
                + style.plain(sweep.header().first().name()) + "  "
                + sweep.runs().size() + (sweep.isPartial() ? " of " + sweep.seedCount() : "")
                + " seeds in " + Rows.format("%.1fs", wallNanos / 1e9) + " wall");
        report.ifPresent(path -> plain("  report  " + path));
        worst.ifPresent(run -> {
            line("  worst   seed " + run.seed() + ", " + run.ending() + style.plain(outage(run)));
            line("  replay  " + sweep.replayCommand(run.seed()));
        });
    }

    private static String outage(SeedRun run) {
        return run.isStopped()
                ? ": " + run.crash()
                : ", longest outage " + duration(run.outageNanos());
    }
}
