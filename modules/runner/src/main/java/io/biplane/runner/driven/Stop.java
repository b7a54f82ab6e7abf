package io.biplane.runner.driven;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.ReplayDiverged;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.scenario.model.Variant;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Holds back what has stopped a run, an invariant or code that threw, while the run makes a result
 * of what happened until then.
 */
public final class Stop {
    private final Variant variant;
    private final Simulation simulation;
    private OptionalLong zeroNanos = OptionalLong.empty();
    private Optional<RunCrashed> crash = Optional.empty();

    /** Of one variant's run. */
    public Stop(Variant variant, Simulation simulation) {
        this.variant = variant;
        this.simulation = simulation;
    }

    /** The set-up is over: from now on times count from this instant. */
    public void startAtZero() {
        zeroNanos = OptionalLong.of(simulation.nowNanos());
    }

    /** Does a part of the run, unless the run has stopped. */
    public void attempt(Runnable part) {
        if (crash.isPresent()) {
            return;
        }
        try {
            part.run();
        } catch (RuntimeException | Error failure) {
            hold(failure);
        }
    }

    /**
     * Takes what has stopped the run.
     *
     * @throws RunCrashed at once, where there will be no result
     */
    public RunCrashed hold(Throwable failure) {
        RunCrashed held = by(failure);
        // What leaves its recording is no run of its own, and a report needs memory.
        if (failure instanceof OutOfMemoryError || ReplayDiverged.in(failure).isPresent()) {
            throw held;
        }
        return held;
    }

    /** What has stopped the run; empty while nothing has. */
    public Optional<RunCrashed> crash() {
        return crash;
    }

    /** What to throw for a failure. The first counts, whatever follows from it. */
    public RunCrashed by(Throwable failure) {
        if (crash.isEmpty()) {
            crash = Optional.of(now(failure));
        } else if (failure != crash.get()) {
            crash.get().addSuppressed(failure);
        }
        return crash.get();
    }

    private RunCrashed now(Throwable failure) {
        RunCrashed here =
                new RunCrashed(variant, simulation.nowNanos(), simulation.eventCount(), failure);
        return zeroNanos.isPresent() ? here.since(zeroNanos.getAsLong()) : here;
    }
}
