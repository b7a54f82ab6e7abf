package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.AppThread;

import java.util.Random;

/**
 * A generator that draws from the run's seed unless it is given a seed of its own. It keeps no
 * state in a run, so a static one does not carry anything to the next seed.
 */
public class SeededRandom extends Random {
    private static final long serialVersionUID = 1;

    private boolean followsRun;

    public SeededRandom() {
        followsRun = true;
    }

    public SeededRandom(long seed) {
        super(seed);
    }

    @Override
    public synchronized void setSeed(long seed) {
        followsRun = false;
        super.setSeed(seed);
    }

    @Override
    protected int next(int bits) {
        AppThread me = followsRun ? AppThread.current() : null;
        return me == null ? super.next(bits) : (int) (me.nextRandom() >>> (Long.SIZE - bits));
    }

    /** The superclass keeps every second value for the next call. */
    @Override
    public synchronized double nextGaussian() {
        AppThread me = followsRun ? AppThread.current() : null;
        return me == null ? super.nextGaussian() : new Random(me.nextRandom()).nextGaussian();
    }
}
