package io.biplane.cli.flags;

import io.biplane.report.console.LiveConsole;
import io.biplane.report.console.Style;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** Where a run's results go and how much of it is printed. */
public final class RunFlags {
    @Option(
            names = {"-o", "--out"},
            paramLabel = "DIR",
            description = "Folder for results. Default: BIPLANE_OUT, or store.")
    private Optional<Path> out = Optional.empty();

    @Option(
            names = "--format",
            paramLabel = "text|json",
            defaultValue = "text",
            description = "json prints results.json and nothing else.")
    private Format format;

    @Option(
            names = "--summary",
            paramLabel = "short|compact|full",
            description =
                    "short fits one screen. compact lists every check and threshold. full adds"
                            + " totals, phases and causes. Default: short, or full with --seeds.")
    private Optional<Amount> summary = Optional.empty();

    @Option(
            names = "--rows",
            description = "Print throughput and latency for each virtual second during the run.")
    private boolean rows;

    @Option(
            names = "--display-every",
            paramLabel = "TIME",
            description = "Virtual time between two rows. Implies --rows. Default: 1s.")
    private Optional<String> displayEvery = Optional.empty();

    @Option(
            names = "--display-format",
            paramLabel = "simple|incremental-json",
            description = "Format of the rows. Implies --rows. Default: simple.")
    private Optional<String> displayFormat = Optional.empty();

    @Option(
            names = {"-q", "--quiet"},
            description = "Print no rows, whatever other flags ask for.")
    private boolean quiet;

    @Option(
            names = {"-v", "--verbose"},
            description =
                    "Print state changes (leases, sessions, drains) between the rows. Implies --rows.")
    private boolean verbose;

    @Option(names = "--no-progress", description = "No progress line on the terminal.")
    private boolean noProgress;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Number of variants, or of seeds with --seeds, that run in parallel; it does"
                            + " not affect results. Default: the number of processors.")
    private Optional<Integer> jobs = Optional.empty();

    @Mixin
    private MessageFlags messageFlags;

    /** Forms of standard output. */
    public enum Format {
        TEXT,
        JSON
    }

    /** Amounts of summary. */
    public enum Amount {
        SHORT,
        COMPACT,
        FULL
    }

    public Path store(CliEnvironment environment) {
        return environment.store(out);
    }

    public boolean isJson() {
        return format == Format.JSON;
    }

    /** The amount asked for, or the command's default. */
    public Amount summary(Amount usual) {
        return summary.orElse(usual);
    }

    private String displayFormat() {
        return displayFormat.orElse("simple");
    }

    public boolean hasJsonRows() {
        return displayFormat().equalsIgnoreCase("incremental-json");
    }

    public long displayEveryNanos() {
        try {
            long nanos = DurationText.parse(displayEvery.orElse("1s"));
            if (nanos > 0) {
                return nanos;
            }
        } catch (BadValue wrong) {
            throw CommandFailure.usage("--display-every: " + wrong.getMessage());
        }
        throw CommandFailure.usage("--display-every has to be more than 0");
    }

    /** Which messages are kept. */
    public MessageFlags messages() {
        return messageFlags;
    }

    /** How many of a run's variants run at the same time. */
    public int jobs(int variants) {
        int most = Jobs.of(jobs);
        return Math.min(most, variants);
    }

    /** Finds wrong values before anything is written. */
    public void check(CliEnvironment environment, Style style) {
        displayEveryNanos();
        jobs(1);
        console(environment, style);
    }

    /** Refuses what only a single run can show, where many seeds are run. */
    public void refuseOfOneRun() {
        if (hasJsonRows()) {
            throw CommandFailure.usage(
                    "--display-format incremental-json prints the rows of a single run; with"
                            + " --seeds use --format json");
        }
        if (verbose || messageFlags.isGiven()) {
            throw CommandFailure.usage((verbose ? "--verbose" : "--messages")
                    + " applies to a single run; choose one with --seed N");
        }
    }

    /** For a single run, which prints rows only on request. */
    public LiveConsole.Options consoleOfRun(CliEnvironment environment, Style style) {
        return console(
                environment,
                style,
                rows || verbose || displayEvery.isPresent() || displayFormat.isPresent());
    }

    /** For many seeds and for an inspection, whose rows are the result. */
    public LiveConsole.Options console(CliEnvironment environment, Style style) {
        return console(environment, style, true);
    }

    private LiveConsole.Options console(CliEnvironment environment, Style style, boolean hasRows) {
        String wanted = displayFormat().toLowerCase(Locale.ROOT);
        if (!wanted.equals("simple") && !wanted.equals("incremental-json")) {
            throw CommandFailure.usage("--display-format is simple or incremental-json, not '"
                    + displayFormat() + "'");
        }
        boolean terminal = environment.isTerminal(2)
                && !environment.isBuildServer()
                && !noProgress
                && !isJson();
        Optional<PrintStream> progress =
                terminal ? Optional.of(environment.err()) : Optional.empty();
        return new LiveConsole.Options(
                style, hasRows && !quiet && !isJson(), hasJsonRows(), verbose, progress);
    }
}
