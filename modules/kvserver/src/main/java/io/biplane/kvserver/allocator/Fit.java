package io.biplane.kvserver.allocator;

import io.biplane.base.id.NodeId;
import io.biplane.settings.zone.Conjunction;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * How well a layout suits a range. Less is better, and the earlier field decides.
 *
 * @param unmetVoters voters that the voter constraints want elsewhere
 * @param unmet replicas that the constraints want elsewhere
 * @param sharedVoterTiers locality tiers that two voters have in common, summed over all pairs
 * @param sharedTiers the same over all replicas
 */
record Fit(long unmetVoters, long unmet, long sharedVoterTiers, long sharedTiers)
        implements Comparable<Fit> {
    /** Leaves diversity aside. */
    static final Comparator<Fit> BY_CONSTRAINTS =
            Comparator.comparingLong(Fit::unmetVoters).thenComparingLong(Fit::unmet);

    /** Leaves the diversity of non-voters aside. */
    static final Comparator<Fit> BY_SURVIVAL =
            BY_CONSTRAINTS.thenComparingLong(Fit::sharedVoterTiers);

    /** Counts the replicas that some constraints want elsewhere, for many layouts of one range. */
    static final class Wants {
        private final List<Conjunction> constraints;

        /** The positions of the constraints that a store satisfies. */
        private final Map<NodeId, int[]> satisfied = new TreeMap<>();

        Wants(List<Conjunction> constraints) {
            this.constraints = constraints;
        }

        private long unmet(List<StoreDescriptor> stores) {
            if (constraints.isEmpty()) {
                return 0;
            }
            int[] counts = new int[constraints.size()];
            for (StoreDescriptor store : stores) {
                for (int each : satisfied.computeIfAbsent(store.node(), _ -> satisfiedBy(store))) {
                    counts[each]++;
                }
            }
            long unmet = 0;
            for (int i = 0; i < counts.length; i++) {
                int replicas = constraints.get(i).replicas();
                int wanted = replicas == Conjunction.ALL ? stores.size() : replicas;
                int matching = counts[i];
                unmet += Math.max(0, wanted - matching);
            }
            return unmet;
        }

        private int[] satisfiedBy(StoreDescriptor store) {
            return IntStream.range(0, constraints.size())
                    .filter(i -> store.satisfies(constraints.get(i)))
                    .toArray();
        }
    }

    static Fit of(Layout layout, Wants ofVoters, Wants ofAll) {
        List<StoreDescriptor> all = layout.all();
        long amongVoters = sharedTiers(layout.voters());
        return new Fit(
                ofVoters.unmet(layout.voters()),
                ofAll.unmet(all),
                amongVoters,
                layout.nonVoters().isEmpty() ? amongVoters : sharedTiers(all));
    }

    private static long sharedTiers(List<StoreDescriptor> stores) {
        long shared = 0;
        for (int i = 0; i < stores.size(); i++) {
            for (int j = 0; j < i; j++) {
                shared += stores.get(i).locality().tiersShared(stores.get(j).locality());
            }
        }
        return shared;
    }

    boolean meetsConstraints() {
        return unmetVoters == 0 && unmet == 0;
    }

    @Override
    public int compareTo(Fit other) {
        int survival = BY_SURVIVAL.compare(this, other);
        return survival != 0 ? survival : Long.compare(sharedTiers, other.sharedTiers);
    }
}
