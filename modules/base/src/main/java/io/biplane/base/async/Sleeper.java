package io.biplane.base.async;

import java.time.Duration;

/** An actor's timers in virtual time. */
@FunctionalInterface
public interface Sleeper {
    /** Completes after {@code delay}, or fails if the sleeper is interrupted first. */
    Promise<Unit> sleep(Duration delay);
}
