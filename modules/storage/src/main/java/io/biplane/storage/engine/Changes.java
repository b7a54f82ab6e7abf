package io.biplane.storage.engine;

import io.biplane.base.key.Key;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * One page of {@link Engine#changes}.
 *
 * @param versions keys ascending, and the newest version of a key first
 * @param resume the first key that was not examined; empty at the end of the span
 * @param keysRead how many keys were examined
 */
@NullMarked
public record Changes(List<Version> versions, Optional<Key> resume, int keysRead) {
    public Changes {
        versions = List.copyOf(versions);
    }
}
