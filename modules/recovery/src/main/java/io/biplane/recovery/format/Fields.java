package io.biplane.recovery.format;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Encodings that the files and the jobs' records share. */
public final class Fields {

    private Fields() {}

    /** The number of elements, then each of them. */
    public static <T> void writeList(ByteWriter out, Collection<T> elements, Consumer<T> write) {
        out.varint(elements.size());
        elements.forEach(write);
    }

    public static <T> List<T> readList(ByteReader in, Supplier<T> read) {
        int count = in.count(1);
        List<T> elements = new ArrayList<>(in.room(count));
        for (int i = 0; i < count; i++) {
            elements.add(read.get());
        }
        return elements;
    }

    public static void writeIds(ByteWriter out, SortedSet<Long> ids) {
        writeList(out, ids, out::varint);
    }

    public static SortedSet<Long> readIds(ByteReader in) {
        return new TreeSet<>(readList(in, in::varint));
    }

    public static void writeSpan(ByteWriter out, Span span) {
        out.varKey(span.start()).varKey(span.end());
    }

    public static Span readSpan(ByteReader in) {
        return new Span(in.varKey(), in.varKey());
    }
}
