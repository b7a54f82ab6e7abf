package io.biplane.runner.step;

import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.Simulation;

/**
 * Watches whether earlier faults leave a loss of cores anything to take, for as long as it lasts.
 */
public final class LastCore {
    private final Simulation simulation;
    private final Host host;
    private final int ownCount;
    /** Since when they leave more than one core; {@code Long.MAX_VALUE} while they do not. */
    private long freeSinceNanos = Long.MAX_VALUE;

    /** Is made just before a fault begins that takes {@code ownCount} cores of a machine. */
    public LastCore(Simulation simulation, String machine, int ownCount) {
        this.simulation = simulation;
        this.host = simulation.host(machine);
        this.ownCount = ownCount;
        // StepEffects tells of a machine that has one core in all; it is not told twice.
        if (host.cpu().workingCores() > 1 || host.cpu().cores() == 1) {
            freeSinceNanos = Long.MIN_VALUE;
        } else {
            host.faults().forEach(earlier -> earlier.onEnd(this::look));
        }
    }

    private void look() {
        int lost = host.faults().stream()
                .mapToInt(active ->
                        active.fault() instanceof HostFault.LostCores cores ? cores.count() : 0)
                .sum();
        if (host.cpu().cores() - (lost - ownCount) > 1) {
            freeSinceNanos = Math.min(freeSinceNanos, simulation.nowNanos());
        }
    }

    /** Whether they have left one core all the time until now. */
    public boolean wasAllThereWas() {
        return freeSinceNanos >= simulation.nowNanos();
    }
}
