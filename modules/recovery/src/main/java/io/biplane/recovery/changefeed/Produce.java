package io.biplane.recovery.changefeed;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.types.Bytes;

import java.util.List;

/** The request that the Kafka machine takes. It appends all messages, and then replies. */
public record Produce(long job, List<FeedMessage> messages) {
    /** The name under which the machine takes it. */
    public static final String SERVICE = "kafka";

    Bytes encode() {
        ByteWriter out = new ByteWriter(256).i64(job);
        FeedMessage.write(out, messages);
        return Bytes.wrap(out.toBytes());
    }

    public static Produce decode(Bytes bytes) {
        ByteReader in = new ByteReader(bytes.array());
        return new Produce(in.i64(), FeedMessage.read(in));
    }
}
