package io.biplane.recovery.source;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;

import java.time.Duration;

/**
 * The reply to a {@link SourceRequest.Pull}.
 *
 * @param heldNanos how long the source held the request; the rest of the round trip is the link's
 */
public record PullReply(long heldNanos, PartitionBatch batch) {
    /** The source replies after this time at the latest, if need be with an empty batch. */
    public static final Duration HOLD_MAX = Duration.ofSeconds(10);

    public void write(ByteWriter out) {
        batch.write(out.varint(heldNanos));
    }

    static PullReply read(ByteReader in) {
        return new PullReply(in.varint(), PartitionBatch.read(in));
    }
}
