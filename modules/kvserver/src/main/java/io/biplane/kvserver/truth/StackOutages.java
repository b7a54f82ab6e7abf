package io.biplane.kvserver.truth;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.truth.StackCluster.Outage;
import io.biplane.raft.truth.Batch;
import io.biplane.raft.truth.SilenceDistribution;
import io.biplane.raft.truth.TruthOptions;
import io.biplane.raft.truth.TruthReport.Comparison;
import io.biplane.raft.truth.TruthReport.Row;
import io.biplane.raft.truth.TruthTable;
import io.biplane.raft.truth.TruthTable.Cell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.function.DoubleUnaryOperator;

/**
 * T5, how long a range has no leaseholder after its own lost its power: one cluster a seed, always
 * cut at the same virtual instant, so that nothing but drawn phases spreads the outages.
 *
 * <p>An epoch lease ends with the dead node's liveness record, 6 s after its last heartbeat, which
 * is up to 3 s old; and an election has to be over, for which {@link StackElections} has the
 * distribution. Whichever is later counts: the ages are independent, so the chances multiply. A
 * leader lease ends when a new leader is elected. What follows takes a few round trips and syncs of
 * fixed length: {@code after}.
 *
 * <p>The closed forms assume that the first election succeeds. If both survivors time out within
 * one network delay, each grants the other's pre-vote and the vote splits. The share of such runs
 * has a gate of its own, and each split vote may add one election timeout to the longest outage.
 */
public final class StackOutages {
    private static final double SECOND = 1e9;
    private static final double LATENCY = StackCluster.LATENCY_NANOS / SECOND;
    private static final double SYNC = StackCluster.SYNC_NANOS / SECOND;
    private static final Key WATCHED = TenantKeys.index(TenantId.SYSTEM, 104, 1);
    /** The leaseholder serves neither addresses nor liveness records: its death is one outage. */
    private static final List<NodeId> NODES = List.of(new NodeId(3), new NodeId(1), new NodeId(2));

    /** The chance that two timeouts, each uniform over 2 s, end within one network delay. */
    private static final double SPLIT_SHARE = 1 - (1 - LATENCY / 2) * (1 - LATENCY / 2);

    /** From one candidacy to the next at most: the longest timeout, and a pre-vote. */
    private static final double SPLIT_SECONDS_MAX = 4 + 2 * LATENCY;

    private static final long CUT_AT_NANOS = 12_000_000_000L;
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private StackOutages() {}

    /**
     * What is expected of a kind of lease.
     *
     * @param outage distribution of the seconds without a leaseholder
     * @param least shortest outage, s
     * @param most longest outage, s
     */
    record Kind(
            String name,
            ClusterVersion version,
            DoubleUnaryOperator outage,
            double least,
            double most) {}

    private static final Kind EPOCH = epoch();
    static final Kind LEADER = leader();

    private static Kind epoch() {
        // The epoch is raised: a round trip to the liveness range's leaseholder, which replicates
        // it by another; then the lease is replicated. Each write is synced, and the first waits
        // for the sync of a heartbeat that may be under way.
        double after = 6 * LATENCY + 3 * SYNC;
        double heard = 2 + 3 * LATENCY;
        DoubleUnaryOperator first = SilenceDistribution.firstTimeout(2, heard, heard + 2);
        SilenceDistribution election = new SilenceDistribution(first, heard, heard + 2, 1);
        double votes = 2 * (LATENCY + SYNC);
        return new Kind(
                "epoch lease",
                ClusterVersion.parse("24.1"),
                x -> uniform((x - after - 3) / 3) * election.upTo(x - votes - after),
                3,
                6 + after);
    }

    private static Kind leader() {
        double after = 4 * LATENCY + 3 * SYNC;
        double least = 3 + SYNC + 2 * LATENCY;
        DoubleUnaryOperator waits = SilenceDistribution.sharedThenFirst(2, 0.1, 2);
        SilenceDistribution silence =
                new SilenceDistribution(x -> waits.applyAsDouble(x - least), least, least + 2.1, 1);
        return new Kind(
                "leader lease",
                ClusterVersion.LEADER_LEASES,
                x -> silence.upTo(x - after),
                2,
                5.1 + after + least - 3);
    }

