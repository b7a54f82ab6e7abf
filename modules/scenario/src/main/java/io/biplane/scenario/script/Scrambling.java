package io.biplane.scenario.script;

import io.biplane.base.random.SimRandom;

/** Hashes and permutations, which scatter the hot values of a skewed distribution. */
final class Scrambling {
    private static final long MURMUR_MULTIPLIER = 0xc6a4a7935bd1e995L;
    private static final int MURMUR_SHIFT = 47;
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final int FEISTEL_ROUNDS = 6;

    private Scrambling() {}

    /** Appleby's MurmurHash64A of eight bytes. */
    static long murmur2(long value, long seed) {
        long block = value * MURMUR_MULTIPLIER;
        block = (block ^ (block >>> MURMUR_SHIFT)) * MURMUR_MULTIPLIER;
        long hash = (seed ^ (MURMUR_MULTIPLIER << 3) ^ block) * MURMUR_MULTIPLIER;
        hash = (hash ^ (hash >>> MURMUR_SHIFT)) * MURMUR_MULTIPLIER;
        return hash ^ (hash >>> MURMUR_SHIFT);
    }

    /** FNV-1a of eight bytes, lowest first. */
    static long fnv1a(long value, long seed) {
        long hash = FNV_OFFSET ^ seed;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            hash = (hash ^ ((value >>> shift) & 0xff)) * FNV_PRIME;
        }
        return hash;
    }

    /**
     * A permutation of 0 to {@code size - 1}: a Feistel network, repeated until its result is in
     * range. Its values differ from pgbench's.
     */
    static long permute(long value, long size, long seed) {
        if (size < 1) {
            throw ScriptError.badArgument("the size of permute must be above 0");
        }
        int halfBits = (Long.SIZE - Long.numberOfLeadingZeros(size) + 1) / 2;
        long mask = (1L << halfBits) - 1;
        long result = Math.floorMod(value, size);
        do {
            for (int round = 0; round < FEISTEL_ROUNDS; round++) {
                long right = result & mask;
                long noise = SimRandom.mix(SimRandom.mix(seed + round) + right);
                result = (right << halfBits) | (((result >>> halfBits) ^ noise) & mask);
            }
        } while (Long.compareUnsigned(result, size) >= 0);
        return result;
    }
}
