package io.biplane.kvserver.liveness;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.codec.RecordReader;
import io.biplane.base.codec.RecordWriter;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;

/**
 * A node's liveness record, as it lies in the liveness range.
 *
 * @param node whose
 * @param epoch grows when the node starts and when another declares it not alive; at least 1
 * @param expiration the node is alive until here, by anyone's clock within the max offset
 * @param draining whether it is giving its leases away
 * @param membership its standing
 * @param format the form in which it lies there; two records that say the same are equal whatever
 *     theirs is
 */
public record LivenessRecord(
        NodeId node,
        long epoch,
        Timestamp expiration,
        boolean draining,
        Membership membership,
        int format) {
    private static final Membership[] MEMBERSHIPS = Membership.values();
    private static final int BYTES = 48;

    /** A record of a node that has never been alive. */
    public static LivenessRecord initial(NodeId node) {
        return new LivenessRecord(
                node, 1, Timestamp.ZERO, false, Membership.ACTIVE, RecordFormat.FIXED);
    }

    /** Whether the node counts as alive at {@code now}. */
    public boolean isLive(Timestamp now) {
        return expiration.isAfter(now);
    }

    /**
     * Whether this record is a later one of the same node than {@code other}. Of two that differ in
     * nothing that grows, the one further on its way out of the cluster is: all nodes have to agree
     * on which to keep.
     */
    public boolean supersedes(LivenessRecord other) {
        if (epoch != other.epoch) {
            return epoch > other.epoch;
        }
        int byTime = expiration.compareTo(other.expiration);
        int byStanding = byTime != 0 ? byTime : membership.compareTo(other.membership);
        return byStanding > 0 || byStanding == 0 && draining && !other.draining;
    }

    public LivenessRecord withEpoch(long next) {
        return new LivenessRecord(node, next, expiration, draining, membership, format);
    }

    public LivenessRecord withExpiration(Timestamp next) {
        return new LivenessRecord(node, epoch, next, draining, membership, format);
    }

    public LivenessRecord withDraining(boolean next) {
        return new LivenessRecord(node, epoch, expiration, next, membership, format);
    }

    public LivenessRecord withMembership(Membership next) {
        return new LivenessRecord(node, epoch, expiration, draining, next, format);
    }

    /** Active again. It expires a nanosecond later, so that it {@link #supersedes} this one. */
    LivenessRecord recommissioned() {
        return withMembership(Membership.ACTIVE).withExpiration(expiration.plusNanos(1));
    }

    /** The same, to be written in another form. */
    LivenessRecord in(int next) {
        return next == format
                ? this
                : new LivenessRecord(node, epoch, expiration, draining, membership, next);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LivenessRecord that
                && node.equals(that.node)
                && epoch == that.epoch
                && expiration.equals(that.expiration)
                && draining == that.draining
                && membership == that.membership;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * node.value() + epoch);
    }

    /** The record as it lies in the range: a form has one encoding for each value. */
    public byte[] bytes() {
        return new RecordWriter(format, BYTES)
                .number(node.value())
                .number(epoch)
                .timestamp(expiration)
                .bool(draining)
                .constant(membership)
                .toBytes();
    }

    /** Reads a record that is no newer than {@code newest}. */
    public static LivenessRecord read(byte[] bytes, int newest) {
        RecordReader in = new RecordReader(bytes, newest);
        return new LivenessRecord(
                new NodeId(in.number32()),
                in.number(),
                in.timestamp(),
                in.bool(),
                in.constant(MEMBERSHIPS),
                in.format());
    }
}
