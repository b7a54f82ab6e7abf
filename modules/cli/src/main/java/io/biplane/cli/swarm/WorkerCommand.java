package io.biplane.cli.swarm;

import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Jobs;
import io.biplane.clustered.system.ClusterSystem;
import io.biplane.clustered.system.HostPort;
import io.biplane.clustered.worker.SwarmWorker;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** {@code biplane worker}: makes runs for a swarm on another machine. */
@Command(
        name = "worker",
        description =
                "Execute runs for a swarm that listens with --bind, on this machine or another.")
public final class WorkerCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Option(
            names = "--join",
            required = true,
            paramLabel = "HOST:PORT",
            description =
                    "Address of the swarm. The worker waits for a swarm that has not started yet"
                            + " or is restarting.")
    private String join;

    @Option(
            names = "--bind",
            paramLabel = "HOST[:PORT]",
            defaultValue = "127.0.0.1",
            description = "Address at which the swarm reaches this worker. Default: 127.0.0.1 and a"
                    + " free port, for a swarm on this machine.")
    private String bind;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of parallel runs. Default: the number of processors.")
    private Optional<Integer> jobs = Optional.empty();

    @Option(
            names = {"-o", "--out"},
            paramLabel = "DIR",
            description = "Folder that keeps results until the swarm has received them. Default:"
                    + " BIPLANE_OUT, or store.")
    private Optional<Path> out = Optional.empty();

    @Mixin
    private HelpFlag help;

    /** One command line's. */
    public WorkerCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        int slots = Jobs.of(jobs);
        SwarmWorker.Settings settings = new SwarmWorker.Settings(
                address("--join", () -> HostPort.parse(join)),
                address("--bind", () -> HostPort.parseWithAnyPort(bind)),
                BuildId.running(),
                slots,
                environment.store(out).resolve("worker"));
        if (settings.coordinator().port() == 0) {
            throw CommandFailure.usage("--join needs the port that the swarm printed, not 0");
        }
        if (settings.coordinator().equals(settings.bind())) {
            throw CommandFailure.usage("--bind is where this worker listens, and " + settings.bind()
                    + " is the swarm's address; leave the port out");
        }
        if (!settings.coordinator().isKnown()) {
            environment.tell(
                    "this machine knows no host '" + settings.coordinator().host() + "' so far");
        }
        if (settings.bind().isLoopback() && !settings.coordinator().isLoopback()) {
            throw CommandFailure.usage("a swarm at " + settings.coordinator()
                    + " cannot answer to " + settings.bind().host()
                    + "; give --bind the address under which it reaches this machine");
        }
        SwarmWorker worker =
                new SwarmWorker(settings, new OrderedRuns(environment), environment::tell);
        environment.tell("looking for a swarm at " + settings.coordinator());
        try (Interruption.Polling polling = environment.interruption().poll()) {
            SwarmWorker.Ending ending =
                    worker.run(() -> environment.interruption().isRequested());
            return switch (ending) {
                case OVER -> {
                    environment.tell("the swarm is over");
                    yield ExitCode.OK.number();
                }
                case REFUSED -> ExitCode.USAGE.number();
                case INTERRUPTED, LOST -> ExitCode.INTERRUPTED.number();
            };
        } catch (ClusterSystem.CannotListen taken) {
            throw CommandFailure.usage("--bind: " + taken.getMessage());
        } catch (IOException unwritable) {
            throw CommandFailure.of("cannot keep results", unwritable);
        } catch (UncheckedIOException unwritable) {
            throw CommandFailure.of("cannot keep results", unwritable.getCause());
        }
    }

    private static HostPort address(String flag, Supplier<HostPort> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException wrong) {
            throw CommandFailure.usage(flag + ": " + wrong.getMessage());
        }
    }
}