    private static double uniform(double share) {
        return Math.min(1, Math.max(0, share));
    }

    /** The rows, measured with as many seeds as the options have kills. */
    public static TruthTable table(TruthOptions options) {
        return table(options, true);
    }

    /** Without drawn phases all outages are alike, which the rows have to see. */
    static TruthTable table(TruthOptions options, boolean drawsPhases) {
        List<Cell> cells = new ArrayList<>();
        for (Kind kind : List.of(EPOCH, LEADER)) {
            String name = "T5 outage, " + kind.name();
            cells.add(new Cell(name, () -> rows(options, kind, drawsPhases)));
        }
        return new TruthTable(
                cells,
                List.of("T5: 'outage' is how long a range has no leaseholder, one cluster a seed, "
                        + "cut at the same instant; 'longest' is of runs without a split vote, and "
                        + "'less splits' of all runs, less one election timeout per split vote"));
    }

    private static List<Row> rows(TruthOptions options, Kind kind, boolean drawsPhases) {
        StackCluster.Setting setting = new StackCluster.Setting(
                WATCHED, NODES, kind.version(), options.plantedBug(), drawsPhases);
        List<Outage> outages = new ArrayList<>();
        for (int i = 0; i < options.sizes().kills(); i++) {
            Optional<Outage> outage = outage(options.seed() * 1_000_003 + i, setting);
            if (outage.isEmpty()) {
                return rows(kind, List.of());
            }
            outages.add(outage.get());
        }
        return rows(kind, outages);
    }

    /** @param outages empty if one did not end, which fails every row */
    static List<Row> rows(Kind kind, List<Outage> outages) {
        int seeds = Math.max(1, outages.size());
        List<Outage> firstTries =
                outages.stream().filter(one -> one.splitVotes() == 0).toList();
        Batch all = seconds(outages, 0);
        double splitShare =
                all.isEndless() ? Batch.ENDLESS : 1 - (double) firstTries.size() / seeds;
        String prefix = "outage, " + kind.name() + ", ";
        return List.of(
                Row.gate(
                        "T5",
                        prefix + "distance",
                        "",
                        new Comparison(all.distance(kind.outage()), 0),
                        Batch.distanceAllowed(seeds)),
                within(prefix + "shortest", all.least(), kind),
                within(prefix + "longest", most(seconds(firstTries, 0)), kind),
                Row.gate(
                        "T5",
                        prefix + "split votes",
                        "",
                        new Comparison(splitShare, SPLIT_SHARE),
                        Batch.shareAllowed(SPLIT_SHARE, seeds)),
                within(
                        prefix + "longest less splits",
                        most(seconds(outages, SPLIT_SECONDS_MAX)),
                        kind));
    }

    /** The outages' lengths, each less {@code perSplit} seconds for each of its split votes. */
    private static Batch seconds(List<Outage> outages, double perSplit) {
        PrimitiveIterator.OfDouble each = outages.stream()
                .mapToDouble(one -> one.nanos() / SECOND - one.splitVotes() * perSplit)
                .iterator();
        return Batch.of(
                Math.max(1, outages.size()),
                () -> each.hasNext() ? each.nextDouble() : Batch.ENDLESS);
    }

    private static double most(Batch batch) {
        return batch.quantile(1 - 0.5 / batch.size());
    }

    /** Holds a value between the kind's shortest and longest outage. */
    private static Row within(String name, double value, Kind kind) {
        double middle = (kind.least() + kind.most()) / 2;
        return Row.gate("T5", name, "s", new Comparison(value, middle), kind.most() - middle);
    }

    private static Optional<Outage> outage(long seed, StackCluster.Setting setting) {
        try (StackCluster cluster = new StackCluster(seed, setting)) {
            cluster.run(CUT_AT_NANOS);
            return cluster.outage(NODES.get(0), PATIENCE_NANOS);
        }
    }
}
