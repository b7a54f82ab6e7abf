package io.biplane.runner.budget;

import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.timeline.FaultBudget.Quiet;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/** Says what is amiss in clusters that nothing has been done to for a while. */
public final class ClusterHealth {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final String UNDER_REPLICATED = "under-replicated";

    private final SimClusters clusters;
    private final UnaryOperator<String> rangeNames;
    private final List<LoadSpec> loads;
    private final Function<String, Samples> samples;

    /**
     * Over all clusters and loads of a simulation.
     *
     * @param rangeNames what people call a range, by its id
     * @param samples of a load so far, by its name; what it waits for is unanswered, and over now
     */
    public ClusterHealth(
            SimClusters clusters,
            UnaryOperator<String> rangeNames,
            List<LoadSpec> loads,
            Function<String, Samples> samples) {
        this.clusters = clusters;
        this.rangeNames = rangeNames;
        this.loads = List.copyOf(loads);
        this.samples = samples;
    }

    /**
     * Something that is amiss.
     *
     * @param kind the same for whichever ranges, and however many errors
     * @param words all of it, for people
     */
    public record Lack(String kind, String words) {}

    /**
     * What is amiss at the end of a quiet window, the worst first; one of a kind, and of a load. A
     * range whose replicas have changed in its second half may be amid a move.
     *
     * @param changedAtNanos when the replicas of a range changed last, since zero, by its id
     */
    public List<Lack> atEndOf(Quiet quiet, ToLongFunction<String> changedAtNanos) {
        List<Lack> amiss = ofRanges(range -> changedAtNanos.applyAsLong(range) >= middleOf(quiet));
        amiss.addAll(ofLoads(quiet));
        return amiss;
    }

    /** Whether every range is led, served, and has the copies that it may have. */
    public boolean isWhole() {
        return ofRanges(range -> false).isEmpty();
    }

    private static long middleOf(Quiet quiet) {
        return (quiet.fromNanos() + quiet.untilNanos()) / 2;
    }

    private List<Lack> ofRanges(Predicate<String> mayMove) {
        List<Lack> amiss = new ArrayList<>();
        for (SimCluster cluster : clusters.all()) {
            Set<String> unavailable = Availability.unavailable(cluster);
            add(
                    amiss,
                    "without a leader",
                    cluster,
                    range -> cluster.leader(range.id())
                            .flatMap(cluster::nodeOf)
                            .filter(node -> !unavailable.contains(node.name()))
                            .isEmpty());
            add(
                    amiss,
                    "without a leaseholder",
                    cluster,
                    range -> cluster.nodes().stream()
                            .filter(SimNode::isReady)
                            .noneMatch(node -> cluster.serves(range.id(), node.name())));
            add(amiss, UNDER_REPLICATED, cluster, range -> isShort(range, cluster, unavailable));
            add(
                    amiss,
                    "amid a change of replicas",
                    cluster,
                    range -> range.isChanging()
                            && !mayMove.test(cluster.fullName(range.id().toString())));
        }
        return amiss;
    }

    private void add(
            List<Lack> amiss, String lack, SimCluster cluster, Predicate<RangeDescriptor> lacks) {
        List<String> names = cluster.ranges().stream()
                .filter(lacks)
                .map(range -> rangeNames.apply(cluster.fullName(range.id().toString())))
                .toList();
        if (!names.isEmpty()) {
            String first = String.join(", ", names.subList(0, Math.min(3, names.size())));
            String more = names.size() > 3 ? " and " + (names.size() - 3) + " more" : "";
            String hint = lack.equals(UNDER_REPLICATED) ? whyShort(cluster) : "";
            amiss.add(new Lack(lack, lack + ": " + first + more + hint));
        }
    }

    private static String whyShort(SimCluster cluster) {
        Set<String> away = Availability.unavailable(cluster);
        boolean areStarting = !away.isEmpty()
                && Availability.former(cluster).isEmpty()
                && cluster.nodes().stream()
                        .filter(node -> away.contains(node.name()))
                        .allMatch(node -> node.isRunning() && !node.isReady());
        return areStarting
                ? " (still starting: " + String.join(", ", away) + ")"
                : " (a node that is gone is replaced after server.time_until_store_dead)";
    }

