package io.biplane.kernel.sim;

import io.biplane.base.buggify.BuggifyPoint;

/**
 * Code has taken its rare way. No part of the trace, and so of no digest.
 *
 * @param atNanos in the simulation's time
 * @param host whose process has passed the point
 */
public record BuggifyFiring(long atNanos, String host, BuggifyPoint point) {}
