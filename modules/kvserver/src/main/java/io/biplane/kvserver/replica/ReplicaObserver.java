package io.biplane.kvserver.replica;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kvserver.apply.AppliedEntry;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.command.ProposalId;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.liveness.SupportView;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.port.RaftObserver;
import io.biplane.storage.engine.SpanSnapshot;
import io.biplane.storage.engine.Version;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Watches all replicas of a simulation for properties that no single node can see. Called directly,
 * without messages, by the replicas as they run; must not call back and must not change anything
 * they see.
 */
public interface ReplicaObserver {
    /** Watches nothing. */
    ReplicaObserver NONE = new ReplicaObserver() {};

    /** The observer of one replica's Raft core, from its start on. */
    default RaftObserver raft(RangeId range, NodeId node, ReplicaId replica) {
        return RaftObserver.NONE;
    }

    /** A replica starts; it can be asked at any time whether it would serve. */
    default void started(RangeId range, NodeId node, ServingProbe probe) {}

    /** A replica finds at its start that its disk lacks what was durable; its process ends. */
    default void lacks(NodeId node, String finding) {}

    /** A node's store starts, with no replicas yet. */
    default void storeStarted(NodeId node) {}

    /** A node's engine holds a range with this span, from its start, a snapshot or a split. */
    default void holds(NodeId node, RangeDescriptor range) {}

    /** A node's engine no longer holds a range. */
    default void released(NodeId node, RangeId range) {}

    /** A node has read span configs that are new to it. */
    default void configured(SpanConfigs configs) {}

    /** A replica has left its range for good. */
    default void gone(RangeId range, NodeId node) {}

    /** A holder is about to propose a lease for another node, of which it knows this much. */
    default void handsOver(RangeId range, Lease next, LivenessView known) {}

    /** A replica has applied an entry. */
    default void applied(RangeId range, NodeId node, AppliedEntry entry) {}

    /** A replica has taken this state over from a snapshot. */
    default void restored(RangeId range, NodeId node, RangeState state) {}

    /**
     * A replica has evaluated a request under its lease now.
     *
     * @param state what it had applied, the lease included
     * @param at time of the request's reads or writes; zero if it failed
     */
    default void serves(NodeId node, RangeState state, Timestamp at) {}

    /**
     * A store shows the support that it gives and has.
     *
     * @param clock of the store's process; to be watched, not read
     */
    default void supports(NodeId node, SupportView view, HybridClock clock) {}

    /** A leaseholder promises that the range accepts no further write at or below a time. */
    default void closes(RangeId range, Timestamp closed) {}

    /**
     * A leaseholder has proposed an ingest of history, which may write below a closed timestamp.
     */
    default void ingestsHistory(RangeId range, ProposalId proposal) {}

    /** A leaseholder tells a client that its write at {@code index} has taken effect. */
    default void acknowledges(RangeId range, NodeId node, long index) {}

    /** Asks a replica what it would do now, and what it holds. */
    @FunctionalInterface
    interface ServingProbe {
        /** The sequence of the valid lease held, or 0. */
        long servesUnderSequence();

        /** Whether it leads the range's Raft group, as far as it knows. */
        default boolean leads() {
            return false;
        }

        /** Whether its range has no other voter, as far as it knows. */
        default boolean isOnlyVoter() {
            return false;
        }

        /** Whether no promise to a fortified leader keeps it from electing another one now. */
        default boolean isFreeToVote() {
            return false;
        }

        /** Whether it leads, and has given another replica up until a snapshot has arrived. */
        default boolean sendsSnapshotTo(long replicaId) {
            return false;
        }

        /** Whether it follows a leader, and has applied all that it knows to be committed. */
        default boolean isWaitingForLeader() {
            return false;
        }

        /** Whether its store has the applied state, descriptor and lease that it works by. */
        default boolean isStateStored() {
            return true;
        }

        /** What its node's hybrid clock says. */
        default Timestamp now() {
            return Timestamp.ZERO;
        }

        /** Of the last entry that it has applied; 0 before it has anything. */
        default long appliedIndex() {
            return 0;
        }

        /** The newest value of each key of a span; empty when its store cannot be read. */
        default Optional<SortedMap<Key, byte[]>> values(Span span) {
            return Optional.empty();
        }

        /** All versions of a span, tombstones included; empty when they cannot be read. */
        default Optional<List<Version>> versions(Span span) {
            return Optional.empty();
        }

        /** Whether it has an intent in a span, or cannot read its intents. */
        default boolean hasIntents(Span span) {
            return false;
        }

        /** Puts versions on its disk without Raft, for a run's set-up. They take no time. */
        default void preload(SpanSnapshot versions) {}

        /** What it holds; empty before it has anything. */
        default Optional<Rows> rows() {
            return Optional.empty();
        }
    }

    /**
     * All that a replica holds of its range.
     *
     * @param index of the last entry applied
     * @param checksum over every version of every row, and over which batches took effect
     */
    record Rows(long index, long checksum) {}
}
