package io.biplane.sqlserver.change;

import io.biplane.kernel.trace.Measurement;

/**
 * A finalization of the system is about to look at which virtual clusters are served. One that is
 * started later is as one that is started behind it.
 */
public record FinalizationBegun() implements Measurement {}
