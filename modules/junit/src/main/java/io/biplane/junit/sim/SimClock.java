package io.biplane.junit.sim;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Virtual time. It passes only while one of these methods runs. */
public interface SimClock {
    /**
     * Since the clusters were ready and the load began. A test without a scenario file begins at
     * {@code 1s}, when the clients are connected.
     */
    Duration now();

    /** Lets time pass: {@code 10s}. */
    void run(String duration);

    /** Lets time pass until something is true; how long at most is said next. */
    Await await(BooleanSupplier condition);

    /** What is waited for. */
    interface Await {
        /**
         * Looks every 10 virtual milliseconds. A time of a {@link Load} that is of a wait which
         * goes on may still come to anything: the condition is then asked a second time, and has to
         * be true with {@link Load#ENDLESS} too.
         *
         * @param duration {@code 5s}
         * @throws AssertionError when it is not true by then; the time of statements that the
         *     condition sends counts
         */
        void within(String duration);
    }
}
