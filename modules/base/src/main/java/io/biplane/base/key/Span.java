package io.biplane.base.key;

import java.util.Arrays;

/**
 * The keys from {@code start} up to and without {@code end}.
 *
 * @param start first key
 * @param end first key behind the span, above {@code start}
 */
public record Span(Key start, Key end) {
    private static final int QUOTED_BYTES_MAX = 200;

    public Span {
        if (start.compareTo(end) >= 0) {
            throw new IllegalArgumentException(
                    "empty span " + quoted(start) + " to " + quoted(end));
        }
    }

    /** A key that comes from outside may be as long as its message. */
    private static String quoted(Key key) {
        return key.length() <= QUOTED_BYTES_MAX
                ? key.toString()
                : Key.wrap(Arrays.copyOf(key.bytes(), QUOTED_BYTES_MAX)) + "...";
    }

    /** The span of one key alone. */
    public static Span of(Key key) {
        return new Span(key, key.next());
    }

    public boolean contains(Key key) {
        return start.compareTo(key) <= 0 && key.compareTo(end) < 0;
    }

    public boolean contains(Span other) {
        return start.compareTo(other.start) <= 0 && other.end.compareTo(end) <= 0;
    }

    public boolean overlaps(Span other) {
        return start.compareTo(other.end) < 0 && other.start.compareTo(end) < 0;
    }

    /** The keys that both hold. The spans must {@linkplain #overlaps overlap}. */
    public Span intersection(Span other) {
        return new Span(
                start.compareTo(other.start) < 0 ? other.start : start,
                end.compareTo(other.end) > 0 ? other.end : end);
    }

    /** Written out: a record's own goes by method handles, which are slow in a short run. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Span span && start.equals(span.start) && end.equals(span.end);
    }

    @Override
    public int hashCode() {
        return 31 * start.hashCode() + end.hashCode();
    }
}
