package io.biplane.recovery.source;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Timestamp;

/**
 * A stream that the source has created.
 *
 * @param id of its producer job
 * @param start the time of the initial scan, from which history is protected
 */
public record SourceStream(long id, Timestamp start, SourceTenant tenant) {
    public void write(ByteWriter out) {
        tenant.write(out.varint(id).timestamp(start));
    }

    static SourceStream read(ByteReader in) {
        return new SourceStream(in.varint(), in.timestamp(), SourceTenant.read(in));
    }
}
