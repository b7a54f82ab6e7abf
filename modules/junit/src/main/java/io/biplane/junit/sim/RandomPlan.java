package io.biplane.junit.sim;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.timeline.InstanceFault;

import org.jspecify.annotations.NullMarked;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The endless list of faults that one seed has for {@link Chaos#random}. Only the place of the
 * first depends on the application. All weights and ranges are our choice.
 */
@NullMarked
final class RandomPlan {
    /** Steps of this share of a circle leave the most even gaps, however many are taken. */
    private static final double GOLDEN_SHARE = 0.618;

    /** Each seed spaces its later faults by up to one of these numbers of commits. */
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

    /** A kind is chosen as often as it stands here. */
    private static final List<InstanceFault.Kind> INSTANCE_KINDS = List.of(
            InstanceFault.Kind.KILL,
            InstanceFault.Kind.KILL,
            InstanceFault.Kind.KILL,
            InstanceFault.Kind.PAUSE,
            InstanceFault.Kind.PAUSE,
            InstanceFault.Kind.PAUSE,
            InstanceFault.Kind.POWER_OFF,
            InstanceFault.Kind.ISOLATE,
            InstanceFault.Kind.SLOW_NETWORK,
            InstanceFault.Kind.CLOCK_JUMP,
            InstanceFault.Kind.CLOCK_JUMP,
            InstanceFault.Kind.CLOCK_SKEW);

    /** Of faults and of clock jumps. The longest outlast the usual leases. */
    private static final List<Integer> INSTANCE_SECONDS = List.of(1, 2, 5, 10, 20, 40);

    private static final List<Integer> DELAY_MILLIS = List.of(20, 100, 500);
    private static final List<Integer> SKEW_PPM = List.of(1_000, 10_000, 100_000);

    private final SimRandom random;
    private final SimRandom instances;
    private final int spacing;
    private final long firstGap;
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
     * @param ofInstance takes its place in a test with instances
     */
    record Entry(int number, long gap, Kind kind, Outage outage, Optional<OfInstance> ofInstance) {}

    /**
     * A fault of the instance that commits.
     *
     * @param amount as in {@link InstanceFault}
     * @param isBefore whether it strikes before the commit is sent, or after it has succeeded
     */
    record OfInstance(InstanceFault.Kind kind, double amount, long forNanos, boolean isBefore) {}

    /**
     * The details of a node's fault.
     *
     * @param delayNanos from the moment at which the commit is sent
     * @param isOfGateway whether it strikes the node of that commit's connection
     * @param node otherwise the node's index, modulo the number of nodes
     */
    record Outage(long delayNanos, long millis, boolean isOfGateway, int node) {}

    RandomPlan(SimRandom random, SimRandom instances, long firstGap) {
        this.firstGap = firstGap;
        this.instances = instances;
        this.random = random;
        this.spacing = SPACINGS.get(random.nextInt(SPACINGS.size()));
    }

    /**
     * How many of a test's commits precede a seed's first fault. As many seeds in a row as there
     * are commits begin at each of them once, and fewer are spread evenly. Independent choices
     * would miss some.
     */
    static long firstGap(long seed, long commits) {
        if (commits <= 1) {
            return 0;
        }
        long stride = Math.round(commits * GOLDEN_SHARE);
        while (BigInteger.valueOf(stride).gcd(BigInteger.valueOf(commits)).longValue() != 1) {
            stride++;
        }
        // Each round is shifted, so that a commit meets both odd and even seeds.
        long round = Math.floorDiv(seed - 1, commits);
        return Math.floorMod(Math.floorMod(seed - 1, commits) * stride + round, commits);
    }

    Entry next() {
        count++;
        int gap = random.nextInt(spacing + 1);
        return new Entry(
                count,
                count == 1 ? firstGap : gap,
                KINDS.get(random.nextInt(KINDS.size())),
                new Outage(
                        random.nextLong(DELAY_NANOS_MAX),
                        random.between(OUTAGE_MILLIS_MIN, OUTAGE_MILLIS_MAX),
                        random.chance(0.5),
                        random.nextInt(Integer.MAX_VALUE)),
                instances.chance(0.5) ? Optional.of(ofInstance()) : Optional.empty());
    }

    private OfInstance ofInstance() {
        InstanceFault.Kind kind = anyOf(INSTANCE_KINDS);
        int sign = instances.chance(0.5) ? 1 : -1;
        double amount = switch (kind) {
            case KILL, POWER_OFF, RESTART, PAUSE, ISOLATE -> 0;
            case SLOW_NETWORK -> anyOf(DELAY_MILLIS) * 1e6;
            case CLOCK_JUMP -> anyOf(INSTANCE_SECONDS) * 1e9 * sign;
            case CLOCK_SKEW -> anyOf(SKEW_PPM) * sign;
        };
        return new OfInstance(
                kind, amount, anyOf(INSTANCE_SECONDS) * 1_000_000_000L, instances.chance(0.5));
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(instances.nextInt(choices.size()));
    }
}
