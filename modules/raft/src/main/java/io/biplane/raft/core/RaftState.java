package io.biplane.raft.core;

import io.biplane.raft.HardState;
import io.biplane.raft.Payload;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.config.PlantedBug;
import io.biplane.raft.config.Priority;
import io.biplane.raft.config.RaftConfig;
import io.biplane.raft.log.Entry;
import io.biplane.raft.log.EntrySlice;
import io.biplane.raft.log.RaftLog;
import io.biplane.raft.message.RaftMessage;
import io.biplane.raft.message.RaftMessage.CommittedEntry;
import io.biplane.raft.port.LeaderSupport;
import io.biplane.raft.port.RaftObserver;
import io.biplane.raft.port.RecoveredState;
import io.biplane.raft.port.Role;
import io.biplane.raft.progress.ProgressTracker;

import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/**
 * The fields of one replica and the parts that work on them. The owner object of the hot path: many
 * mutable fields in one place, reached without indirection, invisible outside of the package.
 */
final class RaftState {
    final RaftConfig config;
    final ReplicaId self;
    final RaftLog log;
    final ProgressTracker tracker;
    final LongUnaryOperator draw;
    final LeaderSupport support;
    final RaftObserver observer;

    final Outbox outbox;
    final Roles roles = new Roles(this);
    final Elections elections = new Elections(this);
    final Replication replication = new Replication(this);
    final Snapshots snapshots = new Snapshots(this);
    final Reads reads = new Reads(this);
    final Transfers transfers = new Transfers(this);
    final Memberships memberships = new Memberships(this);
    final Fortification fortification = new Fortification(this);
    final Quiescence quiescence = new Quiescence(this);

    /**
     * Current term; 0 before the first election this replica hears of. Durable before any message
     * that depends on it leaves. Never falls.
     */
    long term;
    /**
     * Whom this replica votes for in {@link #term}; none while it has not voted. Durable likewise.
     * Set once a term; a new term resets it.
     */
    ReplicaId vote;
    /**
     * Leader of {@link #term} that this replica fortifies: it helps nobody else to be elected while
     * its store supports that leader's. None if {@code supportedEpoch == 0}. Durable likewise.
     * Reset by a new term, by the leader's word that members are free, and when the support has
     * lapsed.
     */
    ReplicaId supportedLeader;
    /**
     * Store-liveness epoch of that promise; 0 for none. Invariant: {@code supportedEpoch != 0}
     * exactly if there is a {@link #supportedLeader}.
     */
    long supportedEpoch;
    /**
     * Whether one of the four fields above changed since {@link Outbox} last handed them out for
     * writing.
     */
    boolean hardStateDirty;

    /** What this replica does in {@link #term}; not durable, a restart begins as follower. */
    Role role = Role.FOLLOWER;
    /**
     * Known leader of {@link #term}; none while it is not known. Invariant: {@code leader == self}
     * exactly if {@code role == LEADER}. Reset by a new term, by standing for election, by
     * resigning, and when a promise to it ends.
     */
    ReplicaId leader = ReplicaId.NONE;

