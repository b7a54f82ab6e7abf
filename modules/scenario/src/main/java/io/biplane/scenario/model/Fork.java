package io.biplane.scenario.model;

import java.util.List;

/**
 * Where a run leaves that of another seed, as the keys {@code from} and {@code splice} say.
 *
 * @param atNanos since the run's zero; what is due then is the run's own
 * @param seed draws what comes before, back to an earlier fork
 * @param crossedBy ids of the steps whose {@code between} reaches from before it to behind it; a
 *     seed may draw none of their firings there
 */
public record Fork(long atNanos, long seed, List<String> crossedBy) {
    public Fork {
        crossedBy = List.copyOf(crossedBy);
    }

    /** One that no step is known to cross. */
    public Fork(long atNanos, long seed) {
        this(atNanos, seed, List.of());
    }
}
