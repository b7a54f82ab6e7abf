package io.biplane.runner.cone;

import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/** What led to each message that waits for its actor. */
final class Mailboxes {
    /** By machine, then by the actor's path. */
    private final Map<String, Map<String, ArrayDeque<Waiting>>> all = new LinkedHashMap<>();

    private record Waiting(Object message, int cause) {}

    void queued(Trace.Mailboxed actor, Object message, int cause) {
        all.computeIfAbsent(actor.hostName(), host -> new LinkedHashMap<>())
                .computeIfAbsent(actor.actorPath(), path -> new ArrayDeque<>())
                .addLast(new Waiting(message, cause));
    }

    /**
     * What led to a message that its actor has taken. Those before it were an earlier process's,
     * which ended with them.
     */
    OptionalLong taken(TraceEvent.Delivery delivery) {
        Map<String, ArrayDeque<Waiting>> onHost = all.get(delivery.host());
        ArrayDeque<Waiting> mailbox = onHost == null ? null : onHost.get(delivery.actor());
        if (mailbox == null) {
            return OptionalLong.empty();
        }
        int before = 0;
        for (Iterator<Waiting> next = mailbox.iterator(); next.hasNext(); before++) {
            Waiting waiting = next.next();
            if (waiting.message() == delivery.message()) {
                for (int i = 0; i <= before; i++) {
                    mailbox.removeFirst();
                }
                return OptionalLong.of(waiting.cause());
            }
        }
        return OptionalLong.empty();
    }
}
