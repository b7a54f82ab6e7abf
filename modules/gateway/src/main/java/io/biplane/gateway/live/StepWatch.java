package io.biplane.gateway.live;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kernel.trace.TraceListener;
import io.biplane.testbed.observe.MessageText;

import org.jspecify.annotations.NullMarked;

/** Describes the last event while a session is stepped. It costs nothing at other times. */
@NullMarked
final class StepWatch {
    private final Simulation simulation;
    private final TraceListener listener = this::onEvent;
    private boolean isListening;
    private String text = "";

    StepWatch(Simulation simulation) {
        this.simulation = simulation;
    }

    void start() {
        if (!isListening) {
            isListening = true;
            simulation.trace().onEvent(listener);
        }
    }

    void stop() {
        isListening = false;
        text = "";
        simulation.trace().removeListener(listener);
    }

    /** Empty before the first step. */
    String text() {
        return text;
    }

    private void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.Delivery delivery) {
            String actor = delivery.actor().replaceFirst(".*/user/", "");
            describe(event.host() + ": " + actor + " handled "
                    + MessageText.kind(delivery.message()));
        } else if (event instanceof TraceEvent.TimerFired) {
            describe(event.host() + ": a timer fired");
        } else if (event instanceof TraceEvent.Controlled) {
            describe("a control event of the simulator ran");
        }
    }

    private void describe(String what) {
        text = what;
    }
}
