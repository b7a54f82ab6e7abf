package io.biplane.sqlserver.bulk;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;

/** A mutable set of keys, kept as spans that neither overlap nor touch. */
public final class SpanSet {
    private final TreeMap<Key, Key> endByStart = new TreeMap<>();

    /** The parts of {@code span} between the borders that lie inside it. */
    public static List<Span> cut(Span span, NavigableSet<Key> borders) {
        List<Span> parts = new ArrayList<>();
        Key start = span.start();
        for (Key border : borders.subSet(span.start(), false, span.end(), false)) {
            parts.add(new Span(start, border));
            start = border;
        }
        parts.add(new Span(start, span.end()));
        return parts;
    }

    public void add(Span span) {
        Key start = span.start();
        Key end = span.end();
        for (Map.Entry<Key, Key> touching = endByStart.floorEntry(end);
                touching != null && touching.getValue().compareTo(start) >= 0;
                touching = endByStart.floorEntry(end)) {
            endByStart.remove(touching.getKey());
            start = Collections.min(List.of(start, touching.getKey()));
            end = Collections.max(List.of(end, touching.getValue()));
        }
        endByStart.put(start, end);
    }

    /** The parts of {@code span} that are not in the set, in key order. */
    public List<Span> missing(Span span) {
        List<Span> gaps = new ArrayList<>();
        Key from = span.start();
        Map.Entry<Key, Key> before = endByStart.floorEntry(from);
        if (before != null && before.getValue().compareTo(from) > 0) {
            from = before.getValue();
        }
        for (Map.Entry<Key, Key> inside :
                endByStart.subMap(span.start(), false, span.end(), false).entrySet()) {
            gaps.add(new Span(from, inside.getKey()));
            from = inside.getValue();
        }
        if (from.compareTo(span.end()) < 0) {
            gaps.add(new Span(from, span.end()));
        }
        return gaps;
    }

    /** The spans in key order. */
    public List<Span> spans() {
        return endByStart.entrySet().stream()
                .map(entry -> new Span(entry.getKey(), entry.getValue()))
                .toList();
    }

    public void write(ByteWriter out) {
        out.list(spans(), out::varSpan);
    }

    public static SpanSet read(ByteReader in) {
        SpanSet set = new SpanSet();
        in.list(in::varSpan).forEach(set::add);
        return set;
    }
}
