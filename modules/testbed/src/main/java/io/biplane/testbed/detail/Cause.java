package io.biplane.testbed.detail;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One link of a chain of causes.
 *
 * @param kind what sort of thing it is
 * @param atNanos when it began
 * @param text a clause for people: {@code n3's liveness record ran out}
 */
public record Cause(Kind kind, long atNanos, String text) {
    /** A chain as one text for people, without an end; empty for an empty chain. */
    public static String words(List<Cause> chain) {
        return chain.stream().map(Cause::text).collect(Collectors.joining("; "));
    }

    /** Sorts of causes. */
    public enum Kind {
        /** A process was killed, crashed or lost its power. */
        PROCESS_DOWN,
        /** A virtual cluster's service was stopped. */
        SERVICE,
        /** A machine stood still. */
        PAUSE,
        /** Messages between machines were lost. */
        NETWORK,
        /** A clock was wrong. */
        CLOCK,
        /** Syncs of a disk stood still or were slow. */
        DISK,
        /** Processors were busy or slow. */
        PROCESSOR,
        /** Nobody may serve a range. */
        LEASE,
        /** Nobody leads a range's Raft group. */
        LEADERSHIP,
        /** A range has too few replicas that reach each other. */
        QUORUM,
        /** Earlier operations hold the keys. */
        LATCH,
        /** Another transaction holds a lock or an intent on the row. */
        LOCK,
        /** Another node works on a part of a query. */
        FLOW,
        /** A SQL server may still use what a schema change has replaced. */
        DESCRIPTOR_LEASE,
        /** A wait without a kind of its own; the text names its stage and its target. */
        STAGE,
        /** Clients have no session. */
        SESSION,
        /** Many operations wait, each for the one before it. */
        BACKLOG,
        /** Operations were answered at once, with an error. */
        REFUSAL,
        /** A step of the timeline. */
        STEP
    }
}
