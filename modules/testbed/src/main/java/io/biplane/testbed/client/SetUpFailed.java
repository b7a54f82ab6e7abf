package io.biplane.testbed.client;

/**
 * The cluster never got as far as its loads' zero: in its surroundings it does not come up, does
 * not answer, or refuses what a workload begins with. That is the doing of who asked for them and
 * no fault of the simulator.
 */
public final class SetUpFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Says what did not happen, and why as far as known. */
    public SetUpFailed(String what) {
        super(what);
    }
}
