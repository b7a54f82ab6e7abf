package io.biplane.sqlserver.change;

import io.biplane.base.key.Timestamp;
import io.biplane.kernel.trace.Measurement;

import org.jspecify.annotations.NullMarked;

/**
 * A session's transaction has committed its writes.
 *
 * @param client the name that the session's client gave
 * @param at the time of the versions that it wrote
 */
@NullMarked
public record WritesCommitted(String client, Timestamp at) implements Measurement {}
