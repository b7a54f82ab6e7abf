package io.biplane.scenario.model;

import io.biplane.base.random.Latency;

import org.jspecify.annotations.NullMarked;

/**
 * The store behind {@code s3://}.
 *
 * @param latency round trip of a request without data
 * @param bytesPerSecond of all transfers together
 */
@NullMarked
public record ObjectStoreSpec(Latency.Uniform latency, long bytesPerSecond) {}
