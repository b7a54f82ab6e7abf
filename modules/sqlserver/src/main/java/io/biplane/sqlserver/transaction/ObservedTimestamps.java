package io.biplane.sqlserver.transaction;

import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.ObservedTimestamp;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/**
 * The first reading of each node's clock that a snapshot has seen. Reads carry them only once one
 * has met an uncertain value.
 */
@NullMarked
final class ObservedTimestamps {
    private final List<ObservedTimestamp> readings = new ArrayList<>();
    private boolean areNeeded;

    /** Keeps a reading unless the node has an earlier one. */
    void add(ObservedTimestamp reading) {
        if (readings.stream().noneMatch(known -> known.node().equals(reading.node()))) {
            readings.add(reading);
        }
    }

    /** What the next read carries. */
    List<ObservedTimestamp> toSend() {
        return areNeeded ? List.copyOf(readings) : List.of();
    }

    /**
     * Takes the reply to a read that carried {@code sent}.
     *
     * @return whether a reading that it lacked may make the value certain, so that it is sent again
     */
    boolean onUncertain(BatchReply.Uncertain reply, List<ObservedTimestamp> sent) {
        areNeeded = true;
        reply.observed().ifPresent(this::add);
        return reply.observed().stream()
                .flatMap(now -> readings.stream().filter(first -> first.node().equals(now.node())))
                .anyMatch(first -> !sent.contains(first) && reply.at().isAfter(first.at()));
    }

    void clear() {
        readings.clear();
        areNeeded = false;
    }
}
