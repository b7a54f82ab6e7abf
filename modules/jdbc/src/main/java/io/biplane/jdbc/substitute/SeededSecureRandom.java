package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.Turns;

import java.security.Provider;
import java.security.SecureRandom;
import java.security.SecureRandomSpi;

/** Draws from the run's seed on application threads, where it is therefore not secure. */
public class SeededSecureRandom extends SecureRandom {
    private static final long serialVersionUID = 1;

    private static final SeededRandom RUN = new SeededRandom();

    public SeededSecureRandom() {}

    public SeededSecureRandom(byte[] seed) {
        super(seed);
    }

    protected SeededSecureRandom(SecureRandomSpi implementation, Provider provider) {
        super(implementation, provider);
    }

    @Override
    public void nextBytes(byte[] bytes) {
        if (Turns.current() == null) {
            super.nextBytes(bytes);
        } else {
            RUN.nextBytes(bytes);
        }
    }

    @Override
    public byte[] generateSeed(int length) {
        if (Turns.current() == null) {
            return super.generateSeed(length);
        }
        byte[] seed = new byte[length];
        RUN.nextBytes(seed);
        return seed;
    }

    @Override
    public double nextGaussian() {
        return Turns.current() == null ? super.nextGaussian() : RUN.nextGaussian();
    }
}
