package io.biplane.clustered.coordinator;

import io.biplane.runner.swarm.SwarmRun;

/** Takes results of other machines. Called by an actor's thread, which must not wait long. */
public interface Results {
    /** The first result of a run, not confirmed. */
    void ended(int job, SwarmRun run);

    /** Whether one may not have been kept; from then on workers keep theirs. */
    default boolean hasLostAny() {
        return false;
    }

    /** A worker takes part; told once for each time it comes. */
    void joined(String worker, int slots);

    /** A worker of another build is sent away; told each time it asks. */
    default void refused(String worker, String build) {}

    /** A worker is gone; the runs it had are open again. */
    void left(String worker);

    /** The coordinator no longer listens, whether it was closed or failed. */
    void stopped();
}
