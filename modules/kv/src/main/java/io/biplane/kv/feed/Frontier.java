package io.biplane.kv.feed;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.KeyPrinter;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A timestamp for each key of a fixed set of spans, and the minimum over all of them. Timestamps
 * only rise. A span that never advanced keeps the minimum at its start time.
 *
 * <p>Source: CockroachDB {@code span.Frontier}.
 */
public final class Frontier {
    /** Two keys and a timestamp. */
    private static final int ENTRY_BYTES_MIN = 14;

    /** All keys of the span have reached {@code at}. */
    public record Entry(Span span, Timestamp at) {}

    /** By start key. Disjoint, and adjacent entries differ in their timestamps. */
    private final TreeMap<Key, Entry> entries = new TreeMap<>();

    /** The number of entries at each timestamp. */
    private final TreeMap<Timestamp, Integer> counts = new TreeMap<>();

    /** @param initial at least one; disjoint, in any order */
    public Frontier(List<Entry> initial) {
        if (initial.isEmpty()) {
            throw new IllegalArgumentException("a frontier needs a span");
        }
        for (Entry entry : initial) {
            if (!overlapping(entry.span()).isEmpty()) {
                throw new IllegalArgumentException("the spans of a frontier overlap at "
                        + KeyPrinter.print(entry.span().start()));
            }
            add(entry);
        }
    }

    /** A frontier whose spans are all at {@code start}. */
    public static Frontier of(List<Span> spans, Timestamp start) {
        return new Frontier(spans.stream().map(span -> new Entry(span, start)).toList());
    }

    /** The time that every key has reached. */
    public Timestamp min() {
        return counts.firstKey();
    }

    /**
     * Raises the keys of {@code span} to {@code at}. Keys that are not tracked are ignored.
     *
     * @return whether the minimum rose
     */
    public boolean forward(Span span, Timestamp at) {
        Timestamp before = min();
        List<Entry> behind = overlapping(span).stream()
                .filter(entry -> at.isAfter(entry.at()))
                .toList();
        behind.forEach(this::remove);
        for (Entry entry : behind) {
            Span whole = entry.span();
            Span raised = whole.intersection(span);
            if (!whole.start().equals(raised.start())) {
                add(new Entry(new Span(whole.start(), raised.start()), entry.at()));
            }
            add(new Entry(raised, at));
            if (!whole.end().equals(raised.end())) {
                add(new Entry(new Span(raised.end(), whole.end()), entry.at()));
            }
        }
        return min().isAfter(before);
    }

    /** All entries in key order. Adjacent spans with the same timestamp are one entry. */
    public List<Entry> entries() {
        return List.copyOf(entries.values());
    }

    /** The entries in key order, cut to a span. */
    public List<Entry> entries(Span within) {
        return overlapping(within).stream()
                .map(entry -> new Entry(entry.span().intersection(within), entry.at()))
                .toList();
    }

    /** Writes what {@link #read} reads. The enclosing record carries the format version. */
    public void write(ByteWriter out) {
        out.list(entries.values(), entry -> out.varSpan(entry.span()).timestamp(entry.at()));
    }

    public static Frontier read(ByteReader in) {
        try {
            return new Frontier(
                    in.list(ENTRY_BYTES_MIN, () -> new Entry(in.varSpan(), in.timestamp())));
        } catch (IllegalArgumentException invalid) {
            throw new CorruptDataException(
                    CorruptDataException.Reason.MALFORMED, String.valueOf(invalid.getMessage()));
        }
    }

    private Collection<Entry> overlapping(Span span) {
        Map.Entry<Key, Entry> first = entries.floorEntry(span.start());
        Key from = first != null && first.getValue().span().overlaps(span)
                ? first.getKey()
                : span.start();
        return entries.subMap(from, span.end()).values();
    }

    /** Adds an entry, merged with adjacent ones of the same timestamp. */
    private void add(Entry entry) {
        Key start = entry.span().start();
        Key end = entry.span().end();
        Map.Entry<Key, Entry> left = entries.lowerEntry(start);
        if (left != null
                && left.getValue().span().end().equals(start)
                && left.getValue().at().equals(entry.at())) {
            start = left.getKey();
            remove(left.getValue());
        }
        Entry right = entries.get(end);
        if (right != null && right.at().equals(entry.at())) {
            end = right.span().end();
            remove(right);
        }
        entries.put(start, new Entry(new Span(start, end), entry.at()));
        counts.merge(entry.at(), 1, Integer::sum);
    }

    private void remove(Entry entry) {
        entries.remove(entry.span().start());
        counts.merge(entry.at(), -1, Integer::sum);
        counts.remove(entry.at(), 0);
    }

    @Override
    public String toString() {
        return entries.size() + " spans at " + min();
    }
}
