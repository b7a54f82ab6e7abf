package io.biplane.runner.swarm;

import io.biplane.runner.api.Canary;
import io.biplane.runner.sweep.FailureClass;

import java.util.List;
import java.util.function.Function;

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
        return words(FailureClass::toString);
    }

    /** The same with another description of the failure. */
    public String words(Function<FailureClass, String> describe) {
        return canary.words() + ", in " + run.file() + " with seed " + run.seed() + ": "
                + (foundBy.isEmpty()
                        ? "found by nothing"
                        : "found by " + describe.apply(foundBy.getFirst()));
    }
}
