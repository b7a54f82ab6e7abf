package io.biplane.sqlserver.zone;

import io.biplane.settings.zone.SpanConfig;

/**
 * What a process is started with, as far as zones depend on it.
 *
 * @param config the fields of {@code RANGE default} that no statement has set
 * @param rangeMaxBytesMin the least {@code range_max_bytes} that a statement may set
 * @param isVirtualized whether applications have virtual clusters of their own. The system virtual
 *     cluster then has only the zones of its own ranges
 */
public record ZoneDefaults(SpanConfig config, long rangeMaxBytesMin, boolean isVirtualized) {}
