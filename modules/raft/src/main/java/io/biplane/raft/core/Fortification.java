package io.biplane.raft.core;

import io.biplane.raft.ReplicaId;
import io.biplane.raft.message.RaftMessage.Defortify;
import io.biplane.raft.message.RaftMessage.Fortify;
import io.biplane.raft.message.RaftMessage.FortifyReply;
import io.biplane.raft.progress.Progress;
import io.biplane.raft.progress.ProgressState;

import java.util.TreeSet;

/**
 * Leader leases over store liveness (CockroachDB's leader fortification).
 *
 * <p>A follower promises, in one store-liveness epoch and durably, to elect nobody else while its
 * store supports the leader's store in that epoch. While a quorum's promises last, the leader leads
 * without heartbeats. When support is withdrawn, the follower campaigns after the random part of
 * its timeout: the fixed part has passed in store liveness.
 */
final class Fortification {
    private static final long NANOS_IN_MILLI = 1_000_000L;

    private final RaftState s;
    /**
     * Leader: latest instant up to which a quorum has promised in {@link #supportedTerm}; never
     * falls in a term.
     */
    private long supportedUntilNanos = Long.MIN_VALUE;

    /** Term that {@link #supportedUntilNanos} is about; another one resets that. */
    private long supportedTerm;
    /** Term in which this replica last led; 0 when somebody has led since, or it never did. */
    private long ledTerm;
    /** Members that have shown a term after {@link #ledTerm}: no promise of then binds them. */
    private final TreeSet<ReplicaId> released = new TreeSet<>();

    Fortification(RaftState state) {
        this.s = state;
    }

    private boolean isOn() {
        return s.config.features().fortification();
    }

    // ---- leader

    /** Asks everybody for the promise. */
    void becomeLeader() {
        if (!isOn()) {
            return;
        }
        ledTerm = s.term;
        released.clear();
        for (int i = 0; i < s.tracker.size(); i++) {
            ask(s.tracker.at(i));
        }
    }

    private void ask(Progress progress) {
        if (progress.replica().is(s.self) || !s.support.asksForPromises()) {
            return;
        }
        s.outbox.send(new Fortify(s.self, progress.replica(), s.term));
    }

    void onFortifyReply(FortifyReply m, long nowNanos) {
        if (s.isLeader() && s.tracker.contains(m.from())) {
            s.tracker.of(m.from()).fortify(m.epoch());
            s.memberships.leaveIfPossible(nowNanos);
        }
    }

    /**
     * Until when a quorum has promised to elect nobody else, or {@code Long.MIN_VALUE}; never falls
     * while this replica leads in a term, until it orders a transfer: from then on it promises
     * nothing any more, because the target may be elected at any time.
     */
    long supportedUntilNanos(long nowNanos) {
        if (!mayPromise()) {
            return Long.MIN_VALUE;
        }
        supportedUntilNanos = withPromised(presentSupportNanos(nowNanos));
        supportedTerm = s.term;
        return supportedUntilNanos;
    }

    /** The same for somebody to whom it promises nothing. */
    long watchSupportNanos(long nowNanos) {
        if (!mayPromise()) {
            return Long.MIN_VALUE;
        }
        return withPromised(presentSupportNanos(nowNanos, true));
    }

    private long withPromised(long reachedNanos) {
        long promised = supportedTerm == s.term ? supportedUntilNanos : Long.MIN_VALUE;
        return reachedNanos == 0 ? promised : Math.max(promised, reachedNanos);
    }

    private boolean mayPromise() {
        return isOn() && s.isLeader() && !s.transfers.hasOrderedInTerm();
    }

    /**
     * The present configuration ends: what it promised counts from now on, whether anybody has
     * asked for it or not.
     */
    void beforeConfigure(long nowNanos) {
        supportedUntilNanos(nowNanos);
    }

    /**
     * Until when a quorum of the present configuration supports this leader, 0 for no quorum; falls
     * when the configuration changes.
     *
     * <p>A leader that is a quorum by itself promises one election timeout, if that is of use. It
     * could keep a longer promise, but the next configuration may need others, who never made it.
     */
    private long presentSupportNanos(long nowNanos) {
        return presentSupportNanos(nowNanos, false);
    }

    /** @param isWatched whether somebody asks who is no part of the run */
    private long presentSupportNanos(long nowNanos, boolean isWatched) {
        long reached = s.tracker.reachedByQuorum(progress -> supportOf(progress, isWatched));
        if (reached != Long.MAX_VALUE) {
            return reached;
        }
        long lengthNanos =
                Math.max(s.config.timing().timeoutNanosMin(), s.support.usefulPromiseNanos());
        return s.support.needsPromises() ? nowNanos + lengthNanos : 0;
    }

    /**
     * Whether a quorum of the present configuration supports this leader for less long than it was
     * promised in this term. Then no other configuration may follow: quorums of two configurations
     * in a row have a member in common, those of three do not. A leader that has no use for
     * promises any more gets no new ones, and only waits for the end of the old.
     */
    boolean isSupportBehind(long nowNanos) {
        long promised = supportedUntilNanos(nowNanos);
        return promised != Long.MIN_VALUE
                && presentSupportNanos(nowNanos) < promised
                && (promised > nowNanos || s.support.needsPromises());
    }

    /** What {@link #isSupportBehind} compares, in words. */
    String describeSupport(long nowNanos) {
        return "a quorum of the present members supports this leader until "
                + presentSupportNanos(nowNanos) / NANOS_IN_MILLI + " ms, "
                + supportedUntilNanos(nowNanos) / NANOS_IN_MILLI + " ms was promised";
    }

    private long supportOf(Progress progress) {
        return supportOf(progress, false);
    }

