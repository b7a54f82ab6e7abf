package io.biplane.runner.budget;

import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.settings.kv.ClockLimits;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Tells which nodes will end themselves over their clocks; it takes them some pings to notice. */
final class WrongClocks {
    private final ClockLimits limits;
    private final long horizonNanos;
    private final List<Drift> drifts = new ArrayList<>();

    /** A drift that has begun on a machine, and what it comes to by its end. */
    private record Drift(String machine, double ppm, long gainNanos) {}

    WrongClocks(Scenario scenario) {
        this.limits = scenario.environment().clocks().limits();
        this.horizonNanos = scenario.horizonNanos();
    }

    /**
     * Those of some nodes, which hear each other, whose clocks the faults in force take too far.
     */
    Set<String> lost(List<SimNode> nodes) {
        return lost(nodes, List.of(), 0);
    }

    /** The same with a step on some machines, which begins at an instant since the run's zero. */
    Set<String> lost(List<SimNode> nodes, List<String> named, TimelineStep step, long atNanos) {
        return lost(nodes, named, moreNanos(step, atNanos));
    }

    /**
     * A clock that is wrong by itself ends first. Of the others, each that half of its peers
     * disagree with.
     */
    private Set<String> lost(List<SimNode> nodes, List<String> named, long moreNanos) {
        Set<String> lost = new TreeSet<>();
        Map<String, Long> left = new TreeMap<>();
        for (SimNode node : nodes) {
            long nanos = offNanos(node) + (named.contains(node.name()) ? moreNanos : 0);
            if (isBeyond(nanos)) {
                lost.add(node.name());
            } else {
                left.put(node.name(), nanos + node.host().clock().ownOffsetNanos());
            }
        }
        left.forEach((name, nanos) -> {
            long apart = left.values().stream()
                    .filter(other -> isBeyond(nanos - other))
                    .count();
            if (apart > 0 && 2 * apart >= left.size() - 1) {
                lost.add(name);
            }
        });
        return lost;
    }

    /** A step begins on a machine. */
    void begins(String machine, TimelineStep step, long atNanos) {
        if (step.verb() instanceof MachineFault.ClockSkew skew) {
            drifts.add(0, new Drift(machine, skew.driftPpm(), moreNanos(step, atNanos)));
        }
    }

    private long moreNanos(TimelineStep step, long atNanos) {
        return step.verb() instanceof MachineFault.OfClock fault
                ? fault.byNanos()
                        + (long) (fault.driftPpm()
                                / 1e6
                                * step.forNanos().orElse(horizonNanos - atNanos))
                : 0;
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
