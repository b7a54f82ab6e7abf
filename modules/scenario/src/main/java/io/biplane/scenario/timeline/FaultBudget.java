package io.biplane.scenario.timeline;

import io.biplane.scenario.source.SourcePosition;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the faults of a timeline may do to each cluster, and when.
 *
 * @param isRecoverable whether what no heal brings back, such as a lost disk, waits while a range
 *     would lose its quorum by it
 * @param unavailableMax most nodes that faults may make unavailable at a time; empty: any number.
 *     Source of the word: {@code maxUnavailable} of Kubernetes' PodDisruptionBudget
 * @param isSafetyOnly whether nothing is judged but what {@code always} lists
 * @param quiet windows without faults; ascending, without overlap
 */
public record FaultBudget(
        boolean isRecoverable,
        OptionalInt unavailableMax,
        boolean isSafetyOnly,
        List<Quiet> quiet) {
    /** Everything is allowed, and judged. */
    public static final FaultBudget NONE =
            new FaultBudget(false, OptionalInt.empty(), false, List.of());

    public FaultBudget {
        quiet = List.copyOf(quiet);
    }

    /**
     * A window that begins with everything healed, in which no fault begins, and by whose end the
     * cluster is well.
     *
     * @param fromNanos since scenario zero
     * @param untilNanos after {@code fromNanos}
     * @param position of the windows
     */
    public record Quiet(long fromNanos, long untilNanos, SourcePosition position) {
        private boolean has(long atNanos) {
            return fromNanos <= atNanos && atNanos < untilNanos;
        }
    }

    /** The quiet window of an instant since scenario zero. */
    public Optional<Quiet> quietAt(long atNanos) {
        return quiet.stream().filter(window -> window.has(atNanos)).findFirst();
    }

    /** Whether it may make a step wait, or start a node that no step starts. */
    public boolean movesSteps() {
        return isRecoverable || unavailableMax.isPresent() || !quiet.isEmpty();
    }

    /**
     * Whether a step does not take place if it is due in a quiet window: a firing of a repeated
     * fault, restart, split or hand-over.
     */
    public static boolean isKeptOutOfQuiet(TimelineStep step) {
        Verb verb = step.verb();
        return !step.id().equals(step.group())
                && (verb.facts().fault()
                        || verb.cost() == VerbFacts.Cost.NODES_IN_TURN
                        || verb.has(VerbFacts.Trait.MOVES_RANGES));
    }
}
