package io.biplane.report.console;

import io.biplane.runner.sweep.MeasureDistribution;
import io.biplane.runner.sweep.Share;

import org.jspecify.annotations.NullMarked;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;

/**
 * What every command of many runs prints in the same way: progress, shares and distributions. Used
 * by one thread at a time.
 */
@NullMarked
public class RunsConsole {
    /** Seeds that are named; the files have all. */
    private static final int SEEDS_NAMED_MAX = 10;

    /** Between two rows of progress where no line moves, as in a build's log. Our choice. */
    private static final long PROGRESS_ROW_NANOS = 60_000_000_000L;

    static final String VERDICTS =
            "VERDICTS   with 95% Wilson intervals for seeds that were not tried";

    final LiveConsole.Options options;
    final Style style;
    private final Lines lines;
    private final PrintStream log;
    private long progressRowAtNanos;

    /**
     * A row of a table of distributions.
     *
     * @param sign before its name; empty in a table without verdicts
     * @param note for a line below it; may be empty
     */
    record Row(
            String sign,
            String name,
            Optional<MeasureDistribution> values,
            DoubleFunction<String> text,
            String note) {}

    /** A console for results on {@code out}, and rows of progress on {@code log}. */
    public RunsConsole(PrintStream out, PrintStream log, LiveConsole.Options options) {
        this.lines = new Lines(out, options.progress(), options.style());
        this.log = log;
        this.options = options;
        this.style = options.style();
    }

    /** Says how far it is: on the terminal if there is one, else in a row each minute. */
    public void progress(int done, int wanted, int failed, long wallNanos, long leftNanos) {
        String text = done + " of " + wanted + " runs"
                + (failed == 0 ? "" : ", " + failed + " failed")
                + Rows.format(", %.0f s, about %.0f s left", wallNanos / 1e9, leftNanos / 1e9);
        if (options.progress().isPresent()) {
            lines.progress(text);
        } else if (options.rows() && wallNanos - progressRowAtNanos >= PROGRESS_ROW_NANOS) {
            progressRowAtNanos = wallNanos;
            log.println("so far   " + text);
        }
    }

    void share(String name, Share share) {
        plain(Rows.format(
                "    %-28s %7d of %d   %s",
                name, share.count(), share.total(), share.total() == 0 ? "" : share.interval()));
    }

    /** Prints a table, unless it has no rows. The worst seed is left out where all are alike. */
    void distributions(String title, List<Row> rows) {
        if (rows.isEmpty()) {
            return;
        }
        int width = rows.stream().mapToInt(row -> row.name().length()).max().orElseThrow();
        String cells = "%-" + Math.max(1, width) + "s %9s %9s %9s %9s %9s  %s";
        String indent = " ".repeat(rows.getFirst().sign().isEmpty() ? 4 : style.unicode() ? 6 : 9);
        block(title);
        line(indent + Rows.format(cells, "", "min", "p50", "p90", "p99", "max", "worst with seed"));
        for (Row row : rows) {
            String text = row.values()
                    .map(over -> Rows.format(
                            cells,
                            row.name(),
                            row.text().apply(over.min().value()),
                            row.text().apply(over.median()),
                            row.text().apply(over.percentile(90).value()),
                            row.text().apply(over.percentile(99).value()),
                            row.text().apply(over.max().value()),
                            over.isEven() ? "" : over.worst().seed()))
                    .orElse(row.name());
            item(row.sign(), text);
            if (!row.note().isEmpty()) {
                plain("        " + row.note());
            }
        }
    }

    static String seeds(List<Long> seeds) {
        String named = seeds.stream()
                .limit(SEEDS_NAMED_MAX)
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return (seeds.size() == 1 ? "seed " : "seeds ")
                + named
                + (seeds.size() > SEEDS_NAMED_MAX ? ", …" : "");
    }

    /** Prints a section, unless it has no items. */
    void section(String title, List<String> items) {
        if (!items.isEmpty()) {
            block(title);
            items.forEach(item -> item("", item));
        }
    }

    void block(String title) {
        line("");
        line(style.heading(style.plain(title)));
    }

    void item(String sign, String text) {
        line("    " + (sign.isEmpty() ? "" : sign + " ") + style.plain(text).stripTrailing());
    }

    void plain(String text) {
        line(style.plain(text).stripTrailing());
    }

    /** Prints a line. */
    public void line(String text) {
        lines.print(text);
    }
}
