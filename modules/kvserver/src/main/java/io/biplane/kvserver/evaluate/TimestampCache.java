package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.TxnId;

import java.util.Optional;

/**
 * The highest time at which each key of a range was read, never too low, sometimes too high: memory
 * is bounded by forgetting into a low-water mark that stands for all keys.
 *
 * <p>Two pages of segments. When the newer is full the older is forgotten: the mark rises to its
 * highest time, and a new page begins. Source of the idea: CockroachDB {@code tscache} (rotated
 * pages).
 */
public final class TimestampCache {
    /** Segments a page holds. Our choice: some hundred KiB a range at most. */
    public static final int PAGE_SEGMENTS = 4096;

    private final int pageSegments;
    private SegmentPage newer = new SegmentPage();
    private SegmentPage older = new SegmentPage();

    /** Nothing was read above this on keys not in a page. Rises only. */
    private Timestamp lowWater = Timestamp.ZERO;

    /** No new write lands at or below this: the start of the lease, or a closed timestamp. */
    private Timestamp floor;

    /**
     * A cache of a lease that begins at {@code lowWater}: reads under earlier leases were at or
     * below it.
     */
    public TimestampCache(Timestamp lowWater) {
        this(lowWater, PAGE_SEGMENTS);
    }

    TimestampCache(Timestamp lowWater, int pageSegments) {
        this.floor = lowWater;
        this.pageSegments = pageSegments;
    }

    /** Notes that all keys of the span were read at {@code at}, present or not. */
    public void add(Span span, Timestamp at) {
        add(span, at, Optional.empty());
    }

    /** The same for a read that does not push the writes of {@code reader}. */
    void add(Span span, Timestamp at, Optional<TxnId> reader) {
        if (!at.isAfter(lowWater)) {
            return;
        }
        newer.raise(span, new Read(at, reader));
        if (newer.size() >= pageSegments) {
            lowWater = lowWater.max(older.highest());
            older = newer;
            newer = new SegmentPage();
        }
    }

    /** Keeps new writes of all keys above {@code at}. */
    public void raise(Timestamp at) {
        floor = floor.max(at);
    }

    Timestamp floor() {
        return floor;
    }

    /** No key of the span was read above the result. */
    public Timestamp highest(Span span) {
        return latest(span).at().max(floor);
    }

    /** The lowest time at which a transaction may write in the span. */
    Timestamp lowestWrite(Span span, Optional<TxnId> writer) {
        return aboveReads(span, writer).max(floor.next());
    }

    /** The same for a write whose lock is pinned, which only the reads of this lease push. */
    Timestamp aboveReads(Span span, Optional<TxnId> writer) {
        Read latest = latest(span);
        return writer.isPresent() && writer.equals(latest.reader())
                ? latest.at()
                : latest.at().next();
    }

    private Read latest(Span span) {
        return new Read(lowWater, Optional.empty())
                .max(newer.highestIn(span))
                .max(older.highestIn(span));
    }

    /** No key was read above the result; travels with a lease transfer. */
    public Timestamp summary() {
        return floor.max(lowWater).max(newer.highest()).max(older.highest());
    }

    /** Forgets the past at the start of a new lease: everything was read at {@code mark}. */
    public void reset(Timestamp mark) {
        newer = new SegmentPage();
        older = new SegmentPage();
        lowWater = Timestamp.ZERO;
        floor = mark;
    }

    /** @param reader empty if it is unknown, or if several have read at that time */
    private record Read(Timestamp at, Optional<TxnId> reader) {
        static final Read NONE = new Read(Timestamp.ZERO, Optional.empty());

        Read max(Read other) {
            if (!at.equals(other.at)) {
                return at.isAfter(other.at) ? this : other;
            }
            return reader.equals(other.reader) ? this : new Read(at, Optional.empty());
        }
    }

    /** Times of disjoint segments of the keyspace. */
    private static final class SegmentPage {
        private record Segment(Key end, Read read) {}

        private final java.util.TreeMap<Key, Segment> segments = new java.util.TreeMap<>();
        private Timestamp highest = Timestamp.ZERO;

        int size() {
            return segments.size();
        }

        Timestamp highest() {
            return highest;
        }

        Read highestIn(Span span) {
            Read max = Read.NONE;
            var before = segments.lowerEntry(span.start());
            if (before != null && before.getValue().end().compareTo(span.start()) > 0) {
                max = before.getValue().read();
            }
            for (Segment segment : segments.subMap(span.start(), span.end()).values()) {
                max = max.max(segment.read());
            }
            return max;
        }

        void raise(Span span, Read read) {
            highest = highest.max(read.at());
            var before = segments.lowerEntry(span.end());
            if (before == null || before.getValue().end().compareTo(span.start()) <= 0) {
                segments.put(span.start(), new Segment(span.end(), read));
                return;
            }
            if (before.getKey().equals(span.start())
                    && before.getValue().end().equals(span.end())) {
                // A row that is read by its key was mostly read so before.
                segments.put(
                        span.start(),
                        new Segment(span.end(), read.max(before.getValue().read())));
                return;
            }
            cut(span.start());
            cut(span.end());
            Key covered = span.start();
            var inside = new java.util.ArrayList<>(
                    segments.subMap(span.start(), span.end()).entrySet());
            for (var entry : inside) {
                if (covered.compareTo(entry.getKey()) < 0) {
                    segments.put(covered, new Segment(entry.getKey(), read));
                }
                Segment segment = entry.getValue();
                segments.put(
                        entry.getKey(),
                        new Segment(segment.end(), segment.read().max(read)));
                covered = segment.end();
            }
            if (covered.compareTo(span.end()) < 0) {
                segments.put(covered, new Segment(span.end(), read));
            }
            if (inside.size() > 1) {
                merge(span);
            }
        }

        /** Splits the segment that {@code key} lies within. */
        private void cut(Key key) {
            var before = segments.lowerEntry(key);
            if (before != null && before.getValue().end().compareTo(key) > 0) {
                Segment segment = before.getValue();
                segments.put(before.getKey(), new Segment(key, segment.read()));
                segments.put(key, segment);
            }
        }

        /**
         * Joins neighbours within the span that have the same time, as after a scan over many
         * points.
         */
        private void merge(Span span) {
            Key start = null;
            Segment run = null;
            var inside = new java.util.ArrayList<>(
                    segments.subMap(span.start(), span.end()).entrySet());
            for (var entry : inside) {
                Segment segment = entry.getValue();
                boolean joins = run != null
                        && run.end().equals(entry.getKey())
                        && run.read().equals(segment.read());
                if (joins) {
                    segments.remove(entry.getKey());
                    run = new Segment(segment.end(), run.read());
                    segments.put(start, run);
                } else {
                    start = entry.getKey();
                    run = segment;
                }
            }
        }
    }
}
