package io.biplane.kv.api;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * One version of a key, as it is exported and ingested.
 *
 * @param value empty for a delete; not to be changed
 */
@NullMarked
public record KeyVersion(Key key, Timestamp at, Optional<byte[]> value) {
    private static final int TIMESTAMP_BYTES = 12;

    /** The size of its key, timestamp and value. */
    public int bytes() {
        return key.length()
                + TIMESTAMP_BYTES
                + (value.isPresent() ? DeclaredLength.of(value.get()) : 0);
    }
}
