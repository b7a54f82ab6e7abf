package io.biplane.testbed.cause;

import io.biplane.kv.api.ReplicaDescriptor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** On which machines the ranges of a run had their voters, over time. */
public final class Voters {
    private final List<Placed> placed = new ArrayList<>();

    private record Placed(long atNanos, String id, String range, List<String> hosts) {}

    /**
     * Takes a range's replicas from then on, in order of time. While they change, the voters that
     * were count.
     *
     * @param range its id, with the name of its cluster where there are several
     * @param hosts what people call the machine of a replica
     */
    public void place(
            long atNanos,
            String range,
            List<ReplicaDescriptor> replicas,
            Function<ReplicaDescriptor, String> hosts) {
        placed.add(new Placed(
                atNanos,
                range,
                range,
                replicas.stream()
                        .filter(replica -> replica.type() == ReplicaDescriptor.Type.VOTER
                                || replica.type() == ReplicaDescriptor.Type.VOTER_OUTGOING)
                        .map(hosts)
                        .sorted()
                        .toList()));
    }

    /** The same, with the ranges called as people do: {@code main.kv/1}. */
    public Voters named(UnaryOperator<String> names) {
        Voters named = new Voters();
        placed.forEach(one -> named.placed.add(
                new Placed(one.atNanos(), one.id(), names.apply(one.range()), one.hosts())));
        return named;
    }

    /** In order of their names; none of a range that is not known. */
    List<String> of(String range, long atNanos) {
        return at(range, atNanos).map(Placed::hosts).orElse(List.of());
    }

    /** What the machines call a range: {@code r7}, {@code east.r7}; empty if it is not known. */
    String idOf(String range, long atNanos) {
        return at(range, atNanos).map(Placed::id).orElse("");
    }

    /** Since when those of an instant have been the range's voters. */
    long sinceNanos(String range, long atNanos) {
        return at(range, atNanos).map(Placed::atNanos).orElse(atNanos);
    }

    private Optional<Placed> at(String range, long atNanos) {
        return placed.stream()
                .filter(one -> one.range().equals(range) && one.atNanos() <= atNanos)
                .reduce((earlier, later) -> later);
    }
}
