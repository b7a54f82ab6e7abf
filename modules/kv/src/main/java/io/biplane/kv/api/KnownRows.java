package io.biplane.kv.api;

import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

/**
 * Names the rows of a span that a client has from an earlier scan.
 *
 * @param at the time of that scan
 * @param digest of their keys and timestamps, by which a range sees whether its history of that
 *     time is still the same
 */
@NullMarked
public record KnownRows(Timestamp at, long digest) {
    public static final KnownRows NONE = new KnownRows(Timestamp.ZERO, 0);
}
