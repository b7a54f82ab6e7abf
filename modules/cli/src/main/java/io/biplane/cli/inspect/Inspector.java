package io.biplane.cli.inspect;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.InspectFlags;
import io.biplane.cli.flags.RunFlags;
import io.biplane.report.console.LiveConsole;
import io.biplane.report.console.Style;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.testbed.result.Inspection;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs something again up to an instant, to be looked at: rows or events are printed, nothing is
 * stored or judged. What stops the run before that instant is told.
 */
public final class Inspector {
    private final CliEnvironment environment;
    private final RunFlags runFlags;
    private final InspectFlags flags;
    private final Style style;

    public Inspector(
            CliEnvironment environment,
            RunFlags runFlags,
            ConsoleFlags consoleFlags,
            InspectFlags flags) {
        this.environment = environment;
        this.runFlags = runFlags;
        this.flags = flags;
        this.style = consoleFlags.style(environment);
    }

    /** Runs it and prints what was asked for. */
    public ExitCode run(RunHeader header) {
        List<ExitCode> codes = new ArrayList<>();
        Stepping.through(environment, style, stepping -> run(header, stepping, codes::add));
        return environment.interruption().isRequested()
                ? ExitCode.INTERRUPTED
                : ExitCode.worst(codes);
    }

    private void run(RunHeader header, Stepping stepping, Consumer<ExitCode> stopped) {
        LiveConsole.Options shown = runFlags.console(environment, style);
        LiveConsole console = new LiveConsole(
                stepping.environment().out(), flags.isListing() ? shown.withoutProgress() : shown);
        DecisionList decisions = new DecisionList(flags, stepping::beside);
        Inspection inspection = new Inspection(
                flags.isStepping() ? flags.fromNanos() : Long.MAX_VALUE,
                flags.untilNanos(),
                stepping,
                flags.streams().isEmpty() ? Optional.empty() : Optional.of(decisions));
        try (Interruption.Polling polling = environment.interruption().poll()) {
            // Files, and what only they need, take a fifth of a run.
            RunRequest request = RunRequest.measuring(
                            header,
                            () -> environment.interruption().isRequested() || stepping.isOver())
                    .showingEvery(runFlags.displayEveryNanos())
                    .inspecting(inspection);
            RunResult result = environment.engine().get().runAsFarAsItGoes(request, console);
            for (VariantResult variant : result.variants()) {
                for (CheckResult check : variant.findings().checks()) {
                    if (check.kind().endsRun() || check.name().equals(CheckResult.SET_UP)) {
                        console.line(style.plain(check.name() + ": " + check.detail()));
                        stopped.accept(ExitCode.of(RunResult.of(header, List.of(variant))));
                    }
                }
                console.line(style.plain(end(variant)));
                boolean isBehindHorizon = flags.untilNanos() != Long.MAX_VALUE
                        && header.scenarios().stream()
                                .anyMatch(scenario -> scenario.variant().equals(variant.variant())
                                        && variant.trace().endedAtNanos()
                                                >= scenario.horizonNanos());
                if (isBehindHorizon) {
                    console.line(style.plain(
                            "--until has no effect after the horizon: the event and trace are those at"
                                    + " the end of the run, after the recovery"));
                }
            }
            decisions
                    .unknown()
                    .forEach(line -> stepping.environment().err().print("biplane: " + line + "\n"));
        }
    }

    private static String end(VariantResult variant) {
        String label = variant.variant().label();
        return String.format(
                Locale.ROOT,
                "stopped%s at %.6fs, event %d, trace %s",
                label.isEmpty() ? "" : " " + label,
                variant.trace().endedAtNanos() / 1e9,
                variant.trace().eventCount(),
                variant.trace().digest());
    }
}
