package io.biplane.scenario.timeline;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;

/** The phases of a replication stream that a step can wait for. */
@NullMarked
public enum StreamPhase {
    /** The standby copies the rows that existed when the stream was created. */
    INITIAL_SCAN,
    /** The standby has a replicated time. */
    REPLICATING,
    /** A failover was requested. */
    FAILOVER_PENDING,
    /** The standby removes the versions above the failover time. */
    FAILING_OVER;

    /** The word in the language. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
