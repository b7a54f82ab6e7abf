package io.biplane.recovery.format;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;

import java.util.SortedSet;
import java.util.TreeSet;

/** Encodings that the files and the jobs' records share. */
public final class Fields {

    private Fields() {}

    public static void writeIds(ByteWriter out, SortedSet<Long> ids) {
        out.list(ids, out::varint);
    }

    public static SortedSet<Long> readIds(ByteReader in) {
        return new TreeSet<>(in.list(in::varint));
    }
}
