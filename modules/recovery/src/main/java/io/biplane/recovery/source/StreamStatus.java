package io.biplane.recovery.source;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;

/**
 * The reply to a heartbeat.
 *
 * @param isActive false once the producer job has ended, which is final
 * @param reason why it has ended; empty while it is active
 */
public record StreamStatus(boolean isActive, String reason) {
    public static final StreamStatus ACTIVE = new StreamStatus(true, "");

    public void write(ByteWriter out) {
        out.bool(isActive).text(reason);
    }

    static StreamStatus read(ByteReader in) {
        return new StreamStatus(in.bool(), in.text());
    }
}
