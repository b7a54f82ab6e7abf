package io.biplane.runner.cone;

import io.biplane.kernel.trace.Causes;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kernel.trace.TraceListener;

/**
 * Numbers what makes machines do something: a message between two of them, a timer, a step from
 * outside; and tells for each what led to it. A run that is made again has the same numbers.
 */
final class CauseNumbers implements TraceListener {
    private final Causes causes;
    private final Reader reader;
    private final Mailboxes mailboxes = new Mailboxes();
    private final Unacknowledged lost = new Unacknowledged();
    private int count;

    /** Is told what has got a number, and what was done because of it. */
    interface Reader {
        /**
         * Something that makes machines do something.
         *
         * @param number from 1
         * @param cause number of what led to it; 0 when nobody knows
         */
        void began(int number, int cause, TraceEvent event);

        /** State has changed, or something was done to a machine. */
        void changed(int cause, TraceEvent event);

        /** An actor has taken a message. */
        default void taken(int cause, TraceEvent.Delivery delivery) {}
    }

    CauseNumbers(Causes causes, Reader reader) {
        this.causes = causes;
        this.reader = reader;
    }

    @Override
    public void onQueued(Trace.Mailboxed actor, Object message) {
        mailboxes.queued(actor, message, now());
    }

    private int now() {
        return (int) causes.now();
    }

    @Override
    public void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.Delivery delivery) {
            mailboxes.taken(delivery).ifPresent(causes::now);
            reader.taken(now(), delivery);
        } else if (event instanceof TraceEvent.PacketVerdict packet) {
            onPacket(packet);
        } else if (event instanceof TraceEvent.StateChanged || event instanceof TraceEvent.Fault) {
            reader.changed(now(), event);
        } else if (!(event instanceof TraceEvent.OutsideOutput)) {
            reader.began(++count, now(), event);
            causes.now(count);
        }
    }

    /** What is lost leads to the same message being sent again, and to nothing else. */
    private void onPacket(TraceEvent.PacketVerdict packet) {
        int number = ++count;
        if (packet.arrives()) {
            reader.began(number, lost.sentAgain(packet).orElse(now()), packet);
            causes.now(number);
        } else {
            reader.began(number, now(), packet);
            lost.add(packet, number);
        }
    }
}
