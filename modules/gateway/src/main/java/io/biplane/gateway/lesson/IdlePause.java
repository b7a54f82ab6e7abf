package io.biplane.gateway.lesson;

import io.biplane.gateway.console.Console;
import io.biplane.kernel.sim.Simulation;

import java.util.function.BooleanSupplier;

/**
 * Pauses a lesson that was left running. Its loads never end, and their history would fill the
 * memory.
 */
final class IdlePause {
    private static final long MINUTE_NANOS = 60_000_000_000L;

    /** Our choice: longer than a student thinks about an exercise. */
    private static final int IDLE_MINUTES = 30;

    private final Simulation simulation;
    private final Console console;
    private final BooleanSupplier isActing;

    private long lineCount;
    private int idleMinutes;

    /** @param isActing whether a step, a check or an answer is running */
    IdlePause(Simulation simulation, Console console, BooleanSupplier isActing) {
        this.simulation = simulation;
        this.console = console;
        this.isActing = isActing;
    }

    void start() {
        simulation.after(MINUTE_NANOS, this::onMinute);
    }

    private void onMinute() {
        boolean isIdle = console.lineCount() == lineCount
                && !console.isSkippingAhead()
                && !isActing.getAsBoolean();
        lineCount = console.lineCount();
        idleMinutes = isIdle ? idleMinutes + 1 : 0;
        if (idleMinutes == IDLE_MINUTES) {
            idleMinutes = 0;
            console.perform("\\time pause", (_, _) -> {});
            console.news("time is paused, because nothing was typed for " + IDLE_MINUTES
                    + " virtual minutes; \\time resume goes on");
        }
        start();
    }
}
