package io.biplane.report.console;

import io.biplane.report.sweep.ValueTable;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.ValueSweep;
import io.biplane.testbed.result.Outcome;

import org.jspecify.annotations.NullMarked;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Prints a sweep over values: which values pass, and the metrics against the value. */
@NullMarked
public final class ValueSweepConsole {
    private static final String GAP = "   ";

    private final Lines lines;
    private final Style style;

    /** @param progress a terminal for the progress line */
    public ValueSweepConsole(PrintStream out, Optional<PrintStream> progress, Style style) {
        this.lines = new Lines(out, progress, style);
        this.style = style;
    }

    /** The first line. */
    public void started(ValueSweep sweep) {
        RunHeader header = sweep.points().getFirst().runs().header();
        lines.print(style.plain(header.first().name() + "  " + sweep.points().size() + " values of "
                + sweep.path() + "  seeds " + sweep.points().getFirst().runs().seeds() + "  build "
                + header.buildId()));
    }

    /** Replaces the progress line. */
    public void progress(String text) {
        lines.progress(text);
    }

    /** Prints the result. */
    public void summary(ValueSweep sweep, Optional<String> page, long wallNanos) {
        paragraph(style.plain(sweep.answer()));
        paragraph(style.heading("VALUES"));
        ValueTable.Column values = ValueTable.values(sweep);
        table(
                List.of(values, ValueTable.passed(sweep), ValueTable.failures(sweep)),
                row -> style.sign(outcome(sweep.points().get(row))) + " ");
        List<ValueTable.Column> metrics = ValueTable.metrics(sweep);
        if (!metrics.isEmpty()) {
            paragraph(style.heading("METRICS") + "   median (minimum to maximum) over the seeds");
        }
        List<ValueTable.Column> part = new ArrayList<>(List.of(values));
        for (ValueTable.Column column : metrics) {
            int used = part.stream().mapToInt(one -> width(one) + GAP.length()).sum();
            if (part.size() > 1 && 4 + used + width(column) > Screen.COLUMNS) {
                table(part, _ -> "");
                lines.print("");
                part = new ArrayList<>(List.of(values));
            }
            part.add(column);
        }
        if (!metrics.isEmpty()) {
            table(part, _ -> "");
        }
        paragraph("  " + style.verdict(sweep.verdict())
                + Rows.format("   in %.1fs wall", wallNanos / 1e9));
        page.ifPresent(path -> lines.print(style.plain("  report  " + path)));
        sweep.points().stream()
                .filter(point -> point.failure().isPresent())
                .min(Comparator.comparing(point -> point.failure().orElseThrow().kind()))
                .ifPresent(point -> lines.print("  replay  "
                        + point.runs()
                                .replayCommand(
                                        point.runs().worst().map(SeedRun::seed).orElseThrow())));
    }

    private void paragraph(String text) {
        lines.print("");
        lines.print(text);
    }

    private static Outcome outcome(ValueSweep.Point point) {
        return point.hasPassed()
                ? Outcome.HELD
                : point.failure().isPresent() ? Outcome.BROKEN : Outcome.UNKNOWN;
    }

    private static int width(ValueTable.Column column) {
        return column.cells().stream()
                .mapToInt(String::length)
                .reduce(column.heading().length(), Math::max);
    }

    private void table(List<ValueTable.Column> columns, IntFunction<String> sign) {
        int signWidth = sign.apply(0).isEmpty() ? 0 : style.unicode() ? 2 : 5;
        for (int row = -1; row < columns.getFirst().cells().size(); row++) {
            StringBuilder text = new StringBuilder();
            for (ValueTable.Column column : columns) {
                String cell = row < 0 ? column.heading() : column.cells().get(row);
                text.append(cell).repeat(" ", width(column) - cell.length()).append(GAP);
            }
            lines.print("    " + (row < 0 ? " ".repeat(signWidth) : sign.apply(row))
                    + style.plain(text.toString().stripTrailing()));
        }
    }
}
