package io.biplane.cli.swarm;

import io.biplane.clustered.message.Json;
import io.biplane.clustered.message.ToWorker;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.swarm.SwarmRun.Confirmation;
import io.biplane.runner.swarm.SwarmRun.Verdict;
import io.biplane.search.swarm.Orders;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Makes some runs of a swarm again, in another virtual machine and in the opposite order: a
 * simulation that is not a function of its seed is found while nothing is broken yet. Broken runs
 * are not among them; each of those is made again anyway.
 *
 * @param orders numbers of the runs
 * @param every the last of how many runs; 1 or more
 * @param limit how many at most; the latest are taken, which the most runs have preceded
 * @param process that makes them
 */
record Repetition(ToWorker.Order order, Orders orders, int every, int limit, FreshProcess process) {
    /**
     * The runs, with what another process saw.
     *
     * @param folder made, and left only with what the process said if it failed
     * @param err told of that
     */
    List<SwarmRun> of(List<SwarmRun> runs, Path folder, int threadCount, PrintStream err)
            throws IOException {
        Map<String, Integer> numbers = orders.numbers();
        Map<Integer, SwarmRun> chosen = chosen(runs, numbers);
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
            err.print("biplane: some runs could not be repeated in another process: " + output
                    + "\n");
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

    /** By number, the last first. One at least, unless another process has had one anyway. */
    Map<Integer, SwarmRun> chosen(List<SwarmRun> runs, Map<String, Integer> numbers) {
        Predicate<SwarmRun> isTold = run ->
                run.verdict() == Verdict.BROKEN || run.confirmation() == Confirmation.DIFFERENT;
        TreeMap<Integer, SwarmRun> chosen = new TreeMap<>(Collections.reverseOrder());
        runs.stream()
                .filter(run -> run.run().isPresent() && !isTold.test(run))
                .forEach(run -> chosen.put(numbers.get(Orders.name(run.file(), run.seed())), run));
        Predicate<Integer> isDue = number -> orders.isLastOf(every, number);
        if (!chosen.isEmpty()
                && chosen.keySet().stream().noneMatch(isDue)
                && runs.stream().noneMatch(isTold)) {
            return chosen.headMap(chosen.firstKey(), true);
        }
        chosen.keySet().removeIf(isDue.negate());
        while (chosen.size() > limit) {
            chosen.pollLastEntry();
        }
        return chosen;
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
