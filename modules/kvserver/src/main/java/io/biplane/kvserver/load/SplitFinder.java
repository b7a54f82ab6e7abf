package io.biplane.kvserver.load;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.random.SimRandom;
import io.biplane.kv.keys.TenantKeys;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds a key that divides a range's requests evenly. It keeps a random sample of the requests'
 * keys, and weighs all later requests against each of them. Source: CockroachDB
 * {@code split.WeightedFinder}, also for the constants.
 *
 * <p>No key qualifies if one key takes most of the load, if requests span most keys, or if keys
 * only ascend. A split would not help in those cases.
 */
final class SplitFinder {
    private static final int SAMPLES = 20;

    /** A sample counts once it has seen so many requests. */
    private static final int REQUESTS_MIN = 100;

    /** The difference between the two sides, as a share of their sum. */
    private static final double IMBALANCE_MAX = 0.25;

    /** The share of the load that would have to visit both halves. */
    private static final double CROSSING_MAX = 0.5;

    private static final class Sample {
        final Key key;
        int requests;
        double left;
        double right;
        double crossing;

        Sample(Key key) {
            this.key = key;
        }

        double imbalance() {
            return Math.abs(left - right) / (left + right);
        }

        double crossingShare() {
            return crossing / (left + right + crossing);
        }
    }

    private final SimRandom random;
    private final List<Sample> samples = new ArrayList<>();
    private long requests;

    SplitFinder(SimRandom random) {
        this.random = random;
    }

    void record(Span span, double weight) {
        for (Sample sample : samples) {
            sample.requests++;
            if (span.end().compareTo(sample.key) <= 0) {
                sample.left += weight;
            } else if (span.start().compareTo(sample.key) >= 0) {
                sample.right += weight;
            } else {
                sample.crossing += weight;
            }
        }
        if (!TenantKeys.isSplittable(span.start())) {
            return;
        }
        requests++;
        if (samples.size() < SAMPLES) {
            samples.add(new Sample(span.start()));
        } else {
            long slot = random.nextLong(requests);
            if (slot < SAMPLES) {
                samples.set((int) slot, new Sample(span.start()));
            }
        }
    }

    Optional<Key> key() {
        return samples.stream()
                .filter(sample -> sample.requests >= REQUESTS_MIN
                        && sample.imbalance() < IMBALANCE_MAX
                        && sample.crossingShare() < CROSSING_MAX)
                .min(Comparator.comparingDouble(
                        sample -> sample.imbalance() + sample.crossingShare()))
                .map(sample -> sample.key);
    }
}
