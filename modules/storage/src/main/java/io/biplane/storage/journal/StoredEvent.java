package io.biplane.storage.journal;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.storage.codec.SerializedPayload;

/**
 * One event as the journal keeps it. Timestamps of the wall clock are left out on purpose.
 *
 * @param sequenceNumber position in its log, from 1
 * @param writer identity of the writing actor's incarnation
 * @param manifest the event adapter's manifest; may be empty
 * @param payload the event, serialized
 */
public record StoredEvent(
        long sequenceNumber, String writer, String manifest, SerializedPayload payload) {
    /** Number, lengths and writer identity in the encoded form, about. */
    private static final int OVERHEAD_BYTES = 64;

    /** What the event takes on disk. */
    int bytes() {
        return (int)
                Math.min(heldBytes() + DeclaredLength.omitted(payload.bytes()), Integer.MAX_VALUE);
    }

    /** What it takes in memory. */
    int heldBytes() {
        return OVERHEAD_BYTES + payload.bytes().length;
    }
}
