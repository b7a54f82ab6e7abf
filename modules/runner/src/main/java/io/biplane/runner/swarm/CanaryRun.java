package io.biplane.runner.swarm;

import io.biplane.runner.api.Canary;
import io.biplane.runner.sweep.FailureClass;

import java.util.List;

/**
 * A run of the swarm that held, made again with a violation in it.
 *
 * @param run the one that held
 * @param foundBy what broke this time; empty when nobody saw the violation
 */
public record CanaryRun(Canary canary, SwarmRun run, List<FailureClass> foundBy) {
    public CanaryRun {
        foundBy = List.copyOf(foundBy);
    }

    /** In one line. */
    public String words() {
        return canary.words() + ", in " + run.file() + " with seed " + run.seed() + ": "
                + (foundBy.isEmpty() ? "found by nothing" : "found by " + foundBy.get(0));
    }
}
