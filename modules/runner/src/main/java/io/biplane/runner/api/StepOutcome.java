package io.biplane.runner.api;

import io.biplane.scenario.source.SourcePosition;

import java.util.OptionalLong;

/**
 * What became of a step of the timeline. A step that happened as written has one; another has one
 * for each thing that did not.
 *
 * @param step id
 * @param group id of the written step; several firings of one have it in common
 * @param ending whether it happened, and what kept it from that
 * @param isDrawn whether chance had a part in when or to whom it happens ({@code every},
 *     {@code any_node}); such a step may find nothing to do, which is no mistake of the file
 * @param isExcused whether who leads the run has meant it to end so
 * @param detail why, in words; empty when it happened as written
 * @param atNanos since the run's zero; empty when it never fired
 * @param position of the step
 */
public record StepOutcome(
        String step,
        String group,
        Ending ending,
        boolean isDrawn,
        boolean isExcused,
        String detail,
        OptionalLong atNanos,
        SourcePosition position) {
    /** What a step can come to. */
    public enum Ending {
        /** As written. */
        HAPPENED,
        /** What it waits for did not come, or too late. */
        NEVER_FIRED,
        /** The cluster could not have borne it, or it was quiet, for as long as it would wait. */
        HELD_BACK,
        /** Nobody had the role it names, or nobody was left for one of its sides. */
        NOBODY,
        /** It changed nothing. */
        NO_EFFECT,
        /** It changed nothing for some of its nodes, or left out a part of what it is for. */
        IN_PART,
        /** A fault of the same verb, or another of the same disk, was in force where it began. */
        OVERLAPPED,
        /** Its statement got no answer that says whether it was carried out. */
        UNKNOWN,
        /** The run ended before it was over. */
        CUT_OFF;

        /** For people: {@code never fired}. */
        public String words() {
            return name().toLowerCase(java.util.Locale.ROOT).replace('_', ' ');
        }
    }

    /** Whether the step happened as written. */
    public boolean isAsWritten() {
        return ending == Ending.HAPPENED;
    }

    /** Whether it left the cluster as it was. */
    public boolean isWithoutEffect() {
        return ending == Ending.NEVER_FIRED
                || ending == Ending.NOBODY
                || ending == Ending.NO_EFFECT;
    }

    /** Whether a strict run fails over it. */
    public boolean isMistake() {
        return !isAsWritten() && !isDrawn && !isExcused;
    }
}
