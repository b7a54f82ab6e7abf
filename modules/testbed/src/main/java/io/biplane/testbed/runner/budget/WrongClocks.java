package io.biplane.testbed.runner.budget;

import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.settings.kv.ClockLimits;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;

/** Tells which nodes will end themselves over their clocks; it takes them some pings to notice. */
final class WrongClocks {
    private final ClockLimits limits;
    private final long horizonNanos;
    private final List<Drift> drifts = new ArrayList<>();

    /** A drift that has begun on a machine, and what it comes to by its end. */
    private record Drift(String machine, long ppm, long gainNanos) {}

    WrongClocks(Scenario scenario) {
        this.limits = scenario.environment().clocks().limits();
        this.horizonNanos = scenario.horizonNanos();
    }

    /** Whether the faults in force take a node's clock beyond the limit. */
    boolean isLost(SimNode node) {
        return isBeyond(offNanos(node));
    }

    /**
     * Whether they would with that of a step, which begins at an instant since the run's zero.
     *
     * @param peers that the node hears and the step leaves alone; it ends when half of them
     *     disagree
     */
    boolean wouldLose(SimNode node, List<SimNode> peers, TimelineStep step, long atNanos) {
        long moreNanos = moreNanos(step, atNanos);
        long thenNanos = offNanos(node) + moreNanos;
        long apart = peers.stream()
                .filter(peer -> isBeyond(thenNanos - offNanos(peer)))
                .count();
        return moreNanos != 0 && (isBeyond(thenNanos) || apart > 0 && 2 * apart >= peers.size());
    }

    /** A step begins on a machine. */
    void begins(String machine, TimelineStep step, long atNanos) {
        if (step.verb() instanceof MachineFault.ClockSkew skew) {
            drifts.add(0, new Drift(machine, (long) skew.driftPpm(), moreNanos(step, atNanos)));
        }
    }

    private long moreNanos(TimelineStep step, long atNanos) {
        if (step.verb() instanceof MachineFault.ClockSkew skew) {
            return (long) (skew.driftPpm() / 1e6 * step.forNanos().orElse(horizonNanos - atNanos));
        }
        return step.verb() instanceof MachineFault.ClockJump jump ? jump.byNanos() : 0;
    }

    private long offNanos(SimNode node) {
        long nanos = 0;
        for (ActiveFault active : node.host().faults()) {
            if (active.fault() instanceof HostFault.ClockOffset offset) {
                nanos += offset.nanos();
            } else if (active.fault() instanceof HostFault.ClockDrift drift) {
                nanos += drifts.stream()
                        .filter(one ->
                                one.machine().equals(node.name()) && one.ppm() == drift.ppm())
                        .mapToLong(Drift::gainNanos)
                        .findFirst()
                        .orElse(0);
            }
        }
        return nanos;
    }

    private boolean isBeyond(long offNanos) {
        return limits.endsProcess() && Math.abs(offNanos) > limits.toleratedNanos();
    }
}
