package io.biplane.kv.api;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

import java.util.List;

/**
 * What is known of a range: its span and replicas.
 *
 * @param id the range
 * @param span its keys
 * @param generation grows with each change of span or replicas; the higher one is right
 * @param replicas in order of replica id
 * @param nextReplicaId the id the next replica gets
 * @param splitEnforcedUntil until when a user wants a range to start at this one's start key;
 *     {@link Timestamp#MAX} for ever, zero if no user has asked for it. Source: CockroachDB's
 *     sticky bit
 */
public record RangeDescriptor(
        RangeId id,
        Span span,
        long generation,
        List<ReplicaDescriptor> replicas,
        long nextReplicaId,
        Timestamp splitEnforcedUntil) {
    /**
     * Where nodes lack, a range goes on with fewer voters, down to so many. Source:
     * docs/reference/operations.md §3.
     */
    public static final int VOTERS_MIN = 3;

    public RangeDescriptor {
        replicas = List.copyOf(replicas);
    }

    /** A range whose start no user has asked for. */
    public RangeDescriptor(
            RangeId id,
            Span span,
            long generation,
            List<ReplicaDescriptor> replicas,
            long nextReplicaId) {
        this(id, span, generation, replicas, nextReplicaId, Timestamp.ZERO);
    }

    /** What remains of this range when it is split at the key. */
    public RangeDescriptor leftOf(Key key) {
        return new RangeDescriptor(
                id,
                new Span(span.start(), key),
                generation + 1,
                replicas,
                nextReplicaId,
                splitEnforcedUntil);
    }

    /** The new range when this one is split at the key. It has the same replicas. */
    public RangeDescriptor rightOf(Key key, RangeId newId, Timestamp enforcedUntil) {
        return new RangeDescriptor(
                newId,
                new Span(key, span.end()),
                generation + 1,
                replicas,
                nextReplicaId,
                enforcedUntil);
    }

    /** The next generation, with another {@link #splitEnforcedUntil}. */
    public RangeDescriptor enforcedUntil(Timestamp until) {
        return new RangeDescriptor(id, span, generation + 1, replicas, nextReplicaId, until);
    }

    /** Whether the node has a replica. */
    public boolean isOn(NodeId node) {
        for (ReplicaDescriptor replica : replicas) {
            if (replica.node().equals(node)) {
                return true;
            }
        }
        return false;
    }

    /** Whether it is amid a change of replicas: it has a learner, or is joint. */
    public boolean isChanging() {
        return replicas.stream().anyMatch(replica -> replica.type().isTransient());
    }

    /** Those that vote, or are joining or leaving the voters. */
    public List<ReplicaDescriptor> votersAndLearners() {
        return replicas.stream()
                .filter(replica -> replica.isVoter() || replica.type().isTransient())
                .toList();
    }

    /** Whether the node has a replica that votes, in either half of a joint configuration. */
    public boolean hasVoterOn(NodeId node) {
        return replicas.stream()
                .anyMatch(replica -> replica.isVoter() && replica.node().equals(node));
    }

    public boolean hasNonVoterOn(NodeId node) {
        return replicas.stream()
                .anyMatch(replica -> replica.isNonVoter() && replica.node().equals(node));
    }

    /** Whether one replica alone votes: it has nobody to give lease or leadership to. */
    public boolean hasOneVoter() {
        return replicas.stream().filter(ReplicaDescriptor::isVoter).count() == 1;
    }

    /**
     * Written out, as each answer brings a descriptor to compare: a record's own goes by method
     * handles, which are slow in a short run.
     */
    @Override
    public boolean equals(Object other) {
        return this == other
                || other instanceof RangeDescriptor range
                        && generation == range.generation
                        && nextReplicaId == range.nextReplicaId
                        && id.equals(range.id)
                        && span.equals(range.span)
                        && splitEnforcedUntil.equals(range.splitEnforcedUntil)
                        && replicas.equals(range.replicas);
    }

    @Override
    public int hashCode() {
        return 31 * id.hashCode() + Long.hashCode(generation);
    }
}
