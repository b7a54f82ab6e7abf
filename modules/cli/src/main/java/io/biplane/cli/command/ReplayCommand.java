package io.biplane.cli.command;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.InspectFlags;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.RunFlags;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.cli.inspect.Inspector;
import io.biplane.cli.inspect.Stepping;
import io.biplane.cli.store.Checkpoints;
import io.biplane.kernel.trace.ReplayDiverged;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.live.LiveEngine;
import io.biplane.runner.live.ReplayView;
import io.biplane.runner.live.Terminal;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;
import io.biplane.search.store.ReplayLine;
import io.biplane.search.store.RunDirectory;
import io.biplane.testbed.result.Inspection;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** {@code biplane replay}: runs something again, and compares its trace with the recorded one. */
@Command(
        name = "replay",
        description = "Repeat a run folder, a recorded demo, or a scenario file with a seed. For a"
                + " folder or a demo, the trace is compared with the recorded one. --until,"
                + " --step and --decisions inspect a part of the run.")
final class ReplayCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(
            paramLabel = "RUN-DIR|FILE",
            description = "A run's folder, a recorded demo, or a scenario file.")
    private Path target;

    @Option(
            names = "--speed",
            paramLabel = "N",
            defaultValue = "Infinity",
            description =
                    "Virtual seconds per real second, for a recorded demo. Default: as fast as possible.")
    private double speed;

    @Mixin
    private ScenarioFlags scenarioFlags;

    @Mixin
    private RunFlags runFlags;

    @Mixin
    private InspectFlags inspectFlags;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    ReplayCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        environment.timings().enter(Timings.Phase.LANGUAGE);
        try {
            if (Files.isDirectory(target)) {
                return replayRun().number();
            }
            return (isSession() ? replaySession() : replayFile()).number();
        } catch (InvalidScenario invalid) {
            return Problems.refuse(invalid, environment, consoleFlags).number();
        }
    }

    /** Whether a demo recorded it: no text begins as a recording does. */
    private boolean isSession() {
        return LiveEngine.installed()
                .filter(engine -> engine.isRecording(target))
                .isPresent();
    }

    private ExitCode replaySession() {
        scenarioFlags.refuseFor(target);
        if (!inspectFlags.streams().isEmpty()) {
            throw CommandFailure.usage("--decisions lists those of a scenario, and " + target
                    + " is a recorded demo; --step shows its events");
        }
        Stepping.through(environment, consoleFlags.style(environment), this::replaySession);
        return environment.interruption().isRequested() ? ExitCode.INTERRUPTED : ExitCode.OK;
    }

    private void replaySession(Stepping stepping) {
        boolean reads = inspectFlags.isWanted() && inspectFlags.isStepping();
        Inspection inspection = new Inspection(
                reads ? inspectFlags.fromNanos() : Long.MAX_VALUE,
                inspectFlags.untilNanos(),
                stepping);
        if (!(speed > 0)) {
            throw CommandFailure.usage("--speed must be positive");
        }
        Terminal terminal = DemoCommand.terminal(
                stepping.environment(),
                () -> stepping.isOver() || environment.interruption().isRequested());
        try (Interruption.Polling polling = environment.interruption().poll()) {
            DemoCommand.engine(environment)
                    .replay(target, BuildId.running(), new ReplayView(inspection, speed), terminal);
        } catch (LiveEngine.CannotServe reason) {
            throw CommandFailure.usage(reason.getMessage());
        }
    }

    private ExitCode replayRun() throws InvalidScenario {
        scenarioFlags.refuseFor(target);
        RunDirectory past = RunDirectory.read(target);
        if (inspectFlags.isWanted()) {
            if (!past.line().buildId().equals(BuildId.running())) {
                environment
                        .err()
                        .print("biplane: build " + past.line().buildId()
                                + " recorded the run, and this is " + BuildId.running()
                                + "; the replay may diverge\n");
            }
            return inspect(past.file(), past.line().overrides());
        }
        // Before the replay becomes the store's latest.
        Checkpoints recorded = checkpoints();
        ScenarioRunner runner = new ScenarioRunner(environment, runFlags, consoleFlags, true);
        past.line()
                .interruption()
                .ifPresent(words ->
                        environment.tell("the recorded run " + words + "; --until stops sooner"));
        try {
            RunResult result = runner.run(past);
            if (past.line().isInterrupted()) {
                return compare(recorded, runner.checkpoints(), result);
            }
            return compare(
                    past.line(),
                    result,
                    () -> recorded.partingFrom(runner.checkpoints())
                            .map(where -> "; " + where)
                            .orElse(""));
        } catch (RuntimeException failure) {
            ReplayDiverged diverged = ReplayDiverged.in(failure).orElseThrow(() -> failure);
            throw new ReplayDiverged(diverged.getMessage() + otherBuild(past.line()));
        }
    }

    private ExitCode replayFile() throws InvalidScenario {
        ScenarioFile file = scenarioFlags.load(target, environment);
        if (inspectFlags.isWanted()) {
            return inspect(file, scenarioFlags.again());
        }
        if (scenarioFlags.isSwarming()) {
            Problems.tellWhatSwarmsLeaveOut(List.of(file), environment);
        }
        ScenarioRunner runner = new ScenarioRunner(environment, runFlags, consoleFlags, true);
        return ExitCode.of(runner.run(file, scenarioFlags.again()));
    }

    private ExitCode inspect(ScenarioFile file, List<String> again) throws InvalidScenario {
        if (runFlags.isJson()) {
            throw CommandFailure.usage("--format json prints the results of a whole run, and with"
                    + " --until, --step or --decisions there are none; leave one of them out");
        }
        RunHeader header = ScenarioRunner.header(file, again);
        return new Inspector(environment, runFlags, consoleFlags, inspectFlags).run(header);
    }

    private Checkpoints checkpoints() {
        try {
            return Checkpoints.read(target);
        } catch (IOException unreadable) {
            throw CommandFailure.of("cannot read the run in " + target, unreadable);
        }
    }

    /** A run that was interrupted has no whole trace. */
    private ExitCode compare(Checkpoints recorded, Checkpoints again, RunResult result) {
        Checkpoints common = recorded.within(again);
        if (!common.areAllIn(again)) {
            throw new ReplayDiverged(common.partingFrom(again).orElseThrow());
        }
        int compared = common.count();
        environment.tell("the recorded run has no whole trace; "
                + (compared == 0
                        ? "no checkpoint could be compared either, so whether this is the same run is not known"
                        : "none of its checkpoints differs (" + compared + " compared)"));
        return ExitCode.of(result);
    }

    private ExitCode compare(ReplayLine recorded, RunResult result, Supplier<String> where) {
        List<String> digests = result.digests();
        if (digests.equals(recorded.digests())) {
            environment.err().print("biplane: the trace equals the recorded one\n");
            return ExitCode.of(result);
        }
        if (environment.interruption().isRequested()) {
            return ExitCode.INTERRUPTED;
        }
        throw new ReplayDiverged(
                "trace " + digests + ", recorded " + recorded.digests() + where.get());
    }

    /** What may be the reason for a divergence; empty when the same build recorded the run. */
    private static String otherBuild(ReplayLine recorded) {
        String build = BuildId.running();
        return build.equals(recorded.buildId())
                ? ""
                : "\nbiplane: the builds differ, which may be why: this is " + build
                        + ", recorded by " + recorded.buildId();
    }
}
