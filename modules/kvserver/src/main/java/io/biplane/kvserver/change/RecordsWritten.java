package io.biplane.kvserver.change;

import io.biplane.kernel.trace.Measurement;

/**
 * A replica writes records of its range.
 *
 * @param format their {@link io.biplane.base.codec.RecordFormat}
 */
public record RecordsWritten(int format) implements Measurement {}