    /**
     * Whether one of its voters is away. One that is yet to grow with its cluster is not short:
     * that may take longer than a window.
     */
    private static boolean isShort(
            RangeDescriptor range, SimCluster cluster, Set<String> unavailable) {
        return range.replicas().stream()
                .filter(ReplicaDescriptor::isVoter)
                .anyMatch(replica -> cluster.nodeOf(replica.node())
                        .filter(node -> !unavailable.contains(node.name()))
                        .isEmpty());
    }

    /**
     * Loads that were not served in the second half of a quiet window, at its end; the first half
     * is for what was hurt to recover.
     */
    private List<Lack> ofLoads(Quiet quiet) {
        long fromNanos = middleOf(quiet);
        List<Lack> amiss = new ArrayList<>();
        for (LoadSpec load : loads) {
            Served served = new Served(fromNanos, quiet.untilNanos());
            samples.apply(load.name())
                    .forEach((operation, dueAt, doneAt, outcome) ->
                            served.add(dueAt, doneAt, outcome));
            String since = " since " + DurationText.print(fromNanos);
            if (served.errors > 0) {
                amiss.add(new Lack(
                        "a load had errors",
                        "load " + load.name() + " had " + served.errors
                                + (served.errors == 1 ? " error" : " errors") + since));
            } else if (served.answers == 0
                    && (isDue(load, fromNanos, quiet.untilNanos())
                            || !load.arrivals().only().isEmpty() && served.isLongAwaited())) {
                amiss.add(new Lack(
                        "a load had no answer", "load " + load.name() + " had no answer" + since));
            } else if (served.hanging() > 0) {
                amiss.add(new Lack(
                        "a load still waits",
                        "load " + load.name() + " still waits for " + served.hanging()
                                + " of its operations from before "
                                + DurationText.print(fromNanos)));
            } else if (served.isAnyOverdue(load.timeoutNanos())) {
                amiss.add(new Lack(
                        "a load still waits",
                        "load " + load.name()
                                + " has waited for an operation for more than half its timeout"));
            }
        }
        return amiss;
    }

    /** Counts what came of a load in the second half of a window. */
    private static final class Served {
        private final long fromNanos;
        private final long untilNanos;
        private long answers;
        private long errors;
        /** When those were due that are waited for at its end. */
        private final List<Long> awaited = new ArrayList<>();

        Served(long fromNanos, long untilNanos) {
            this.fromNanos = fromNanos;
            this.untilNanos = untilNanos;
        }

        /** Due before it, and waited for at its end. */
        long hanging() {
            return awaited.stream().filter(dueAt -> dueAt < fromNanos).count();
        }

        /** Whether one that was due in its first half is waited for at its end. */
        boolean isLongAwaited() {
            return awaited.stream()
                    .anyMatch(dueAt -> dueAt >= fromNanos && 2 * dueAt < fromNanos + untilNanos);
        }

        /**
         * Where half the window is about as long as the timeout, nothing that is due in that half
         * times out within it.
         */
        boolean isAnyOverdue(long timeoutNanos) {
            long patienceNanos = Math.max(timeoutNanos / 2, Silences.OUTAGE_NANOS_MIN);
            return awaited.stream().anyMatch(dueAt -> untilNanos - dueAt > patienceNanos);
        }

        void add(long dueAtNanos, long doneAtNanos, Samples.Outcome outcome) {
            if (outcome == Samples.Outcome.UNANSWERED && doneAtNanos >= untilNanos) {
                awaited.add(dueAtNanos);
            } else if (dueAtNanos >= fromNanos && outcome == Samples.Outcome.OK) {
                answers++;
            } else if (dueAtNanos >= fromNanos) {
                errors++;
            }
        }
    }

    /** Whether something of a load is certainly due between two instants. */
    private static boolean isDue(LoadSpec load, long fromNanos, long untilNanos) {
        Arrivals arrivals = load.arrivals();
        // Those of a user's are due anywhere in their client's period.
        int apart = load.workload().isOwn() ? load.clients() : 1;
        double seconds = (Math.min(untilNanos, arrivals.untilNanos())
                        - Math.max(fromNanos, arrivals.fromNanos() + arrivals.rampNanos()))
                / NANOS_PER_SECOND;
        return arrivals.only().isEmpty()
                && seconds > 0
                && (arrivals.model() == Arrivals.Model.CLOSED
                        || seconds * arrivals.ratePerSecond() > 2 * apart);
    }
}
