package io.biplane.report.console;

import io.biplane.report.swarm.FailureWords;
import io.biplane.runner.swarm.BuggifyCoverage;
import io.biplane.runner.swarm.ChangeCoverage;
import io.biplane.runner.swarm.Floors;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.Share;
import io.biplane.scenario.expect.Coverage;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Prints a swarm: runs that did not hold as they end, a line that moves, then what was found and
 * how much was tried. Used by one thread at a time.
 */
public final class SwarmConsole {
    private static final int SEEDS_NAMED_MAX = 10;

    /** Between two rows of progress where no line moves, as in a build's log. Our choice. */
    private static final long PROGRESS_ROW_NANOS = 60_000_000_000L;

    private final Lines lines;
    private final PrintStream log;
    private final LiveConsole.Options options;
    private long progressRowAtNanos;

    /** A console for results on {@code out}, and rows of progress on {@code log}. */
    public SwarmConsole(PrintStream out, PrintStream log, LiveConsole.Options options) {
        this.lines = new Lines(out, options.progress(), options.style());
        this.log = log;
        this.options = options;
    }

    /** Says what is about to run, and where a swarm that is killed has left its results. */
    public void started(Swarm swarm, String folder) {
        line("swarm  " + swarm.files().size() + (swarm.files().size() == 1 ? " file" : " files")
                + "  seeds " + swarm.seeds() + "  " + swarm.wanted() + " runs  build "
                + swarm.files().get(0).header().buildId());
        line(options.style().plain("folder " + folder));
    }

    /** A run is over. */
    public void ended(Swarm swarm, SwarmRun run) {
        if (!options.rows() || run.verdict() == SwarmRun.Verdict.HELD) {
            return;
        }
        String what = FailureWords.worstOf(run).or(run::undecided).orElse("");
        line(options.style()
                .plain(Rows.format(
                                "%-8s %s seed %d  %s%s",
                                word(run.verdict()),
                                swarm.nameOf(swarm.file(run)),
                                run.seed(),
                                what,
                                repeated(run))
                        .stripTrailing()));
    }

    private static String repeated(SwarmRun run) {
        return switch (run.confirmation()) {
            case NOT_NEEDED -> "";
            case SAME -> "  (reproduced in a fresh process)";
            case DIFFERENT -> "  (DIVERGED in a fresh process: this is a simulator bug)";
            case MISSING ->
                run.verdict() == SwarmRun.Verdict.BROKEN ? "  (not run in a fresh process)" : "";
        };
    }

    /** Says how far it is: on the terminal if there is one, else in a row each minute. */
    public void progress(int done, int wanted, int broken, long wallNanos) {
        String text =
                done + " of " + wanted + " runs" + (broken == 0 ? "" : ", " + broken + " failed")
                        + Rows.format(", %.0f s", wallNanos / 1e9);
        if (options.progress().isPresent()) {
            lines.progress(text);
        } else if (options.rows() && wallNanos - progressRowAtNanos >= PROGRESS_ROW_NANOS) {
            progressRowAtNanos = wallNanos;
            log.println("so far   " + text);
        }
    }

    /** Prints what came out. */
    public void summary(Swarm swarm, List<String> missed) {
        block("VERDICTS   with 95% Wilson intervals for seeds that were not tried");
        for (SwarmRun.Verdict verdict : SwarmRun.Verdict.values()) {
            share(word(verdict), swarm.share(verdict));
        }
        share("served after the last fault", Floors.served(swarm));
        if (swarm.repeated().total() > 0) {
            share("same in another process", swarm.repeated());
        }
        swarm.diverged().stream()
                .filter(run -> run.verdict() != SwarmRun.Verdict.BROKEN)
                .forEach(run -> line("    " + options.style().bad("DIVERGED in another process: ")
                        + swarm.file(run).replayCommand(run)));
        block("FAULTS that took effect");
        line("    "
                + swarm.faults().entrySet().stream()
                        .map(fault -> fault.getKey() + " " + fault.getValue())
                        .collect(Collectors.joining("  ")));
        named("STEPS that never fired", swarm.neverFired());
        named("DECISIONS that no seed used", swarm.neverTaken());
        if (!swarm.sometimes().isEmpty()) {
            block("SOMETIMES");
            swarm.sometimes()
                    .forEach(
                            some -> share(swarm.prefixOf(some.file()) + some.what(), some.share()));
        }
        block("REACHED");
        ChangeCoverage changes = swarm.changes();
        line("    " + changes.runs().size() + " kinds of state change, " + changes.pairs()
                + " combinations of one with a fault"
                + (swarm.exploring() == 0 ? "" : "; " + swarm.exploring() + " runs explored"));
        if (!changes.missing().isEmpty()) {
            line("    never "
                    + changes.missing().stream()
                            .map(Coverage.Word::word)
                            .collect(Collectors.joining(" ")));
        }
        buggified(swarm.buggified());
        if (!swarm.canaries().isEmpty()) {
            block("CANARIES   passing runs with an injected violation, which must fail");
            swarm.canaries()
                    .forEach(canary ->
                            line("    " + options.style().plain(FailureWords.of(canary))));
        }
        if (!swarm.failures().isEmpty()) {
            block("BROKEN");
            swarm.failures().forEach((failure, runs) -> failure(swarm, failure, runs));
        }
        if (!missed.isEmpty()) {
            block("NOT TRIED ENOUGH");
            missed.forEach(floor -> line("    " + options.style().plain(floor)));
        }
    }

