package io.biplane.base.key;

import io.biplane.base.random.SimRandom;

import java.math.BigInteger;
import java.util.stream.LongStream;

/**
 * The INT8 primary keys of the loads' tables, and how a table is split in advance. Who reads a
 * scenario learns from them which ranges have rows, before any is written.
 */
public final class Int8Keys {
    /** In the last of up to 250,000 ranges. */
    private static final long FIRST_OF_LAST_RANGE = 9_223_300_000_000_000_000L;

    private Int8Keys() {}

    /**
     * The {@code split}-th of the points that cut all 2^64 keys into {@code ranges} equal parts;
     * the lowest key for 0.
     */
    public static long splitPoint(int split, int ranges) {
        return BigInteger.ONE
                .shiftLeft(64)
                .multiply(BigInteger.valueOf(split))
                .divide(BigInteger.valueOf(ranges))
                .add(BigInteger.valueOf(Long.MIN_VALUE))
                .longValueExact();
    }

    /** Whether one of some keys lies in the {@code range}-th of so many ranges, from 1. */
    public static boolean anyIn(LongStream keys, int range, int ranges) {
        long first = splitPoint(range - 1, ranges);
        long last = range == ranges ? Long.MAX_VALUE : splitPoint(range, ranges) - 1;
        return keys.anyMatch(key -> first <= key && key <= last);
    }

    /** The range in which a key lies, from 1. */
    public static int rangeOf(long key, int ranges) {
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

    /** Scatters numbers over all keys; they stay distinct. */
    public static long scattered(int number) {
        return SimRandom.mix((number + 1) * 0x9e3779b97f4a7c15L);
    }

    /** The {@code number}-th of so many keys at equal distances, from 0. */
    public static long spaced(int number, int count) {
        return Long.MIN_VALUE + Long.divideUnsigned(-1L, count) * number;
    }

    /** The {@code number}-th of keys that follow each other in a table's last range, from 0. */
    public static long inLastRange(int number) {
        return FIRST_OF_LAST_RANGE + number;
    }

    /** So many keys beside zero, in order: of six, three below it and three above. */
    public static LongStream aroundZero(int count) {
        return LongStream.rangeClosed(-(count / 2), (count + 1) / 2).filter(key -> key != 0);
    }
}
