package io.biplane.storage.engine;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The result of {@link Engine#delta}.
 *
 * @param versions keys ascending; a tombstone for each row that is gone
 * @param digest of all rows at the time of the read
 */
@NullMarked
public record Delta(List<Version> versions, long digest) {
    public Delta {
        versions = List.copyOf(versions);
    }
}
