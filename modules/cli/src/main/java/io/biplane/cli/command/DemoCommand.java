package io.biplane.cli.command;

import io.biplane.cli.flags.DemoFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.runner.live.LiveEngine;
import io.biplane.runner.live.Terminal;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/** {@code biplane demo}: a simulated cluster that psql and drivers connect to. */
@Command(
        name = "demo",
        description = "Serve a simulated cluster to psql and drivers in real time, with a prompt"
                + " that controls time and faults.")
final class DemoCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Mixin
    private DemoFlags flags;

    @Mixin
    private HelpFlag help;

    @Spec
    private CommandSpec spec;

    DemoCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        String typed = String.join(" ", spec.commandLine().getParseResult().originalArgs());
        boolean hasSucceeded;
        try (Interruption.Polling polling = environment.interruption().poll()) {
            hasSucceeded = engine(environment)
                    .demo(
                            flags.request(environment, typed),
                            terminal(environment, environment.interruption()::isRequested));
        } catch (LiveEngine.CannotServe reason) {
            throw CommandFailure.usage(reason.getMessage());
        }
        return (environment.interruption().isRequested()
                        ? ExitCode.INTERRUPTED
                        : hasSucceeded ? ExitCode.OK : ExitCode.BROKEN)
                .number();
    }

    static LiveEngine engine(CliEnvironment environment) {
        // Its first use waits for the warm-up, which must not set logging up at the same time.
        Objects.requireNonNull(environment.engine().get());
        return LiveEngine.installed()
                .orElseThrow(
                        () -> CommandFailure.usage("the module gateway is not on the class path"));
    }

    static Terminal terminal(CliEnvironment environment, BooleanSupplier interrupted) {
        return new Terminal(
                environment.in(),
                environment.out(),
                environment.err(),
                environment.isTerminal(0),
                interrupted);
    }
}
