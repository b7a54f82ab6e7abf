package io.biplane.junit.sim;

import io.biplane.junit.BiplaneTest;

/**
 * Assertions that are about all seeds of a {@link BiplaneTest} together. One that is broken fails
 * the test even where its error is caught, as in an actor that is restarted or stops.
 */
public final class Expect {
    private Expect() {}

    /**
     * Holds whenever it is asked.
     *
     * @throws AssertionError when not
     */
    public static void always(boolean condition, String claim) {
        if (!condition) {
            throw RunningTest.broken("always " + claim + ": not so");
        }
    }

    /**
     * Holds in at least one seed, with any of the values that are compared; otherwise the test
     * fails, since it did not try what it is there for. So it does when no seed gets here, if the
     * claim is a constant text.
     */
    public static void sometimes(boolean condition, String claim) {
        Claims.sometimes(condition, claim);
    }

    /**
     * Must not be reached.
     *
     * @throws AssertionError always
     */
    public static void never(String claim) {
        throw RunningTest.broken("never " + claim + ": it happened");
    }
}
