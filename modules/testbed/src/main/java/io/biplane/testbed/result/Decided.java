package io.biplane.testbed.result;

import io.biplane.base.random.Decision;
import io.biplane.base.random.DrawOverride;

import java.util.Optional;

/**
 * A decision at its place in a run.
 *
 * @param atNanos since the run's zero; negative in the set-up
 * @param number how many events were executed before it
 * @param host whose task was running; empty between tasks
 * @param drawn what the seed gave
 * @param override that has given the decision its value, if one has
 */
public record Decided(
        long atNanos,
        long number,
        String host,
        Decision decision,
        long drawn,
        Optional<DrawOverride> override) {
    /** Takes decisions, on the simulation's thread. */
    public interface Reader {
        /** Asked of each one as it is drawn. */
        boolean wants(Decision decision);

        /** Takes one that is wanted: at once, or at the run's zero if it is of the set-up. */
        void decided(Decided decided);
    }
}
