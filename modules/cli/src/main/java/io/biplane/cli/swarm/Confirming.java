package io.biplane.cli.swarm;

import io.biplane.clustered.message.ToWorker;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.swarm.SwarmRun.Confirmation;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.storage.file.FileTrees;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Has each broken run of a swarm made again by another process, which leaves its report.
 *
 * @param order has the files as they were read
 * @param arguments of {@code biplane run} that all runs have
 * @param folder the swarm's
 * @param environment gets a message about what could not be done
 */
record Confirming(
        Swarm asked,
        ToWorker.Order order,
        List<String> arguments,
        Path folder,
        FreshProcess process,
        CliEnvironment environment) {
    /** The run with what the other process saw. */
    SwarmRun of(SwarmRun run) {
        if (run.verdict() != SwarmRun.Verdict.BROKEN) {
            return putOff(run);
        }
        List<String> all =
                new ArrayList<>(List.of(run.file(), "--seed", String.valueOf(run.seed())));
        all.addAll(arguments);
        all.addAll(run.flags());
        Path own = folder.resolve(asked.storeOf(run));
        try {
            refuseChanged(run, own);
            Confirmation seen =
                    process.confirm(run.run().orElseThrow(), all, own, order.seedBudgetNanos());
            if (seen == Confirmation.DIFFERENT) {
                refuseChanged(run, own);
            }
            return run.confirmed(seen);
        } catch (IOException failed) {
            // What was found is told all the same, on a full disk above all.
            environment.tell(
                    "no report of seed " + run.seed() + " in " + own + ": " + failed.getMessage());
            return run.confirmed(Confirmation.MISSING);
        }
    }

    /** The same of a run of an earlier process; if that has confirmed it, its report is taken. */
    SwarmRun of(SwarmRun run, Path earlier) throws IOException {
        if (run.verdict() != SwarmRun.Verdict.BROKEN) {
            return run;
        }
        Path report = earlier.resolve(asked.storeOf(run));
        if (run.confirmation() == Confirmation.MISSING || !Files.isDirectory(report)) {
            return of(run);
        }
        FileTrees.copy(report, folder.resolve(asked.storeOf(run)));
        return run;
    }

    /** Another text makes another run, which is no fault of the simulator. */
    private void refuseChanged(SwarmRun run, Path own) throws IOException {
        ToWorker.File sent = order.files().get(asked.files().indexOf(asked.file(run)));
        Path file = Path.of(run.file());
        if (!isUnchanged(file, sent)) {
            Files.createDirectories(own);
            Files.writeString(own.resolve(file.getFileName()), sent.text(), StandardCharsets.UTF_8);
            throw new IOException(
                    file + " has changed since the swarm read it; the original is stored there");
        }
    }

    /** The scenario is loaded again, since its text includes its SQL files. */
    private boolean isUnchanged(Path file, ToWorker.File sent) {
        try {
            return OrderedRuns.flagsOf(order, sent)
                    .load(file, environment)
                    .text()
                    .equals(sent.text());
        } catch (CommandFailure | CommandLine.ParameterException | InvalidScenario _) {
            return false;
        }
    }

    /** A run as it is while no other process has made it. */
    static SwarmRun putOff(SwarmRun run) {
        return run.confirmed(
                run.verdict() == SwarmRun.Verdict.BROKEN
                        ? Confirmation.MISSING
                        : Confirmation.NOT_NEEDED);
    }

    /** Whether a run is broken, and no other process has made it. */
    static boolean isOwed(SwarmRun run) {
        return run.verdict() == SwarmRun.Verdict.BROKEN
                && run.confirmation() == Confirmation.MISSING;
    }
}