    private void buggified(List<BuggifyCoverage> points) {
        if (points.isEmpty()) {
            return;
        }
        line("    " + points.stream().filter(point -> point.reached() > 0).count() + " of "
                + points.size() + " points of buggify");
        String never = points.stream()
                .filter(point -> point.reached() == 0)
                .map(point -> point.point().word())
                .collect(Collectors.joining(" "));
        if (!never.isEmpty()) {
            line("    never " + never);
        }
    }

    private void failure(Swarm swarm, FailureClass failure, List<SwarmRun> runs) {
        line("    " + options.style().bad(options.style().plain(FailureWords.of(failure, runs))));
        swarm.byFile(runs).forEach(own -> ofOneFile(swarm, own));
    }

    private void ofOneFile(Swarm swarm, List<SwarmRun> runs) {
        SwarmRun first = runs.get(0);
        String seeds = runs.stream()
                .limit(SEEDS_NAMED_MAX)
                .map(run -> String.valueOf(run.seed()))
                .collect(Collectors.joining(", "));
        line("        " + options.style().plain(swarm.prefixOf(swarm.file(first))) + runs.size()
                + (runs.size() == 1 ? " run, seed " : " runs, seeds ") + seeds
                + (runs.size() > SEEDS_NAMED_MAX ? ", …" : ""));
        Swarm.alsoBroken(runs)
                .forEach((failure, count) -> line("        "
                        + options.style()
                                .plain("also failed, in " + count + ": "
                                        + FailureWords.of(failure, runs))));
        line("        " + swarm.file(first).replayCommand(first));
    }

    private void named(String title, List<String> names) {
        if (!names.isEmpty()) {
            block(title);
            line("    " + options.style().plain(String.join(", ", names)));
        }
    }

    private void share(String name, Share share) {
        line(options.style()
                .plain(Rows.format(
                                "    %-28s %7d of %d   %s",
                                name,
                                share.count(),
                                share.total(),
                                share.total() == 0 ? "" : share.interval())
                        .stripTrailing()));
    }

    /**
     * Prints the last lines.
     *
     * @param speed what it cost, in words
     */
    public void end(String verdict, Swarm swarm, Optional<String> report, String speed) {
        line("");
        String word = verdict.equals("HELD") ? verdict : options.style().bad(verdict);
        // The word is the swarm's; alone it would read as that of each run.
        String others = Arrays.stream(SwarmRun.Verdict.values())
                .filter(each ->
                        each != SwarmRun.Verdict.HELD && swarm.share(each).count() > 0)
                .map(each -> ", " + swarm.share(each).count() + " " + word(each))
                .collect(Collectors.joining());
        line("  " + word + "  " + swarm.runs().size() + " of " + swarm.wanted() + " runs" + others);
        line("  speed   " + speed);
        report.ifPresent(path -> line("  report  " + options.style().plain(path)));
        swarm.failures().values().stream().findFirst().ifPresent(runs -> {
            Swarm.File file = swarm.file(runs.get(0));
            line("  replay  " + file.replayCommand(runs.get(0)));
            line("  shrink  " + file.command("shrink", runs.get(0)));
        });
        if (swarm.failures().isEmpty() && !swarm.diverged().isEmpty()) {
            SwarmRun run = swarm.diverged().get(0);
            line("  replay  " + swarm.file(run).replayCommand(run));
        }
    }

    private static String word(Enum<?> verdict) {
        return verdict.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private void block(String title) {
        line("");
        line(options.style().heading(title));
    }

    /** Prints a line. */
    public void line(String text) {
        lines.print(text);
    }
}
