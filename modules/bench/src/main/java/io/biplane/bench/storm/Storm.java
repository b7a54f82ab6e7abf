package io.biplane.bench.storm;

import io.biplane.raft.RaftInvariantViolation;
import io.biplane.raft.config.ElectionTiming;
import io.biplane.raft.config.Features;
import io.biplane.raft.config.FlowLimits;
import io.biplane.raft.config.RaftConfig;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A minute in which everything fails that may fail around a group, and half a minute of calm, in
 * which the group has to get on.
 */
public final class Storm {
    /** A lost snapshot is noticed within the calm that follows the storm. */
    private static final ElectionTiming TIMING =
            new ElectionTiming(2_000_000_000L, 4_000_000_000L, 1_000_000_000L, 5_000_000_000L);

    private static final FlowLimits NARROW = new FlowLimits(400, 4, 2_000, 20_000, 1_000);

    /** What each kind of group meets, seed after seed; four, so that it does with every size. */
    private static final List<Chaos> TURNS =
            List.of(Chaos.RESTLESS, Chaos.HOSTILE, Chaos.RESTLESS, Chaos.AIMED);

    private static final long STORM_MILLIS = 60_000;
    private static final long CALM_MILLIS = 30_000;

    /** What commits in the calm at the least; everything safe is easy for who does nothing. */
    private static final long COMMITTED_IN_CALM = 100;

    /** Reads that are answered at the least. */
    private static final long READS_SERVED = 10;

    /** What a group's replicas do beside the bare algorithm. */
    enum Kind {
        /** As delivered, with narrow limits of flow. */
        TIGHT(config -> config.with(NARROW)),
        /** Nothing but the algorithm of the paper. */
        BARE(config -> config.with(Features.BARE)),
        /** Reads rest on leases that heartbeats make. */
        LEASE_READS(config -> config.with(Features.DEFAULT.withLeaseReads(1.0))),
        /** Leaders lead by promises of support. */
        FORTIFIED(config -> config.with(Features.DEFAULT.withFortification(true)));

        private final UnaryOperator<RaftConfig> tuning;

        Kind(UnaryOperator<RaftConfig> tuning) {
            this.tuning = tuning;
        }
    }

    private Storm() {}

    /**
     * Runs the storm that a seed stands for: one of all kinds of group, of three to five members.
     * One in four aims its crashes and has links that lag.
     *
     * @throws RaftInvariantViolation when a property is broken, or the group does not get on
     */
    public static void blow(long seed) {
        drawn(seed);
    }

    /** The same, and gives the group as it is afterwards. */
    static SimulatedGroup drawn(long seed) {
        Kind[] kinds = Kind.values();
        Kind kind = kinds[(int) Math.floorMod(seed, (long) kinds.length)];
        return blow(seed, kind, TURNS.get(Math.floorMod(seed / kinds.length, TURNS.size())));
    }

    /** Runs one storm, and gives the group as it is afterwards. */
    static SimulatedGroup blow(long seed, Kind kind, Chaos chaos) {
        SimulatedGroup group = new SimulatedGroup(
                seed,
                3 + (int) Math.floorMod(seed, 3L),
                2,
                chaos,
                config -> kind.tuning.apply(config.with(TIMING)));
        group.runFor(STORM_MILLIS);
        // Removed replicas disturb the bare algorithm for ever (dissertation §4.2.3).
        if (kind != Kind.BARE || chaos.change() == 0) {
            getsOn(group);
        }
        return group;
    }

    private static void getsOn(SimulatedGroup group) {
        long before = group.committedIndex();
        group.heal();
        group.runFor(CALM_MILLIS);
        check(group.committedIndex() > before + COMMITTED_IN_CALM, "the group got stuck: " + group);
        long behind = group.memberStates().stream()
                .mapToLong(MachineState::index)
                .min()
                .orElse(0);
        check(
                behind > group.committedIndex() - COMMITTED_IN_CALM,
                "a member stays behind: " + group);
        check(group.readsServed() > READS_SERVED, "reads are not answered: " + group);
    }

    private static void check(boolean holds, String what) {
        if (!holds) {
            throw new RaftInvariantViolation(what);
        }
    }
}