    /**
     * How early this replica campaigns compared to others; the shell sets it, nothing resets it.
     */
    Priority priority = Priority.NORMAL;
    /**
     * Whether the group is idle and this replica's timers rest: no deadline below is looked at. Any
     * message but the echo of what put the group to sleep ends it, and so does a proposal.
     */
    boolean quiesced;
    /**
     * The election timeout in force, between {@code timeoutNanosMin} and {@code timeoutNanosMax}
     * unless {@link #priority} moves it. Drawn anew for each attempt and for each leader's term.
     */
    long electionTimeoutNanos;
    /**
     * When this replica campaigns unless it hears of a leader before: the last sign of life, or the
     * start of the last attempt, plus {@link #electionTimeoutNanos}. {@code Long.MAX_VALUE} while
     * it leads.
     */
    long electionDeadlineNanos;
    /**
     * When the leader was last heard of; {@code Long.MIN_VALUE} if never in this life. Votes are
     * refused for the shortest election timeout after it (dissertation §4.2.3).
     */
    long leaderContactAtNanos = Long.MIN_VALUE;
    /**
     * Before this instant no vote is given, because one life ago a leader may have been promised
     * its lease; {@code Long.MIN_VALUE} if reads need no such lease. Set once, at the start.
     */
    long votesRefusedUntilNanos = Long.MIN_VALUE;
    /**
     * Leader: when the next heartbeats are due; {@code Long.MAX_VALUE} while nobody needs one, as
     * when all followers support the leader by their stores, and on every replica that does not
     * lead.
     */
    long heartbeatDeadlineNanos = Long.MAX_VALUE;
    /**
     * Leader: when it next makes sure that it hears from a quorum, and resigns if not (dissertation
     * §6.2). {@code Long.MAX_VALUE} on every replica that does not lead.
     */
    long quorumCheckDeadlineNanos = Long.MAX_VALUE;

    RaftState(
            RaftConfig config,
            RecoveredState recovered,
            LongUnaryOperator draw,
            LeaderSupport support,
            RaftObserver observer) {
        this.config = config;
        this.self = config.self();
        this.draw = draw;
        this.support = support;
        this.observer = observer;
        HardState hardState = recovered.hardState();
        this.term = hardState.term();
        this.outbox = new Outbox(this, term);
        this.vote = hardState.vote();
        this.supportedLeader = hardState.supportedLeader();
        this.supportedEpoch = hardState.supportedEpoch();
        this.log = new RaftLog(
                recovered.compactedIndex(),
                recovered.compactedTerm(),
                recovered.entries(),
                hardState.commitIndex(),
                recovered.appliedIndex());
        this.tracker = new ProgressTracker(
                config.limits().inflightMessagesMax(),
                config.limits().inflightBytesMax(),
                has(PlantedBug.IGNORE_OUTGOING_HALF));
        tracker.configure(recovered.configuration(), log.lastIndex());
    }

    boolean has(PlantedBug bug) {
        return config.plantedBug() == bug;
    }

    boolean isLeader() {
        return role == Role.LEADER;
    }

    HardState hardState() {
        return new HardState(term, vote, log.committedIndex(), supportedLeader, supportedEpoch);
    }

    CommittedEntry knownCommitted() {
        return new CommittedEntry(log.committedIndex(), log.term(log.committedIndex()));
    }

    /** Whether something waits to be handed out for writing. */
    boolean hasUnwritten() {
        return hardStateDirty || log.hasUnhanded();
    }

    /** Appends a leader's own entry. */
    Entry appendOwn(Payload payload) {
        Entry entry = new Entry(term, log.lastIndex() + 1, payload);
        log.append(entry);
        return entry;
    }

    /** Tells the observer of the entries from {@code fromIndex} to the end. */
    void observeAppended(long fromIndex) {
        if (observer != RaftObserver.NONE) {
            observer.appended(log.slice(fromIndex, log.lastIndex(), Long.MAX_VALUE));
        }
    }

    /** Appends a leader's entries received from it. */
    void appendReceived(EntrySlice entries) {
        log.append(entries);
        observer.appended(entries);
    }

    /** Moves the committed index; true if it moved. */
    boolean commitTo(long index) {
        if (!log.commitTo(index)) {
            return false;
        }
        observer.committed(index, isLeader());
        return true;
    }

    /** Sends each other voter the message that is made for it. */
    void sendToVoters(Function<ReplicaId, RaftMessage> message) {
        for (int i = 0; i < tracker.size(); i++) {
            ReplicaId to = tracker.at(i).replica();
            if (!to.is(self) && tracker.configuration().isVoter(to)) {
                outbox.send(message.apply(to));
            }
        }
    }
}
