package io.biplane.scenario.model;

import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * A replication stream.
 *
 * @param name key under {@code streams}; first word of its metrics ({@code dr.lag})
 * @param from the source, such as {@code east.main}
 * @param to the virtual cluster that the stream creates on the standby, such as {@code west.main}
 * @param atNanos when it is created, since scenario zero
 * @param retentionNanos empty for the statement's default
 * @param expirationWindowNanos empty for the statement's default
 * @param hasReader whether the standby gets a reader cluster
 * @param startsComplete whether its initial scan has ended before scenario zero
 * @param position of the name
 */
@NullMarked
public record StreamSpec(
        String name,
        String from,
        String to,
        long atNanos,
        Optional<Long> retentionNanos,
        Optional<Long> expirationWindowNanos,
        boolean hasReader,
        boolean startsComplete,
        SourcePosition position) {

    /** Whether one of its ends lies in that cluster. */
    public boolean touches(String cluster) {
        return from.startsWith(cluster + ".") || to.startsWith(cluster + ".");
    }
}
