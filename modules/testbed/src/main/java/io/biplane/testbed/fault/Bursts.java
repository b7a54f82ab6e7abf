package io.biplane.testbed.fault;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.sim.Simulation;

/**
 * Times in which a link loses everything, between times in which it loses nothing, both of
 * exponential length. Source: E. N. Gilbert, "Capacity of a burst-noise channel" (1960).
 */
final class Bursts {
    /** Of the mean, so that time passes whatever is drawn. Our choice. */
    private static final double LEAST_SHARE = 0.001;

    private final Simulation simulation;
    private final SimRandom random;
    private final double badNanos;
    private final double goodNanos;
    private boolean isBad;
    private boolean hasBeenBad;
    private boolean isOver;

    /**
     * Begins with a good time.
     *
     * @param lossFraction share of the time that is bad, above 0 and below 1
     * @param burstNanos mean length of a bad time
     */
    Bursts(Simulation simulation, SimRandom random, double lossFraction, long burstNanos) {
        this.simulation = simulation;
        this.random = random;
        this.badNanos = burstNanos;
        this.goodNanos = burstNanos * (1 - lossFraction) / lossFraction;
        turnLater();
    }

    private void turnLater() {
        double meanNanos = isBad ? badNanos : goodNanos;
        double means = Math.max(LEAST_SHARE, -StrictMath.log(1 - random.nextDouble()));
        long nanos = Math.max(1, (long) (meanNanos * means));
        simulation.after(nanos, () -> {
            if (!isOver) {
                isBad = !isBad;
                hasBeenBad = true;
                turnLater();
            }
        });
    }

    boolean isBad() {
        return isBad;
    }

    boolean hasBeenBad() {
        return hasBeenBad;
    }

    /** No more of them. */
    void end() {
        isOver = true;
    }
}
