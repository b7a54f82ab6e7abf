package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** The lock table as one batch's reads and writes see it. */
@NullMarked
public interface UncommittedWrites {
    UncommittedWrites NONE = new UncommittedWrites() {};

    /** The first key in the span that a read at a time has to wait for. */
    default Optional<Key> first(Span span, Timestamp upTo) {
        return Optional.empty();
    }

    /** The first of those keys that has been written, and not only locked. */
    default Optional<Key> firstWritten(Span span, Timestamp upTo) {
        return Optional.empty();
    }

    /** The time of the batch's own pinned lock on a key. */
    default Optional<Timestamp> pinnedAt(Key key) {
        return Optional.empty();
    }
}
