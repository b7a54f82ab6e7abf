package io.biplane.base.random;

/**
 * A distribution of one-way delays (also of disk syncs). All values are nanoseconds, not negative.
 */
public sealed interface Latency {
    /** Draws one delay. */
    long draw(SimRandom random);

    /** The least value that can come. */
    long leastNanos();

    /** The greatest value that can come; {@link Long#MAX_VALUE} if there is none. */
    long mostNanos();

    /** The mean of many. */
    long meanNanos();

    /** Whether it is as good as no delay: below a nanosecond on average. */
    default boolean isZero() {
        return meanNanos() == 0;
    }

    /** Always the same; draws nothing. */
    record Fixed(long nanos) implements Latency {
        public Fixed {
            require(nanos >= 0, "nanos must not be negative");
        }

        @Override
        public long draw(SimRandom random) {
            return nanos;
        }

        @Override
        public long leastNanos() {
            return nanos;
        }

        @Override
        public long mostNanos() {
            return nanos;
        }

        @Override
        public long meanNanos() {
            return nanos;
        }
    }

    /** Every value from {@code minNanos} to {@code maxNanos} equally likely. */
    record Uniform(long minNanos, long maxNanos) implements Latency {
        public Uniform {
            require(minNanos >= 0 && minNanos <= maxNanos, "need 0 <= min <= max");
        }

        @Override
        public long draw(SimRandom random) {
            return random.between(minNanos, maxNanos);
        }

        @Override
        public long leastNanos() {
            return minNanos;
        }

        @Override
        public long mostNanos() {
            return maxNanos;
        }

        @Override
        public long meanNanos() {
            return minNanos + (maxNanos - minNanos) / 2;
        }
    }

    /**
     * Normal, cut off at three standard deviations either side and at 0; the draw's 0 is the least
     * delay.
     */
    record Normal(long meanNanos, long deviationNanos) implements Latency {
        public Normal {
            require(meanNanos >= 0 && deviationNanos >= 0, "mean, deviation must not be negative");
        }

        @Override
        public long draw(SimRandom random) {
            double z = NormalTable.quantile(random.nextDouble());
            return Math.max(0, meanNanos + (long) (deviationNanos * z));
        }

        @Override
        public boolean isZero() {
            return meanNanos == 0 && deviationNanos == 0;
        }

        @Override
        public long leastNanos() {
            return Math.max(0, meanNanos - 3 * deviationNanos);
        }

        @Override
        public long mostNanos() {
            return meanNanos + 3 * deviationNanos;
        }
    }

    /** Exponential, as the wait in a queue with random arrivals: most are short, a few long. */
    record Exponential(long meanNanos) implements Latency {
        public Exponential {
            require(meanNanos >= 0, "mean must not be negative");
        }

        @Override
        public long draw(SimRandom random) {
            return (long) (-meanNanos * StrictMath.log(1 - random.nextDouble()));
        }

        @Override
        public long leastNanos() {
            return 0;
        }

        @Override
        public long mostNanos() {
            return Long.MAX_VALUE;
        }
    }

    /**
     * One of two values: the usual one, and another one now and then.
     *
     * @param otherFraction share of the draws that are {@code otherNanos}, 0 … 1
     */
    record Bimodal(long usualNanos, long otherNanos, double otherFraction) implements Latency {
        public Bimodal {
            require(usualNanos >= 0 && otherNanos >= 0, "delays must not be negative");
            require(otherFraction >= 0 && otherFraction <= 1, "need 0 <= fraction <= 1");
        }

        @Override
        public long draw(SimRandom random) {
            return random.chance(otherFraction) ? otherNanos : usualNanos;
        }

        @Override
        public long leastNanos() {
            return Math.min(usualNanos, otherNanos);
        }

        @Override
        public long mostNanos() {
            return Math.max(usualNanos, otherNanos);
        }

        @Override
        public long meanNanos() {
            return usualNanos + (long) (otherFraction * (otherNanos - usualNanos));
        }
    }

    /** Always {@code nanos}. */
    static Latency fixed(long nanos) {
        return new Fixed(nanos);
    }

    /** Uniform in [min, max]. */
    static Latency uniform(long minNanos, long maxNanos) {
        return new Uniform(minNanos, maxNanos);
    }

    /** Normal with mean and standard deviation, cut off at three deviations and at 0. */
    static Latency normal(long meanNanos, long deviationNanos) {
        return new Normal(meanNanos, deviationNanos);
    }

    private static void require(boolean holds, String text) {
        if (!holds) {
            throw new IllegalArgumentException(text);
        }
    }
}
