package io.biplane.explain.path;

import java.util.Optional;

/** Knows when the processes of each machine ended, in nanoseconds since the run's zero. */
@FunctionalInterface
public interface ProcessEnds {
    /** None has. */
    ProcessEnds NONE = (host, fromNanos, untilNanos) -> Optional.empty();

    /** The first end of a machine's process from one instant on and before another. */
    Optional<Long> first(String host, long fromNanos, long untilNanos);
}
