package io.biplane.scenario.model;

/**
 * Where a run leaves that of another seed, as the key {@code from} says.
 *
 * @param atNanos since the run's zero; what is due then is the run's own
 * @param seed draws everything before
 */
public record Fork(long atNanos, long seed) {}
