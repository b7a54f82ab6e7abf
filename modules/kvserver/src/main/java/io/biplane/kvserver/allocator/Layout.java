package io.biplane.kvserver.allocator;

import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;

import java.util.List;
import java.util.stream.Stream;

/**
 * The stores of a range's replicas by role, as they are or would be after a change.
 *
 * @param voters with learners, which are about to vote
 */
record Layout(List<StoreDescriptor> voters, List<StoreDescriptor> nonVoters) {
    static Layout of(RangeDescriptor range, StorePool pool) {
        return new Layout(
                range.votersAndLearners().stream()
                        .map(replica -> pool.store(replica.node()))
                        .toList(),
                range.replicas().stream()
                        .filter(ReplicaDescriptor::isNonVoter)
                        .map(replica -> pool.store(replica.node()))
                        .toList());
    }

    List<StoreDescriptor> all() {
        return nonVoters.isEmpty()
                ? voters
                : Stream.concat(voters.stream(), nonVoters.stream()).toList();
    }

    Layout without(StoreDescriptor store) {
        return new Layout(without(voters, store), without(nonVoters, store));
    }

    /** With a new voter, or with a non-voter promoted. */
    Layout withVoter(StoreDescriptor store) {
        return new Layout(with(voters, store), without(nonVoters, store));
    }

    /** With a new non-voter, or with a voter demoted. */
    Layout withNonVoter(StoreDescriptor store) {
        return new Layout(without(voters, store), with(nonVoters, store));
    }

    private static List<StoreDescriptor> with(List<StoreDescriptor> stores, StoreDescriptor more) {
        return Stream.concat(stores.stream(), Stream.of(more)).toList();
    }

    private static List<StoreDescriptor> without(
            List<StoreDescriptor> stores, StoreDescriptor gone) {
        return stores.isEmpty()
                ? stores
                : stores.stream()
                        .filter(store -> !store.node().equals(gone.node()))
                        .toList();
    }
}
