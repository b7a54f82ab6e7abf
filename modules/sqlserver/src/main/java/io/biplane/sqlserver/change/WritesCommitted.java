package io.biplane.sqlserver.change;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.trace.Measurement;

import org.jspecify.annotations.NullMarked;

import java.util.SortedMap;

/**
 * A session's transaction has committed its writes.
 *
 * @param client the name that the session's client gave
 * @param at the time of the versions that it wrote
 * @param keys that it wrote, each with whether it was deleted
 */
@NullMarked
public record WritesCommitted(String client, Timestamp at, SortedMap<Key, Boolean> keys)
        implements Measurement {}
