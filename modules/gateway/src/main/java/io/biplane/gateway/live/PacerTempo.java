package io.biplane.gateway.live;

import io.biplane.gateway.console.Tempo;
import io.biplane.gateway.http.Pace;
import io.biplane.kernel.pace.Pacer;
import io.biplane.kernel.pace.WallClock;
import io.biplane.kernel.sim.Simulation;

import java.math.BigDecimal;
import java.util.function.BooleanSupplier;

/** The tempo of a live session: virtual time in step with the clock. */
final class PacerTempo implements Tempo {
    private final Pacer pacer;
    private final StepWatch steps;
    private double factor = 1;
    /** Written on the simulation's thread. */
    private volatile Hurry hurry = Hurry.NEVER;
    /** Whether virtual time stands still; read by others. */
    private volatile boolean isPaused;

    /**
     * At the clock's own speed.
     *
     * @param isAnybodyWaiting for an answer, in virtual time
     * @param between called between two stretches of the simulation
     */
    PacerTempo(
            Simulation simulation,
            WallClock clock,
            BooleanSupplier isAnybodyWaiting,
            Runnable between) {
        this.steps = new StepWatch(simulation);
        this.pacer = new Pacer(simulation, clock, () -> {
            between.run();
            return hurry == Hurry.ALWAYS
                    || hurry == Hurry.FOR_CLIENTS && isAnybodyWaiting.getAsBoolean();
        });
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Whether a stretch of virtual time passes as fast as it can. */
    boolean isSkippingAhead() {
        return hurry == Hurry.ALWAYS && !isPaused;
    }

    /** The simulation's thread. */
    Pace pace() {
        String speed = hurry == Hurry.NEVER
                ? "x" + BigDecimal.valueOf(factor).stripTrailingZeros().toPlainString()
                : "max";
        return new Pace(isPaused, speed, steps.text());
    }

    Pacer pacer() {
        return pacer;
    }

    @Override
    public void pause() {
        isPaused = true;
        pacer.pause();
    }

    @Override
    public void resume() {
        isPaused = false;
        steps.stop();
        pacer.resume();
    }

    @Override
    public void step(int count) {
        steps.start();
        for (int i = 0; i < count; i++) {
            pacer.stepOnce();
        }
    }

    @Override
    public void speed(double wanted) {
        factor = Math.min(wanted, Double.MAX_VALUE);
        pacer.speed(wanted);
    }

    @Override
    public void hurry(Hurry wanted) {
        hurry = wanted;
    }
}
