package io.biplane.testbed.path;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** When the processes of each machine ended, in nanoseconds since the run's zero. */
final class ProcessEnds {
    private final Map<String, TreeSet<Long>> byHost = new TreeMap<>();

    void add(String host, long atNanos) {
        byHost.computeIfAbsent(host, first -> new TreeSet<>()).add(atNanos);
    }

    /** The first end of a machine's process from one instant on and before another. */
    Optional<Long> first(String host, long fromNanos, long untilNanos) {
        return Optional.ofNullable(byHost.get(host))
                .map(ends -> ends.ceiling(fromNanos))
                .filter(at -> at < untilNanos);
    }
}
