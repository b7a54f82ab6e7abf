package io.biplane.recovery.changefeed;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;

import java.util.List;
import java.util.Optional;

/**
 * One message of a changefeed. A consumer sees the topic, the key and the value; the rest lets a
 * checker compare it with the stored versions, whatever the options are.
 *
 * @param key a JSON array; empty for a resolved message
 * @param value JSON; empty with the envelope {@code key_only}
 * @param at the time of the version, of the scan, or up to which all is resolved
 * @param row the row's key in its primary index; empty for a resolved message
 */
public record FeedMessage(
        Kind kind, String topic, String key, String value, Timestamp at, Optional<Key> row) {
    public enum Kind {
        WRITE,
        DELETE,
        SCAN,
        RESOLVED
    }

    static void write(ByteWriter out, List<FeedMessage> messages) {
        out.list(messages, message -> {
            out.constant(message.kind)
                    .text(message.topic)
                    .text(message.key)
                    .text(message.value)
                    .timestamp(message.at);
            out.bool(message.row.isPresent());
            message.row.ifPresent(out::varKey);
        });
    }

    static List<FeedMessage> read(ByteReader in) {
        return in.list(() -> new FeedMessage(
                in.constant(Kind.values()),
                in.text(),
                in.text(),
                in.text(),
                in.timestamp(),
                in.bool() ? Optional.of(in.varKey()) : Optional.empty()));
    }
}
