package io.biplane.testbed.fault;

import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.Simulation;

import java.util.Optional;

/** Stops one machine's process again and again, as a garbage collector does that finds no room. */
final class GarbageCollections {
    /** Between two pauses, so that time passes when they take none. Our choice. */
    private static final long INTERVAL_NANOS_MIN = 1_000_000L;

    private final Simulation simulation;
    private final Host host;
    private final Latency.Uniform pause;
    private final Latency.Uniform interval;
    private final SimRandom random;
    private Optional<ActiveFault> present = Optional.empty();
    private boolean isOver;
    private boolean hasStopped;

    GarbageCollections(
            Simulation simulation,
            Host host,
            Latency.Uniform pause,
            Latency.Uniform interval,
            SimRandom random) {
        this.simulation = simulation;
        this.host = host;
        this.pause = pause;
        this.interval = interval;
        this.random = random;
        simulation.after(interval.draw(random), this::stop);
    }

    private void stop() {
        if (isOver) {
            return;
        }
        boolean isRunning = host.isRunning();
        if (isRunning) {
            present = Optional.of(host.pause());
        }
        long pauseNanos = pause.draw(random);
        hasStopped |= isRunning && pauseNanos > 0;
        simulation.after(pauseNanos, this::goOn);
    }

    private void goOn() {
        present.ifPresent(ActiveFault::end);
        present = Optional.empty();
        simulation.after(Math.max(INTERVAL_NANOS_MIN, interval.draw(random)), this::stop);
    }

    /** Whether one is under way on that machine. */
    boolean isStopping(String machine) {
        return present.isPresent() && host.name().equals(machine);
    }

    /** Whether a process has stood still for one. */
    boolean hasStopped() {
        return hasStopped;
    }

    /** The last one is over, and no other comes. */
    void end() {
        isOver = true;
        present.ifPresent(ActiveFault::end);
        present = Optional.empty();
    }
}
