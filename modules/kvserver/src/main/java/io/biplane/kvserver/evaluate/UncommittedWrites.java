package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** The write locks of other transactions, as one batch's reads see them. */
@NullMarked
@FunctionalInterface
public interface UncommittedWrites {
    UncommittedWrites NONE = (_, _) -> Optional.empty();

    /** The first key in the span with such a write at or below a time. */
    Optional<Key> first(Span span, Timestamp upTo);
}
