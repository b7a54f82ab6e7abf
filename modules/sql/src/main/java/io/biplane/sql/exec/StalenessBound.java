package io.biplane.sql.exec;

import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

/**
 * The times between which a bounded-staleness read may be served, both included.
 *
 * @param isNearestOnly whether it fails if the nearest replica has not closed {@code oldest}
 */
@NullMarked
public record StalenessBound(Timestamp oldest, Timestamp newest, boolean isNearestOnly) {
    /** The same, but not before a time, as far as {@link #newest} allows. */
    public StalenessBound notBefore(Timestamp at) {
        return new StalenessBound(oldest.max(at).min(newest), newest, isNearestOnly);
    }
}
