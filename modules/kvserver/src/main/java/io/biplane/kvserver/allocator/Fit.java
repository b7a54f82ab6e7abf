package io.biplane.kvserver.allocator;

import io.biplane.settings.zone.Conjunction;
import io.biplane.settings.zone.SpanConfig;

import java.util.Comparator;
import java.util.List;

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

    static Fit of(Layout layout, SpanConfig config) {
        List<StoreDescriptor> all = layout.all();
        long amongVoters = sharedTiers(layout.voters());
        return new Fit(
                unmet(layout.voters(), config.voterConstraints()),
                unmet(all, config.constraints()),
                amongVoters,
                layout.nonVoters().isEmpty() ? amongVoters : sharedTiers(all));
    }

    private static long unmet(List<StoreDescriptor> stores, List<Conjunction> constraints) {
        long unmet = 0;
        for (Conjunction conjunction : constraints) {
            long matching = stores.stream()
                    .filter(store -> store.satisfies(conjunction))
                    .count();
            int wanted = conjunction.replicas() == Conjunction.ALL
                    ? stores.size()
                    : conjunction.replicas();
            unmet += Math.max(0, wanted - matching);
        }
        return unmet;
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
