package io.biplane.report.console;

import io.biplane.report.outline.FailureWords;
import io.biplane.runner.swarm.BuggifyCoverage;
import io.biplane.runner.swarm.ChangeCoverage;
import io.biplane.runner.swarm.Floors;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.expect.Coverage;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Prints a swarm: runs that did not hold as they end, a line that moves, then what was found and
 * how much was tried.
 */
public final class SwarmConsole extends RunsConsole {
    public SwarmConsole(PrintStream out, PrintStream log, LiveConsole.Options options) {
        super(out, log, options);
    }

    /** Says what is about to run, and where a swarm that is killed has left its results. */
    public void started(Swarm swarm, String folder) {
        line("swarm  " + swarm.files().size() + (swarm.files().size() == 1 ? " file" : " files")
                + "  seeds " + swarm.seeds() + "  " + swarm.wanted() + " runs  build "
                + swarm.files().get(0).header().buildId());
        plain("folder " + folder);
    }

    /** A run is over. */
    public void ended(Swarm swarm, SwarmRun run) {
        if (!options.rows() || run.verdict() == SwarmRun.Verdict.HELD) {
            return;
        }
        String what = FailureWords.worstOf(run).or(run::undecided).orElse("");
        plain(Rows.format(
                "%-8s %s seed %d  %s%s",
                word(run.verdict()),
                swarm.nameOf(swarm.file(run)),
                run.seed(),
                what,
                repeated(run)));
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

    /** Prints what came out. */
    public void summary(Swarm swarm, List<String> missed) {
        block(VERDICTS);
        for (SwarmRun.Verdict verdict : SwarmRun.Verdict.values()) {
            share(word(verdict), swarm.share(verdict));
        }
        share("served after the last fault", Floors.served(swarm));
        if (swarm.repeated().total() > 0) {
            share("same in another process", swarm.repeated());
        }
        swarm.diverged().stream()
                .filter(run -> run.verdict() != SwarmRun.Verdict.BROKEN)
                .forEach(run -> line("    " + style.bad("DIVERGED in another process: ")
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
        section(
                "CANARIES   passing runs with an injected violation, which must fail",
                swarm.canaries().stream().map(FailureWords::of).toList());
        if (!swarm.failures().isEmpty()) {
            block("BROKEN");
            swarm.failures().forEach((failure, runs) -> failure(swarm, failure, runs));
        }
        section("NOT TRIED ENOUGH", missed);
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
        line("    " + style.bad(style.plain(FailureWords.of(failure, runs))));
        swarm.byFile(runs).forEach(own -> ofOneFile(swarm, own));
    }

    private void ofOneFile(Swarm swarm, List<SwarmRun> runs) {
        SwarmRun first = runs.get(0);
        plain("        " + swarm.prefixOf(swarm.file(first)) + runs.size()
                + (runs.size() == 1 ? " run, " : " runs, ")
                + seeds(runs.stream().map(SwarmRun::seed).toList()));
        Swarm.alsoBroken(runs)
                .forEach((failure, count) -> plain("        also failed, in " + count + ": "
                        + FailureWords.of(failure, runs)));
        line("        " + swarm.file(first).replayCommand(first));
    }

    private void named(String title, List<String> names) {
        section(title, names.isEmpty() ? names : List.of(String.join(", ", names)));
    }

    /**
     * Prints the last lines.
     *
     * @param speed what it cost, in words
     */
    public void end(String verdict, Swarm swarm, String report, String speed) {
        line("");
        String word = verdict.equals("HELD") ? verdict : style.bad(verdict);
        // The word is the swarm's; alone it would read as that of each run.
        String others = Arrays.stream(SwarmRun.Verdict.values())
                .filter(each ->
                        each != SwarmRun.Verdict.HELD && swarm.share(each).count() > 0)
                .map(each -> ", " + swarm.share(each).count() + " " + word(each))
                .collect(Collectors.joining());
        line("  " + word + "  " + swarm.runs().size() + " of " + swarm.wanted() + " runs" + others);
        line("  speed   " + speed);
        plain("  report  " + report);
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
}
