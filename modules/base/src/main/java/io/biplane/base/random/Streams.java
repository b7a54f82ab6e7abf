package io.biplane.base.random;

import java.util.TreeMap;

/**
 * The named streams of one run. The same name gives the same stream object; its numbers depend on
 * (seed, name) only, from {@link #reseed} on of the new seed.
 */
public final class Streams {
    private long seed;
    private final Decisions decisions;
    private final TreeMap<String, SimRandom> open = new TreeMap<>();

    public Streams(long seed, Decisions decisions) {
        this.seed = seed;
        this.decisions = decisions;
    }

    /** The stream of that name. */
    public SimRandom stream(String name) {
        return open.computeIfAbsent(name, key -> decisions.open(seed, key));
    }

    /** The seed that draws at present. */
    public long seed() {
        return seed;
    }

    /** From now on all streams draw what another seed gives, those that are open from its start. */
    public void reseed(long other) {
        seed = other;
        open.forEach((name, stream) -> stream.seed(other, name));
    }
}
