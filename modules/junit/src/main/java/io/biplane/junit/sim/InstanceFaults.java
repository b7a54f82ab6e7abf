package io.biplane.junit.sim;

import org.jspecify.annotations.NullMarked;

/**
 * Faults of an application's {@link Apps instances}. Each call returns at once. A fault lasts until
 * it is healed or its duration, such as {@code 40s}, has passed. An instance that it has taken down
 * then starts again, and the fault {@link Fault#isOver is over} when the factory has returned.
 */
@NullMarked
public interface InstanceFaults {
    /** Kills the process. None of its code runs any more, and its connections are reset. */
    Fault kill(App<?> app);

    /** The same for a duration. */
    Fault kill(App<?> app, String duration);

    /**
     * Like {@link #kill(App)}, but its sessions and their locks stay until the server's keep-alive
     * probes fail.
     */
    Fault powerOff(App<?> app);

    /** The same for a duration. */
    Fault powerOff(App<?> app, String duration);

    /**
     * Stops all its threads, as a long garbage collection does. Its clocks run on, and its
     * connections stay open.
     */
    Fault pause(App<?> app);

    /** The same for a duration. */
    Fault pause(App<?> app, String duration);

    /** Cuts its links. Its threads run on, and its statements hang. */
    Fault isolate(App<?> app);

    /** The same for a duration. */
    Fault isolate(App<?> app, String duration);

    /** Delays each packet from and to it, for example by {@code 200ms}. */
    Fault slowNetwork(App<?> app, String delay);

    /** The same for a duration. */
    Fault slowNetwork(App<?> app, String delay, String duration);

    /** Moves its wall clock, for example by {@code 30s} or {@code -30s}. Healing moves it back. */
    Fault jumpClock(App<?> app, String by);

    /** The same for a duration. */
    Fault jumpClock(App<?> app, String by, String duration);

    /**
     * Lets its wall clock run fast, or slow if negative, by parts per million. Healing sets it
     * right.
     */
    Fault skewClock(App<?> app, double ppm);

    /** The same for a duration. */
    Fault skewClock(App<?> app, double ppm, String duration);

    /** Kills the instance if it runs, and runs its factory again. */
    Fault restart(App<?> app);
}
