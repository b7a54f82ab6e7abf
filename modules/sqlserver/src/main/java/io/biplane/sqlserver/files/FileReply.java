package io.biplane.sqlserver.files;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.DeclaredLength;
import io.biplane.sql.types.Bytes;

import java.util.List;

/** The outcome of a {@link FileRequest}. Its encoding is part of the wire and recording formats. */
public sealed interface FileReply {
    /** An outcome without data. */
    enum Status implements FileReply {
        DONE,
        /** The file to read does not exist. */
        MISSING,
        /** The file to write if absent exists, and is unchanged. */
        EXISTS
    }

    /** The file that was read. */
    record Content(Bytes bytes) implements FileReply {
        @Override
        public String toString() {
            return "Content[" + bytes.array().length + " bytes]";
        }
    }

    /** The whole paths that were listed, sorted. */
    record Paths(List<String> paths) implements FileReply {
        public Paths {
            paths = List.copyOf(paths);
        }
    }

    /**
     * The request failed. A write may have happened nevertheless.
     *
     * @param isTransient whether the same request can succeed later
     */
    record Failed(String reason, boolean isTransient) implements FileReply {}

    /** The size of the data that it carries. */
    default long sizeBytes() {
        return switch (this) {
            case Paths(List<String> paths) ->
                paths.stream().mapToLong(String::length).sum();
            case Content(Bytes bytes) -> DeclaredLength.of(bytes.array());
            case Status _, Failed _ -> 0;
        };
    }

    static void write(FileReply reply, ByteWriter out) {
        switch (reply) {
            case Status status -> out.u8(1).constant(status);
            case Content(Bytes bytes) -> out.u8(2).varBytes(bytes.array());
            case Paths(List<String> paths) -> out.u8(3).list(paths, out::text);
            case Failed(String reason, boolean isTransient) ->
                out.u8(4).text(reason).bool(isTransient);
        }
    }

    static FileReply read(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case 1 -> in.constant(Status.values());
            case 2 -> new Content(Bytes.wrap(in.varBytes()));
            case 3 -> new Paths(in.list(in::text));
            case 4 -> new Failed(in.text(), in.bool());
            default ->
                throw new CorruptDataException(
                        CorruptDataException.Reason.MALFORMED, "no file reply of kind " + kind);
        };
    }
}
