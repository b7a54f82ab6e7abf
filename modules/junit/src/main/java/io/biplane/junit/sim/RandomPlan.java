package io.biplane.junit.sim;

import io.biplane.base.random.SimRandom;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The endless list of faults that one seed has for {@link Chaos#random}. It does not depend on what
 * the application does. All weights and ranges are our choice.
 */
@NullMarked
final class RandomPlan {
    /**
     * Each seed spaces its faults by up to one of these numbers of commits. The length of a test is
     * not known beforehand, and most tests are short.
     */
    private static final List<Integer> SPACINGS = List.of(1, 2, 2, 4, 4, 8, 16, 64);

    /** A kind is chosen as often as it stands here. */
    private static final List<Kind> KINDS = List.of(
            Kind.LOSE_COMMIT_REPLY,
            Kind.LOSE_COMMIT_REPLY,
            Kind.LOSE_COMMIT_REPLY,
            Kind.LOSE_COMMIT_REPLY,
            Kind.FAIL_COMMIT,
            Kind.FAIL_COMMIT,
            Kind.FAIL_COMMIT,
            Kind.FAIL_COMMIT,
            Kind.DROP_AT_WRITE,
            Kind.DROP_AT_COMMIT,
            Kind.KILL,
            Kind.PAUSE,
            Kind.STOP);

    /** About as long as a commit takes in the default scenario. */
    private static final long DELAY_NANOS_MAX = 5_000_000L;

    /** Short enough for a test's usual timeouts. */
    private static final long OUTAGE_MILLIS_MIN = 500;

    private static final long OUTAGE_MILLIS_MAX = 3_000;

    private final SimRandom random;
    private final int spacing;
    private int count;

    /** What happens. */
    enum Kind {
        LOSE_COMMIT_REPLY,
        FAIL_COMMIT,
        DROP_AT_WRITE,
        DROP_AT_COMMIT,
        KILL,
        PAUSE,
        STOP
    }

    /**
     * One fault.
     *
     * @param number from 1
     * @param gap how many commits succeed between the previous fault's transaction and its own
     * @param outage used by the faults of nodes only
     */
    record Entry(int number, int gap, Kind kind, Outage outage) {}

    /**
     * The details of a node's fault.
     *
     * @param delayNanos from the moment at which the commit is sent
     * @param isOfGateway whether it strikes the node of that commit's connection
     * @param node otherwise the node's index, modulo the number of nodes
     */
    record Outage(long delayNanos, long millis, boolean isOfGateway, int node) {}

    RandomPlan(SimRandom random) {
        this.random = random;
        this.spacing = SPACINGS.get(random.nextInt(SPACINGS.size()));
    }

    Entry next() {
        count++;
        return new Entry(
                count,
                random.nextInt(count == 1 ? spacing : spacing + 1),
                KINDS.get(random.nextInt(KINDS.size())),
                new Outage(
                        random.nextLong(DELAY_NANOS_MAX),
                        random.between(OUTAGE_MILLIS_MIN, OUTAGE_MILLIS_MAX),
                        random.chance(0.5),
                        random.nextInt(Integer.MAX_VALUE)));
    }
}
