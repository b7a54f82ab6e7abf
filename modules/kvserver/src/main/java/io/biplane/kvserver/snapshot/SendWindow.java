package io.biplane.kvserver.snapshot;

import io.biplane.settings.kv.Nanos;

import java.util.ArrayDeque;

/**
 * How much of a snapshot may be unacknowledged: what the link has carried in the last second. So it
 * doubles with each round trip, as in TCP's slow start, and on a narrow link heartbeats wait behind
 * a second's parts, not behind the whole window (docs/decisions/0362).
 */
final class SendWindow {
    /** Before anything is known of the link: one part of the usual size. */
    private static final long BYTES_MIN = 256 << 10;

    private final ArrayDeque<Acknowledged> recent = new ArrayDeque<>();
    private long recentBytes;

    private record Acknowledged(long bytes, long atNanos) {}

    void acknowledged(long bytes, long nowNanos) {
        recent.add(new Acknowledged(bytes, nowNanos));
        recentBytes += bytes;
        while (nowNanos - recent.peek().atNanos() > Nanos.SECONDS) {
            recentBytes -= recent.poll().bytes();
        }
    }

    long bytes() {
        return Math.max(BYTES_MIN, recentBytes);
    }
}
