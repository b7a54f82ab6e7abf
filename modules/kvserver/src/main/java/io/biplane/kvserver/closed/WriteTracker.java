package io.biplane.kvserver.closed;

import io.biplane.base.key.Timestamp;

import java.util.TreeMap;

/**
 * The writes that a leaseholder has evaluated and not applied yet. Source: CockroachDB
 * {@code closedts/tracker}.
 */
public final class WriteTracker {
    /** The time of each write, by latch ticket. */
    private final TreeMap<Long, Timestamp> inFlight = new TreeMap<>();

    public void track(long ticket, Timestamp at) {
        inFlight.put(ticket, at);
    }

    /** The write was applied, or never will be. */
    public void untrack(long ticket) {
        inFlight.remove(ticket);
    }

    /** The highest time up to {@code target} that lies below all writes in flight. */
    public Timestamp closable(Timestamp target) {
        Timestamp closable = target;
        for (Timestamp write : inFlight.values()) {
            if (!write.isAfter(closable)) {
                closable = Timestamp.of(write.wallNanos() - 1);
            }
        }
        return closable;
    }
}
