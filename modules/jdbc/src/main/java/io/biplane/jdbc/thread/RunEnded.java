package io.biplane.jdbc.thread;

/**
 * Unwinds an application thread whose run has ended. It is an error so that retry loops do not
 * catch it.
 */
public final class RunEnded extends Error {
    private static final long serialVersionUID = 1;

    RunEnded() {
        super("the simulated run has ended", null, false, false);
    }
}
