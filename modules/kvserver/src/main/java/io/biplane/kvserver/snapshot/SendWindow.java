package io.biplane.kvserver.snapshot;

import io.biplane.settings.kv.Nanos;

import java.util.ArrayDeque;

/**
 * How much of a snapshot may be unacknowledged: what the link has carried in the last second and
 * round trip. So it doubles with each round trip, as in TCP's slow start, and on a narrow link
 * heartbeats wait behind a second's parts, not behind the whole window.
 */
final class SendWindow {
    /** Before anything is known of the link: one part of the usual size. */
    private static final long BYTES_MIN = 256 << 10;

    private final ArrayDeque<Acknowledged> recent = new ArrayDeque<>();
    private long recentBytes;

    /** Until the receiver first answered; negative before. */
    private long roundTripNanos = -1;

    private record Acknowledged(long bytes, long atNanos) {}

    /** The receiver has answered, so long after the transfer began or it was last heard. */
    void heard(long afterNanos) {
        if (roundTripNanos < 0) {
            roundTripNanos = afterNanos;
        }
    }

    void acknowledged(long bytes, long nowNanos) {
        recent.add(new Acknowledged(bytes, nowNanos));
        recentBytes += bytes;
        while (nowNanos - recent.peek().atNanos() > Nanos.SECONDS + roundTripNanos) {
            recentBytes -= recent.poll().bytes();
        }
    }

    long bytes() {
        return Math.max(BYTES_MIN, recentBytes);
    }
}
