package io.biplane.base.key;

import io.biplane.base.random.SimRandom;

import java.util.stream.LongStream;

/** The INT8 primary keys of the loads' tables. */
public final class Int8Keys {
    /** Stored histories are checked against these keys, so the value must stay. */
    private static final long FIRST_CONSECUTIVE = 9_223_300_000_000_000_000L;

    private Int8Keys() {}

    /** Scatters numbers over all keys; they stay distinct. */
    public static long scattered(int number) {
        return SimRandom.mix((number + 1) * 0x9e3779b97f4a7c15L);
    }

    /** The {@code number}-th of so many keys at equal distances, from 0. */
    public static long spaced(int number, int count) {
        return Long.MIN_VALUE + Long.divideUnsigned(-1L, count) * number;
    }

    /** The {@code number}-th of keys that follow each other, from 0. */
    public static long consecutive(int number) {
        return FIRST_CONSECUTIVE + number;
    }

    /** So many keys beside zero, in order: of six, three below it and three above. */
    public static LongStream aroundZero(int count) {
        return LongStream.rangeClosed(-(count / 2), (count + 1) / 2).filter(key -> key != 0);
    }
}
