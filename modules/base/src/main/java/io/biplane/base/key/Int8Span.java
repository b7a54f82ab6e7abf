package io.biplane.base.key;

import org.jspecify.annotations.NullMarked;

import java.math.BigInteger;
import java.util.stream.LongStream;

/**
 * The INT8 keys over which a load's table is split evenly in advance, both ends included. Keys
 * outside it lie in the first or the last range.
 */
@NullMarked
public record Int8Span(long first, long last) {
    public static final Int8Span ALL = new Int8Span(Long.MIN_VALUE, Long.MAX_VALUE);

    /**
     * The {@code split}-th of the points that cut the span into {@code ranges} equal parts; the
     * lowest of all keys for 0. With more ranges than keys, the last ranges lie after the span.
     */
    public long splitPoint(int split, int ranges) {
        if (split == 0) {
            return Long.MIN_VALUE;
        }
        return BigInteger.valueOf(last)
                .subtract(BigInteger.valueOf(first))
                .add(BigInteger.ONE)
                .max(BigInteger.valueOf(ranges))
                .multiply(BigInteger.valueOf(split))
                .divide(BigInteger.valueOf(ranges))
                .add(BigInteger.valueOf(first))
                .longValueExact();
    }

    /** Whether one of some keys lies in the {@code range}-th of so many ranges, from 1. */
    public boolean anyIn(LongStream keys, int range, int ranges) {
        long first = splitPoint(range - 1, ranges);
        long last = range == ranges ? Long.MAX_VALUE : splitPoint(range, ranges) - 1;
        return keys.anyMatch(key -> first <= key && key <= last);
    }

    /** The range in which a key lies, from 1. */
    public int rangeOf(long key, int ranges) {
        int first = 1;
        int last = ranges;
        while (first < last) {
            int middle = (first + last) >>> 1;
            if (key < splitPoint(middle, ranges)) {
                last = middle;
            } else {
                first = middle + 1;
            }
        }
        return first;
    }
}
