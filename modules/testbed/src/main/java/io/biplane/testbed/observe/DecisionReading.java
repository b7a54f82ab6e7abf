package io.biplane.testbed.observe;

import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.result.Decided;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Tells the decisions of one run with their times. Those of the set-up wait until its zero is
 * known.
 */
public final class DecisionReading {
    private final Decided.Reader reader;
    /** With the simulation's own times. */
    private final List<Decided> ofSetUp = new ArrayList<>();

    private OptionalLong zeroNanos = OptionalLong.empty();

    public DecisionReading(Decided.Reader reader) {
        this.reader = reader;
    }

    /** Reads from now on. */
    public void listenTo(Simulation simulation) {
        simulation.decisions().onDecision((decision, drawn, override) -> {
            if (reader.wants(decision)) {
                tell(new Decided(
                        simulation.taskNowNanos(),
                        simulation.eventCount(),
                        simulation.runningHost(),
                        decision,
                        drawn,
                        override));
            }
        });
    }

    /** @param nanos the run's zero, or the end of one that has none, in the simulation's time */
    public void startAt(long nanos) {
        zeroNanos = OptionalLong.of(nanos);
        ofSetUp.forEach(this::tell);
        ofSetUp.clear();
    }

    private void tell(Decided decided) {
        if (zeroNanos.isEmpty()) {
            ofSetUp.add(decided);
            return;
        }
        reader.decided(new Decided(
                decided.atNanos() - zeroNanos.getAsLong(),
                decided.number(),
                decided.host(),
                decided.decision(),
                decided.drawn(),
                decided.override()));
    }
}
