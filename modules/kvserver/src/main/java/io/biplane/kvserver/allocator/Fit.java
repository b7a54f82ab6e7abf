package io.biplane.kvserver.allocator;

import io.biplane.settings.zone.Conjunction;
import io.biplane.settings.zone.SpanConfig;

import java.util.List;

/**
 * How well a set of stores suits a range. Less is better, and the earlier field decides.
 *
 * @param unmet replicas that the constraints want elsewhere
 * @param sharedTiers locality tiers that two replicas have in common, summed over all pairs
 */
record Fit(long unmet, long sharedTiers) implements Comparable<Fit> {
    static Fit of(List<StoreDescriptor> stores, SpanConfig config) {
        long unmet = 0;
        for (Conjunction conjunction : config.constraints()) {
            long matching = stores.stream()
                    .filter(store -> store.satisfies(conjunction))
                    .count();
            int wanted = conjunction.replicas() == Conjunction.ALL
                    ? stores.size()
                    : conjunction.replicas();
            unmet += Math.max(0, wanted - matching);
        }
        long shared = 0;
        for (int i = 0; i < stores.size(); i++) {
            for (int j = 0; j < i; j++) {
                shared += stores.get(i).locality().tiersShared(stores.get(j).locality());
            }
        }
        return new Fit(unmet, shared);
    }

    @Override
    public int compareTo(Fit other) {
        return unmet != other.unmet
                ? Long.compare(unmet, other.unmet)
                : Long.compare(sharedTiers, other.sharedTiers);
    }
}
