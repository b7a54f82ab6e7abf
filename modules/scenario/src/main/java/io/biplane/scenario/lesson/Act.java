package io.biplane.scenario.lesson;

import io.biplane.scenario.timeline.Amounts;
import io.biplane.scenario.timeline.Condition;

import java.util.Optional;

/** One thing that a step does. The next begins when it is done. */
public sealed interface Act {
    /** For a student. */
    String describe();

    /**
     * Types a line at the prompt and waits for its answer.
     *
     * @param virtualCluster where a statement runs; empty for a command
     * @param id names its answer for a {@link Value}; without one, the line must succeed
     * @param fault the name of a {@code \fault} line among those of its lesson. The session gives
     *     it another if the student has injected faults too.
     * @param heals the {@code fault} of the earlier line that it heals
     */
    record Type(
            String line,
            Optional<String> virtualCluster,
            Optional<String> id,
            long withinNanos,
            Optional<String> fault,
            Optional<String> heals)
            implements Act {
        @Override
        public String describe() {
            return virtualCluster.map(name -> name + "> ").orElse("") + line;
        }

        /** With its virtual cluster, so that a student's {@code \vc use} does not redirect it. */
        public String promptLine() {
            return virtualCluster.map(name -> "\\vc in " + name + " ").orElse("") + line;
        }
    }

    /**
     * Lets virtual time pass.
     *
     * @param startsMeasuring whether the step's metrics leave out what came before
     */
    record Wait(long nanos, boolean startsMeasuring) implements Act {
        @Override
        public String describe() {
            return (startsMeasuring ? "measure for " : "wait ") + Amounts.duration(nanos);
        }
    }

    /**
     * Lets virtual time pass until a state is reached.
     *
     * @param state as written
     * @param condition empty for {@link #OVER}
     */
    record Until(String state, Optional<Condition> condition, long withinNanos) implements Act {
        /** The state in which each fault and operation that the step has started is complete. */
        public static final String OVER = "over";

        @Override
        public String describe() {
            return condition.isEmpty() ? "wait until that is over" : "wait until " + state;
        }
    }
}
