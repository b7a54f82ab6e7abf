package io.biplane.kv.address;

import static java.util.stream.Collectors.joining;

import io.biplane.settings.zone.Constraint;

import java.util.List;

/**
 * Where a node stands, from the largest place to the smallest; two nodes with the same tiers share
 * a failure domain. Source: CockroachDB {@code --locality=region=us-east,zone=us-east-a}.
 *
 * @param tiers such as region and zone, in that order
 */
public record Locality(List<Tier> tiers) {
    /** Says nothing of where a node stands. */
    public static final Locality UNKNOWN = new Locality(List.of());

    /** One level, such as {@code zone=us-east-a}. */
    public record Tier(String key, String value) {
        @Override
        public String toString() {
            return key + "=" + value;
        }
    }

    public Locality {
        tiers = List.copyOf(tiers);
    }

    public static Locality of(String region, String zone) {
        return new Locality(List.of(new Tier("region", region), new Tier("zone", zone)));
    }

    public boolean satisfies(Constraint constraint) {
        return tiers.contains(new Tier(constraint.key(), constraint.value()))
                == constraint.isRequired();
    }

    /** How many tiers two places have in common, from the largest on: 0 in different regions. */
    public int tiersShared(Locality other) {
        int shared = 0;
        while (shared < tiers.size()
                && shared < other.tiers.size()
                && tiers.get(shared).equals(other.tiers.get(shared))) {
            shared++;
        }
        return shared;
    }

    /** {@link #tiersShared} with each of some places, in sum: how crowded a place is. */
    public long tiersSharedWith(List<Locality> others) {
        long shared = 0;
        for (Locality other : others) {
            shared += tiersShared(other);
        }
        return shared;
    }

    @Override
    public String toString() {
        return tiers.stream().map(Tier::toString).collect(joining(","));
    }
}
