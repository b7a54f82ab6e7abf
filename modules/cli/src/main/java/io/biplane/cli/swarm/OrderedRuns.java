package io.biplane.cli.swarm;

import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.worker.Simulator;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.swarm.Workers;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Makes the runs of a swarm's or a sweep's order, as the process that gave it would. */
final class OrderedRuns implements Simulator {
    private final CliEnvironment environment;
    /** Files that were read, by order and index. */
    private final TreeMap<String, ScenarioFile> files = new TreeMap<>();

    OrderedRuns(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Optional<SwarmRun> run(ToWorker.Order order, ToWorker.Job job, BooleanSupplier isOver) {
        ToWorker.File named = order.files().get(job.file());
        try {
            ScenarioFile file = read(order, job.file());
            boolean isSwarm = order.flags().contains(SwarmCommand.FLAG);
            Workers here = new Workers(
                    environment.engine().get(),
                    isOver,
                    environment.nanos(),
                    order.seedBudgetNanos(),
                    isOver);
            return here.one(new Workers.Job(
                    named.name(),
                    job.seed(),
                    job.drawsOf(),
                    () -> new RunHeader(
                            (isSwarm ? file.swarming(job.drawsOf()) : file).scenarios(job.seed()),
                            named.path(),
                            "",
                            List.of())));
        } catch (Workers.ImpossibleDraw drawn) {
            throw new CommandFailure(ExitCode.BAD_SCENARIO, drawn.getMessage());
        } catch (InvalidScenario here) {
            // The same build has read the same file: what is missing is a class of the user's own.
            throw CommandFailure.usage("this worker cannot execute the swarm's runs: "
                    + here.problems().get(0).message()
                    + "; start it with the same build and class path as the swarm");
        }
    }

    /** The flags with which a file of an order is read. */
    static ScenarioFlags flagsOf(ToWorker.Order order, ToWorker.File file) {
        return ScenarioFlags.of(
                Stream.concat(order.flags().stream(), file.flags().stream()).toList());
    }

    private synchronized ScenarioFile read(ToWorker.Order order, int index) throws InvalidScenario {
        String key = order.id() + " " + index;
        ScenarioFile known = files.get(key);
        if (known == null) {
            ToWorker.File file = order.files().get(index);
            known = flagsOf(order, file).parse(file.path(), file.text(), environment);
            files.put(key, known);
        }
        return known;
    }
}
