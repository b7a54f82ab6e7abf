package io.biplane.search.diff;

import io.biplane.kernel.trace.Causes;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;

/**
 * An event as a run's reader saw it.
 *
 * @param number events before it
 * @param step tasks and events that the simulation had carried out by then; several events may
 *     happen in one. {@code biplane replay --step} shows it
 * @param cause the {@link #id} of what was carried out when it happened; {@link Causes#NONE} if
 *     that is no event
 */
public record Seen(long number, long step, long cause, TraceEvent event) {
    /** What it is known by as a cause. */
    long id() {
        return number + 1;
    }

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

    /**
     * A message that was put into a mailbox.
     *
     * @param behind how many events had been read by then
     * @param cause the id of the event that put it there, be it a packet that has arrived
     */
    record Queued(long behind, long cause, Trace.Mailboxed actor, Object message) {
        /** Some messages are sent again and again, so it has to have been before. */
        boolean leadsTo(Seen taken, TraceEvent.Delivery delivery) {
            return behind <= taken.number()
                    && message == delivery.message()
                    && actor.actorPath().equals(delivery.actor())
                    && actor.hostName().equals(delivery.host());
        }
    }
}