    private long supportOf(Progress progress, boolean isWatched) {
        if (progress.replica().is(s.self)) {
            return Long.MAX_VALUE;
        }
        long epoch = progress.fortifiedEpoch();
        if (epoch == 0) {
            return 0;
        }
        return isWatched
                ? s.support.watchSupportNanos(progress.replica(), epoch)
                : s.support.supportedUntilNanos(progress.replica(), epoch);
    }

    /**
     * Whether a member needs no heartbeat: it has promised, its store supports us now, and it lacks
     * nothing.
     */
    boolean isHeartbeatNeedless(Progress progress, long nowNanos) {
        if (!isOn() || s.transfers.hasOrderedInTerm()) {
            return false;
        }
        if (supportOf(progress) <= nowNanos) {
            ask(progress);
            return false;
        }
        return progress.state() == ProgressState.REPLICATE
                && progress.matchIndex() == s.log.lastIndex()
                && progress.sentCommitIndex() == s.log.committedIndex();
    }

    /** The leader steps down of its own accord: promises are void. */
    void resign() {
        if (isOn()) {
            release();
        }
    }

    /**
     * Whether so many members may still be bound to this replica, which no longer leads, that
     * nobody can be elected. Whoever it gave its blessing or its vote may have lost the election,
     * so a later term alone does not end this.
     */
    boolean mustRelease() {
        return ledTerm != 0 && !s.isLeader() && s.leader.isNone() && !isQuorumReleased();
    }

    private boolean isQuorumReleased() {
        return s.tracker.reachedByQuorum(this::termsAfter) > 0;
    }

    /** 1 for a member that is known to be beyond the term in which this replica led, else 0. */
    private long termsAfter(Progress member) {
        boolean isBeyond = member.replica().is(s.self)
                ? s.term > ledTerm
                : released.contains(member.replica());
        return isBeyond ? 1 : 0;
    }

    /** Somebody else leads: a quorum was free to elect it. */
    void onNextLeader() {
        ledTerm = 0;
    }

    /** A member refuses what came from an earlier term. */
    void onRefused(ReplicaId member, long term) {
        if (ledTerm != 0 && term > ledTerm) {
            released.add(member);
        }
    }

    /**
     * Tells everybody that promises to this replica are void; repeated, because messages get lost.
     */
    void release() {
        for (int i = 0; i < s.tracker.size(); i++) {
            ReplicaId to = s.tracker.at(i).replica();
            if (!to.is(s.self)) {
                s.outbox.send(new Defortify(s.self, to, ledTerm));
            }
        }
    }

    // ---- follower

    /**
     * Whether a quorum's stores would back this replica. One that wins without them holds no lease,
     * and keeps those from standing that could. Source: CockroachDB {@code raft.hup}.
     */
    boolean wouldBeSupported() {
        return !isOn()
                || s.tracker.reachedByQuorum(member -> member.replica().is(s.self)
                                        || s.support.wouldBeSupportedBy(member.replica())
                                ? 1
                                : 0)
                        > 0;
    }

    void onFortify(Fortify m, long nowNanos) {
        s.replication.followSender(m.from(), nowNanos);
        long epoch = isOn() ? s.support.epochSupporting(m.from()) : 0;
        ReplicaId supported = epoch == 0 ? ReplicaId.NONE : m.from();
        if (epoch != s.supportedEpoch || !s.supportedLeader.is(supported)) {
            if (epoch != 0) {
                // The answer to the same promise, which has ended since, may wait for a write that
                // has none: it would tell of this one before that is durable.
                s.outbox.withdraw(new FortifyReply(s.self, m.from(), s.term, epoch));
            }
            s.supportedLeader = supported;
            s.supportedEpoch = epoch;
            s.hardStateDirty = true;
        }
        s.outbox.sendAfterWrite(new FortifyReply(s.self, m.from(), s.term, epoch));
    }

    void onDefortify(Defortify m, long nowNanos) {
        if (s.supportedLeader.is(m.from())) {
            endPromise(nowNanos);
        }
    }

    /** Whether this replica's promise to another replica holds at present. */
    boolean isSupportingAnother() {
        return isSupportingOtherThan(s.self);
    }

    /** Whether this replica's promise to somebody else than {@code candidate} holds at present. */
    boolean isSupportingOtherThan(ReplicaId candidate) {
        return s.supportedEpoch != 0
                && !s.supportedLeader.is(candidate)
                && s.support.epochSupporting(s.supportedLeader) == s.supportedEpoch;
    }

    /**
     * Store liveness changed: a promise that lapsed lets this replica campaign after the random
     * part of its timeout; one that was prolonged may let a leader change the members.
     */
    void onSupportChanged(long nowNanos) {
        if (s.isLeader()) {
            s.heartbeatDeadlineNanos = Math.min(s.heartbeatDeadlineNanos, nowNanos);
            s.memberships.leaveIfPossible(nowNanos);
        } else {
            endLapsedPromise(nowNanos);
        }
    }

    /** Whether a promise had lapsed and is ended now. */
    boolean endLapsedPromise(long nowNanos) {
        boolean isLapsed = s.supportedEpoch != 0 && !isSupportingAnother() && !s.isLeader();
        if (isLapsed) {
            endPromise(nowNanos);
        }
        return isLapsed;
    }

    private void endPromise(long nowNanos) {
        s.supportedLeader = ReplicaId.NONE;
        s.supportedEpoch = 0;
        s.hardStateDirty = true;
        // The leader is not sticky any more: its store's silence has been judged by store liveness.
        s.leader = ReplicaId.NONE;
        s.quiesced = false;
        s.roles.restartElectionTimer(nowNanos);
        s.electionDeadlineNanos -= s.config.timing().timeoutNanosMin();
    }
}
