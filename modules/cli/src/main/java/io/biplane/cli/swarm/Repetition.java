package io.biplane.cli.swarm;

import io.biplane.clustered.message.Json;
import io.biplane.clustered.message.ToWorker;
import io.biplane.testbed.runner.swarm.Swarm;
import io.biplane.testbed.runner.swarm.SwarmRun;
import io.biplane.testbed.runner.swarm.SwarmRun.Confirmation;
import io.biplane.testbed.runner.swarm.SwarmRun.Verdict;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes some runs of a swarm again, in another virtual machine and in the opposite order: a
 * simulation that is not a function of its seed is found while nothing is broken yet. Broken runs
 * are not among them; each of those is made again anyway.
 *
 * @param orders numbers of the runs
 * @param every the last of how many runs; 1 or more
 * @param process that makes them
 */
record Repetition(ToWorker.Order order, Orders orders, int every, FreshProcess process) {
    /**
     * The runs, with what another process saw.
     *
     * @param folder made, and left only with what the process said if it failed
     * @param err told of that
     */
    List<SwarmRun> of(List<SwarmRun> runs, Path folder, int threadCount, PrintStream err)
            throws IOException {
        Map<Integer, SwarmRun> chosen = new TreeMap<>(Collections.reverseOrder());
        Map<String, Integer> numbers = orders.numbers();
        for (SwarmRun run : runs) {
            int number = numbers.get(Orders.name(run.file(), run.seed()));
            boolean isWhole = run.verdict() != Verdict.BROKEN && run.run().isPresent();
            boolean hasDiverged = run.confirmation() == Confirmation.DIFFERENT;
            if (isWhole && !hasDiverged && orders.isLastOf(every, number)) {
                chosen.put(number, run);
            }
        }
        if (chosen.isEmpty()) {
            return runs;
        }
        Files.createDirectories(folder);
        RepeatedRuns repeated = RepeatedRuns.in(folder);
        List<ToWorker.Job> jobs = new ArrayList<>();
        chosen.forEach((number, run) -> jobs.add(orders.job(number, run.drawsOf())));
        repeated.ask(order, jobs);
        Path output = folder.resolve("output.txt");
        boolean hasFailed = process.repeat(repeated, threadCount, output);
        Map<String, SwarmRun> again = new TreeMap<>();
        repeated.read().forEach(run -> again.put(Orders.name(run.file(), run.seed()), run));
        repeated.remove();
        if (hasFailed) {
            err.print("biplane: no other process could make some runs again: " + output + "\n");
            err.flush();
        } else {
            Files.deleteIfExists(output);
            Files.delete(folder);
        }
        return runs.stream()
                .map(run -> {
                    String name = Orders.name(run.file(), run.seed());
                    return chosen.containsKey(numbers.get(name))
                            ? run.confirmed(compare(run, again.get(name)))
                            : run;
                })
                .toList();
    }

    /** How many runs were to be made again, and were not. */
    static long missing(Swarm swarm) {
        return swarm.runs().stream()
                .filter(run -> run.verdict() != Verdict.BROKEN
                        && run.confirmation() == Confirmation.MISSING)
                .count();
    }

    private static Confirmation compare(SwarmRun run, SwarmRun again) {
        if (again == null || again.run().isEmpty()) {
            return Confirmation.MISSING;
        }
        String first = Json.write(run.confirmed(Confirmation.NOT_NEEDED));
        return first.equals(Json.write(again.confirmed(Confirmation.NOT_NEEDED)))
                ? Confirmation.SAME
                : Confirmation.DIFFERENT;
    }
}
