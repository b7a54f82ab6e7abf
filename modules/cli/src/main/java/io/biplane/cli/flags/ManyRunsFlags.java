package io.biplane.cli.flags;

import io.biplane.clustered.system.HostPort;
import io.biplane.report.console.LiveConsole;
import io.biplane.report.console.Style;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.swarm.Visitors;

import org.jspecify.annotations.NullMarked;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.Optional;

/** Where the runs of a sweep or a swarm are made, and where their results go. */
@NullMarked
public final class ManyRunsFlags {
    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Number of parallel runs; it does not affect results. With --bind, 0 leaves"
                            + " all runs to workers. Default: the number of processors.")
    private Optional<Integer> jobs = Optional.empty();

    @Option(
            names = "--bind",
            paramLabel = "HOST:PORT",
            description =
                    "Listen on this address for workers ('biplane worker --join'). Port 0 picks a"
                            + " free port. Anyone who can reach it can submit results, so use a trusted"
                            + " network.")
    private Optional<String> bind = Optional.empty();

    @Option(
            names = {"-o", "--out"},
            paramLabel = "DIR",
            description = "Folder for results. Default: BIPLANE_OUT, or store.")
    private Optional<Path> out = Optional.empty();

    /** The threads of this process that make runs. */
    public int threads() {
        if (!jobs.equals(Optional.of(0))) {
            return Jobs.of(jobs);
        }
        if (bind.isEmpty()) {
            throw CommandFailure.usage("--jobs has to be 1 or more, is 0; 0 needs --bind");
        }
        return 0;
    }

    /** Where workers may join; empty when this process makes all runs. */
    public Optional<HostPort> bind() {
        return bind.map(Visitors::address);
    }

    public Path store(CliEnvironment environment) {
        return environment.store(out);
    }

    /** @param isQuiet whether rows and progress are left out */
    public static LiveConsole.Options console(
            CliEnvironment environment, Style style, boolean isQuiet) {
        boolean isMoving = environment.isTerminal(2) && !environment.isBuildServer() && !isQuiet;
        return new LiveConsole.Options(
                style,
                !isQuiet,
                false,
                false,
                isMoving ? Optional.of(environment.err()) : Optional.empty());
    }
}
