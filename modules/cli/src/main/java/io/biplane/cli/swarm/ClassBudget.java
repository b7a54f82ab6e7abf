package io.biplane.cli.swarm;

import io.biplane.testbed.runner.swarm.SwarmRun;
import io.biplane.testbed.runner.sweep.FailureClass;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** How many runs of a swarm may be broken in the same way before it ends. Thread-safe. */
final class ClassBudget {
    private final int runsMax;
    private final Map<FailureClass, Integer> counts = new TreeMap<>();

    /** The class that has used it up; read between the events of every run. */
    private volatile Optional<FailureClass> spentBy = Optional.empty();

    ClassBudget(int runsMax) {
        this.runsMax = runsMax;
    }

    /** A run is over. */
    synchronized void ended(SwarmRun run) {
        if (run.verdict() == SwarmRun.Verdict.BROKEN && spentBy.isEmpty()) {
            spentBy = run.failure()
                    .filter(failure -> counts.merge(failure, 1, Integer::sum) >= runsMax);
        }
    }

    Optional<FailureClass> spentBy() {
        return spentBy;
    }
}
