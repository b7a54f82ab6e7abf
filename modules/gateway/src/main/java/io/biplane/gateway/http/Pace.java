package io.biplane.gateway.http;

import org.jspecify.annotations.NullMarked;

/**
 * How virtual time goes.
 *
 * @param speed {@code x1}, {@code x0.1} or {@code max}
 * @param step what the last single step did; empty unless time has stood still since
 */
@NullMarked
public record Pace(boolean isPaused, String speed, String step) {}
