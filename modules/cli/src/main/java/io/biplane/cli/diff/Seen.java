package io.biplane.cli.diff;

import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;

import java.util.Optional;

/**
 * An event as a run's reader saw it.
 *
 * @param number events before it
 * @param step tasks and events that the simulation had carried out by then; several events may
 *     happen in one. {@code biplane replay --step} shows it
 */
record Seen(long number, long step, TraceEvent event) {
    /** Whether it makes a host do something, rather than being done by one. */
    boolean isImpulse() {
        return event instanceof TraceEvent.Delivery
                || event instanceof TraceEvent.TimerFired
                || event instanceof TraceEvent.Controlled
                || event instanceof TraceEvent.OutsideInput;
    }

    /** Whether only what it leads to tells it from others: a timer, or a step of the scenario. */
    boolean isBlank() {
        return event instanceof TraceEvent.TimerFired || event instanceof TraceEvent.Controlled;
    }

    /** Whether it can put a message into a mailbox of a host; to others a host sends packets. */
    boolean mayReach(String host) {
        return event instanceof TraceEvent.Controlled
                || event instanceof TraceEvent.OutsideInput
                || event.host().equals(host);
    }

    /**
     * A message that was put into a mailbox.
     *
     * @param behind how many events had been read by then
     * @param impulse what was being carried out; empty when that was the arrival of a packet, or
     *     something else that is no event
     */
    record Queued(
            long behind,
            long atNanos,
            Optional<Seen> impulse,
            Trace.Mailboxed actor,
            Object message) {
        /** Some messages are sent again and again, so it has to have been before. */
        boolean leadsTo(Seen taken, TraceEvent.Delivery delivery) {
            return behind <= taken.number()
                    && message == delivery.message()
                    && actor.actorPath().equals(delivery.actor())
                    && actor.hostName().equals(delivery.host());
        }
    }
}
