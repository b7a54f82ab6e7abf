package io.biplane.cli.command;

import io.biplane.cli.store.Checkpoints;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.StateChange;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.process.Timings;
import io.biplane.search.process.Timings.Phase;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Tick;

/**
 * Passes everything on, and notes what the command itself wants to know.
 *
 * @param timings when the first variant has come how far
 * @param checkpoints what the digests were on the way
 */
record NotingObserver(RunObserver to, Timings timings, Checkpoints checkpoints)
        implements RunObserver {
    @Override
    public void runStarted(RunHeader header) {
        to.runStarted(header);
    }

    @Override
    public void variantStarted(Scenario scenario) {
        to.variantStarted(scenario);
    }

    @Override
    public void simulationMade(Scenario scenario, Simulation simulation) {
        checkpoints.begin(scenario, simulation);
        to.simulationMade(scenario, simulation);
    }

    @Override
    public void booted(Scenario scenario) {
        timings.advance(Phase.BOOT, Phase.FIRST_ROW);
        to.booted(scenario);
    }

    @Override
    public void tick(Tick tick) {
        to.tick(tick);
        timings.advance(Phase.FIRST_ROW, Phase.RUN);
    }

    @Override
    public void simulated(Scenario scenario) {
        timings.advance(Phase.RUN, Phase.CHECKS);
        to.simulated(scenario);
    }

    @Override
    public void stepFired(FaultWindow window) {
        to.stepFired(window);
    }

    @Override
    public void stepHealed(long atNanos, FaultWindow window) {
        to.stepHealed(atNanos, window);
    }

    @Override
    public void stepCompleted(FaultWindow window) {
        to.stepCompleted(window);
    }

    @Override
    public void note(long atNanos, String text) {
        to.note(atNanos, text);
    }

    @Override
    public void change(long atNanos, String host, StateChange change) {
        to.change(atNanos, host, change);
    }

    @Override
    public void operation(String client, RawSample operation) {
        to.operation(client, operation);
    }

    @Override
    public void progress(Scenario scenario, long atNanos) {
        checkpoints.reached(scenario, atNanos);
        to.progress(scenario, atNanos);
    }

    @Override
    public void variantEnded(VariantResult result) {
        timings.advance(Phase.CHECKS, Phase.OTHER_VARIANTS);
        checkpoints.end(result.variant().label());
        to.variantEnded(result);
    }
}
