package io.biplane.junit.sim;

import io.biplane.jdbc.thread.Turns;
import io.biplane.junit.BiplaneTest;
import io.biplane.junit.instance.TestMistake;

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
     * Fails the seed if an exception escapes on a thread that a library has started, before or
     * after this call. Otherwise it is only listed. For tests of an application's JDBC code.
     */
    public static void noUncaughtExceptions() {
        Turns turns = Turns.current();
        if (turns == null) {
            throw RunningTest.mistake(
                    new TestMistake(
                            "Expect.noUncaughtExceptions() needs application"
                                    + " threads: give the test a DataSource, Database or ExecutorService parameter"));
        }
        turns.libraries().failOnExceptions();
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
