package io.biplane.runner.api;

import io.biplane.base.invariant.InvariantViolation;

/**
 * A workload of the user's has thrown, or has given nothing. It is a violation so that it stops the
 * run, whoever catches it; but it is told as an exception, and as none of the simulator's.
 */
public final class WorkloadFailed extends InvariantViolation {
    private static final long serialVersionUID = 1L;

    private final String kind;

    /**
     * What a workload did.
     *
     * @param kind the same with every seed: {@code NullPointerException in TicketSales}
     * @param thrown null when it has given nothing
     */
    public WorkloadFailed(String kind, String message, Throwable thrown) {
        super(message, thrown);
        this.kind = kind;
    }

    /** The same with every seed. */
    public String kind() {
        return kind;
    }
}
