package io.biplane.kv.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.kv.api.KeyVersion;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Bytes of the versions in an export's response and in an ingest. */
@NullMarked
final class VersionsCodec {
    /** The key's length and the flag of a value. */
    private static final int VERSION_BYTES_MIN = 2;

    private VersionsCodec() {}

    static void write(ByteWriter out, List<KeyVersion> versions) {
        out.list(versions, version -> {
            out.varKey(version.key())
                    .timestamp(version.at())
                    .bool(version.value().isPresent());
            version.value().ifPresent(out::varBytes);
        });
    }

    static List<KeyVersion> read(ByteReader in) {
        return in.list(
                VERSION_BYTES_MIN,
                () -> new KeyVersion(
                        in.varKey(),
                        in.timestamp(),
                        in.bool() ? Optional.of(in.varBytes()) : Optional.empty()));
    }
}
