package io.biplane.testbed.observe;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceListener;
import io.biplane.testbed.result.Inspection;

/**
 * Lets the reader of an {@link Inspection} read the trace of one run, in its stretch. Outside it
 * nobody listens.
 */
public final class TraceReading {
    private final Inspection inspection;
    private final Simulation simulation;
    private final TraceListener listener;
    private boolean open;

    public TraceReading(Inspection inspection, Simulation simulation, long zeroNanos) {
        this.inspection = inspection;
        this.simulation = simulation;
        this.listener = event -> {
            long at = event.atNanos() - zeroNanos;
            if (at >= inspection.fromNanos() && at <= inspection.untilNanos()) {
                inspection.reader().event(at, simulation.eventCount(), event);
            }
        };
        openAt(0);
    }

    /** Where the run ends. */
    public long end(long horizonNanos) {
        return Math.min(horizonNanos, inspection.untilNanos());
    }

    /**
     * Where the run has to stop for the stretch to begin; the latest stop when that is not between.
     */
    public long nextStop(long atNanos, long latestNanos) {
        openAt(atNanos);
        return open ? latestNanos : Math.min(opensAtNanos(), latestNanos);
    }

    /** A run that stops at an instant has carried out the events of that instant. */
    private long opensAtNanos() {
        return inspection.fromNanos() < inspection.untilNanos()
                ? inspection.fromNanos() - 1
                : Long.MAX_VALUE;
    }

    /** The run goes on without stops, as it does behind its horizon: the stretch may lie there. */
    public void follow() {
        openAt(Long.MAX_VALUE);
    }

    /** Nothing more is read: what follows is no part of the stretch. */
    public void close() {
        simulation.trace().removeListener(listener);
    }

    private void openAt(long atNanos) {
        if (!open
                && inspection.fromNanos() < inspection.untilNanos()
                && atNanos >= opensAtNanos()) {
            open = true;
            simulation.trace().onEvent(listener);
        }
    }
}
