package io.biplane.junit;

import org.jspecify.annotations.NullMarked;

/** Where the faults of a {@link BiplaneTest} come from. */
@NullMarked
public enum Faults {
    /** The test and its scenario inject them. */
    OWN,

    /**
     * Each transaction that the application commits is struck by each kind of fault, in a run of
     * its own. The tables are compared with runs without faults, so the test needs no assertion.
     */
    EVERY_COMMIT
}
