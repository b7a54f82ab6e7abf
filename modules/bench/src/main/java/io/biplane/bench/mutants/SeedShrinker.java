package io.biplane.bench.mutants;

import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.shrink.Size;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.shrink.Baseline;
import io.biplane.search.shrink.Failing;
import io.biplane.search.shrink.Judge;
import io.biplane.search.shrink.Smallest;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Shrinks the run of a seed as {@code biplane shrink} does, in the process that has the bug.
 *
 * @param processorNanos the clock of budget and figures
 */
record SeedShrinker(Judge judge, LongSupplier processorNanos) {
    /**
     * Shrinks a file that fails with its seed.
     *
     * @param small gets the result
     */
    Shrunk shrink(ScenarioFile file, long budgetNanos, Path small)
            throws InvalidScenario, IOException {
        long beganAt = processorNanos.getAsLong();
        Baseline baseline = Baseline.of(Failing.ofFile(file), Optional.empty(), judge, () -> false);
        Smallest smallest = Smallest.of(
                judge, baseline, () -> processorNanos.getAsLong() - beganAt > budgetNanos);
        int seconds = Finding.seconds(processorNanos.getAsLong() - beganAt);
        Files.writeString(small, smallest.text(), StandardCharsets.UTF_8);
        return new Shrunk(
                amount(baseline.scenario(), baseline.size()),
                amount(smallest.scenario(), smallest.size()),
                seconds,
                smallest.sameRuns(Shrunk.REPLAYS),
                smallest.story());
    }

    /** Makes the run once more, to count its decisions. */
    private Shrunk.Amount amount(Scenario scenario, Size size) {
        DrawCounts counts = new DrawCounts();
        SeedRun.measure(judge.engine(), judge.header(scenario), () -> false, counts);
        long faults = Size.steps(scenario, size.nanos()).stream()
                .filter(step -> step.verb().facts().fault())
                .count();
        return new Shrunk.Amount(size, counts.until(size.nanos()), faults);
    }

    /** How many decisions a run had made at each instant at which it told how far it is. */
    private static final class DrawCounts implements RunObserver {
        private final TreeMap<Long, Long> byInstant = new TreeMap<>();
        private LongSupplier drawn = () -> 0;

        @Override
        public void simulationMade(Scenario scenario, Simulation simulation) {
            drawn = simulation::drawCount;
        }

        @Override
        public void progress(Scenario scenario, long atNanos) {
            if (atNanos >= 0) {
                byInstant.putIfAbsent(atNanos, drawn.getAsLong());
            }
        }

        /** From zero on; a run that ended earlier counts to its end. */
        long until(long nanos) {
            if (byInstant.isEmpty()) {
                return 0;
            }
            Long later = byInstant.ceilingKey(nanos);
            return (later == null ? drawn.getAsLong() : byInstant.get(later))
                    - byInstant.firstEntry().getValue();
        }
    }
}
