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

    /** Whether no heal brings back what the verb takes: a disk, or a record on it. */
    public static boolean isForGood(Verb verb) {
        return verb instanceof ProcessVerb.Wipe
                || verb instanceof MachineFault.DamageDisk
                || verb instanceof MachineFault.LostSync;
    }

    /** Whether nothing passes between the verb's sides, one way at least, while it lasts. */
    public static boolean cutsItsSides(Verb verb) {
        return verb instanceof NetworkFault.Partition
                || verb instanceof NetworkFault.OneWay
                || verb instanceof NetworkFault.HoldPackets
                || verb instanceof NetworkFault.SlowNetwork slow && slow.spoiledFraction() >= 1;
    }

    /**
     * Whether a step does not take place if it is due in a quiet window: a firing of a repeated
     * fault, restart, split or hand-over.
     */
    public static boolean isKeptOutOfQuiet(TimelineStep step) {
        Verb verb = step.verb();
        return !step.id().equals(step.group())
                && (verb.facts().fault()
                        || takesNodesInTurn(verb)
                        || verb instanceof AdminVerb.Split
                        || verb instanceof AdminVerb.TransferLease
                        || verb instanceof AdminVerb.TransferLeadership);
    }

    /** Whether the nodes of the verb's only side are away one after the other, each for a start. */
    public static boolean takesNodesInTurn(Verb verb) {
        return verb.effect() == VerbFacts.Effect.REPLACES
                || verb instanceof ProcessVerb.Restart
                || verb instanceof ProcessVerb.MoveNode;
    }

    /** Whether the nodes of the verb's only side serve nobody while it lasts. */
    public static boolean takesItsNodes(Verb verb) {
        return switch (verb.effect()) {
            case ENDS, DRAINS, DRAINS_AND_ENDS, PAUSES -> true;
            case RESUMES, BOOTS, REPLACES -> false;
            case NONE ->
                isForGood(verb)
                        || verb instanceof NetworkFault.Isolate
                        || verb instanceof MachineFault.DiskStall
                        || verb instanceof MachineFault.DiskFull
                        || verb instanceof MachineFault.SyncError;
        };
    }
}
