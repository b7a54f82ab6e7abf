package io.biplane.search.seeds;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.search.threads.VariantThreads;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a scenario with each of some seeds, several at the same time, for verdicts and measures
 * alone.
 *
 * @param engine simulates; used by several threads at once
 * @param jobs threads
 * @param interrupted polled by all threads; once true, running seeds are given up and no other
 *     begins
 */
public record Sweeper(ScenarioEngine engine, int jobs, BooleanSupplier interrupted) {
    /**
     * Runs them all.
     *
     * @param header of a run with a seed; every seed draws what can happen
     * @param finished told of each run in order of seeds, by one thread at a time
     */
    public Sweep run(SeedList seeds, HeaderOf header, Consumer<SeedRun> finished)
            throws InvalidScenario {
        RunHeader first = header.with(seeds.seeds().get(0));
        InSeedOrder inOrder = new InSeedOrder(seeds.seeds(), finished);
        List<FutureTask<Void>> tasks = new ArrayList<>();
        try (VariantThreads threads = VariantThreads.of(jobs)) {
            for (long seed : seeds.seeds()) {
                FutureTask<Void> task = new FutureTask<>(() -> {
                    inOrder.ended(seed, one(header, seed));
                    return null;
                });
                tasks.add(task);
                threads.executor().execute(task);
            }
            tasks.forEach(VariantThreads::result);
        }
        return new Sweep(first, seeds.text(), seeds.seeds().size(), inOrder.finishedRuns());
    }

    /** Makes what is known of a run before it begins. */
    @FunctionalInterface
    public interface HeaderOf {
        /** The header with a seed. */
        RunHeader with(long seed) throws InvalidScenario;
    }

    /** Empty when the user interrupted. */
    private Optional<SeedRun> one(HeaderOf headers, long seed) throws InvalidScenario {
        if (interrupted.getAsBoolean()) {
            return Optional.empty();
        }
        return SeedRun.measure(engine, headers.with(seed), interrupted, RunObserver.NONE);
    }

    /** Passes runs on in order of their seeds, whatever order they end in. */
    private static final class InSeedOrder {
        private final List<Long> seeds;
        private final Consumer<SeedRun> finished;
        private final Map<Long, Optional<SeedRun>> ended = new TreeMap<>();
        private int told;

        InSeedOrder(List<Long> seeds, Consumer<SeedRun> finished) {
            this.seeds = seeds;
            this.finished = finished;
        }

        synchronized void ended(long seed, Optional<SeedRun> run) {
            ended.put(seed, run);
            while (told < seeds.size() && ended.containsKey(seeds.get(told))) {
                ended.get(seeds.get(told)).ifPresent(finished);
                told++;
            }
        }

        synchronized List<SeedRun> finishedRuns() {
            return ended.values().stream().flatMap(Optional::stream).toList();
        }
    }
}
