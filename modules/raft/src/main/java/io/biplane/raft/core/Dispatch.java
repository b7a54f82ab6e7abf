package io.biplane.raft.core;

import io.biplane.raft.RaftInvariantViolation;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.log.RaftLog;
import io.biplane.raft.message.RaftMessage;
import io.biplane.raft.message.RaftMessage.AppendRejection;
import io.biplane.raft.message.RaftMessage.AppendReply;
import io.biplane.raft.message.RaftMessage.AppendRequest;
import io.biplane.raft.message.RaftMessage.CommitRequest;
import io.biplane.raft.message.RaftMessage.Defortify;
import io.biplane.raft.message.RaftMessage.Fortify;
import io.biplane.raft.message.RaftMessage.FortifyReply;
import io.biplane.raft.message.RaftMessage.Heartbeat;
import io.biplane.raft.message.RaftMessage.HeartbeatReply;
import io.biplane.raft.message.RaftMessage.InstallSnapshot;
import io.biplane.raft.message.RaftMessage.PreVoteReply;
import io.biplane.raft.message.RaftMessage.PreVoteRequest;
import io.biplane.raft.message.RaftMessage.ReadIndexReply;
import io.biplane.raft.message.RaftMessage.ReadIndexRequest;
import io.biplane.raft.message.RaftMessage.TimeoutNow;
import io.biplane.raft.message.RaftMessage.VoteReply;
import io.biplane.raft.message.RaftMessage.VoteRequest;
import io.biplane.raft.message.RaftMessage.Wake;
import io.biplane.raft.port.RaftStatus;
import io.biplane.raft.progress.Progress;

import java.util.ArrayList;
import java.util.List;

/**
 * Compares a message's term with ours, then hands it to the part that knows what to do
 * (dissertation §3.3).
 */
final class Dispatch {
    private final RaftState s;

    Dispatch(RaftState state) {
        this.s = state;
    }

    void step(RaftMessage message, long nowNanos) {
        RaftInvariantViolation.check(message.to().is(s.self), "message for another replica");
        wakeOn(message, nowNanos);
        if (message.term() != s.term && !reconcileTerm(message, nowNanos)) {
            return;
        }
        switch (message) {
            case AppendRequest m -> s.replication.onAppendRequest(m, nowNanos);
            case AppendReply m -> s.replication.onAppendReply(m, nowNanos);
            case Heartbeat m -> s.replication.onHeartbeat(m, nowNanos);
            case HeartbeatReply m -> s.replication.onHeartbeatReply(m);
            case AppendRejection m -> {
                s.fortification.onRefused(m.from(), m.term());
                s.replication.onAppendRejection(m);
            }
            case PreVoteRequest m -> s.elections.onPreVoteRequest(m);
            case PreVoteReply m -> s.elections.onPreVoteReply(m, nowNanos);
            case VoteRequest m -> s.elections.onVoteRequest(m, nowNanos);
            case VoteReply m -> s.elections.onVoteReply(m, nowNanos);
            case InstallSnapshot m -> s.snapshots.onInstall(m, nowNanos);
            case ReadIndexRequest m -> s.reads.onRequest(m, nowNanos);
            case ReadIndexReply m -> s.reads.onReply(m);
            case TimeoutNow m -> s.elections.onTimeoutNow(m, nowNanos);
            case Fortify m -> s.fortification.onFortify(m, nowNanos);
            case FortifyReply m -> s.fortification.onFortifyReply(m, nowNanos);
            case Defortify m -> s.fortification.onDefortify(m, nowNanos);
            case CommitRequest m -> s.replication.onCommitRequest(m, nowNanos);
            case Wake _ -> {} // has done its work by arriving
        }
    }

    /** A sleeping replica wakes on anything but the echo of what put the group to sleep. */
    private void wakeOn(RaftMessage message, long nowNanos) {
        if (!s.quiesced) {
            return;
        }
        boolean isEcho = message instanceof AppendReply
                || message instanceof HeartbeatReply
                || (message instanceof Heartbeat heartbeat && heartbeat.isQuiesce());
        if (isEcho && message.term() == s.term) {
            return;
        }
        // Still asleep when judging: the question is refused once, and wakes.
        boolean isRefused = isWithheld(message, nowNanos);
        s.quiescence.wakeBy(message.from(), nowNanos);
        if (isRefused) {
            s.leaderContactAtNanos = nowNanos;
        }
    }

    /** The message is of another term; false if it goes no further. */
    private boolean reconcileTerm(RaftMessage message, long nowNanos) {
        if (message.term() < s.term) {
            refuseOldTerm(message);
            return false;
        }
        if (isWithheld(message, nowNanos)) {
            return false;
        }
        if (message instanceof PreVoteRequest
                || (message instanceof PreVoteReply reply && reply.granted())) {
            return true;
        }
        if (!provesLeader(message) && s.fortification.isSupportingOtherThan(message.from())) {
            // A promise ends with its term, so no candidate's term may end it: whoever has this
            // message from a later term may have lost its election there, or not won it yet.
            return false;
        }
        s.roles.becomeFollower(message.term(), leaderBehind(message), nowNanos);
        return true;
    }

    private boolean isWithheld(RaftMessage message, long nowNanos) {
        if (message instanceof PreVoteRequest request) {
            return s.elections.isVoteWithheld(request.from(), request.lastLogTerm(), nowNanos);
        }
        return message instanceof VoteRequest request
                && !request.isTransfer()
                && s.elections.isVoteWithheld(request.from(), request.lastLogTerm(), nowNanos);
    }

    /** Who leads the message's term, if the message proves it. */
    private static ReplicaId leaderBehind(RaftMessage message) {
        boolean isFromLeader = message instanceof AppendRequest
                || message instanceof Heartbeat
                || message instanceof InstallSnapshot
                || message instanceof Fortify;
        return isFromLeader ? message.from() : ReplicaId.NONE;
    }

    /** Whether somebody led a term after this replica's, or a candidate has a leader's blessing. */
    private boolean provesLeader(RaftMessage message) {
        return !leaderBehind(message).isNone()
                || message instanceof TimeoutNow
                || message instanceof ReadIndexReply
                || message instanceof Defortify
                || (message instanceof VoteRequest request
                        && (request.isTransfer() || request.lastLogTerm() > s.term));
    }

    /**
     * Tells a leader of an old term that it is one. Without this a replica that rejoins with a
     * higher term, and that pre-vote or leader stickiness keeps from being elected, could never be
     * reached by its leader again.
     */
    private void refuseOldTerm(RaftMessage message) {
        boolean isProtected =
                s.config.features().preVote() || s.config.features().checkQuorum();
        if (message instanceof PreVoteRequest || message instanceof VoteRequest) {
            s.outbox.refuse(
                    message instanceof PreVoteRequest
                            ? new PreVoteReply(
                                    s.self, message.from(), s.term, false, s.knownCommitted())
                            : new VoteReply(
                                    s.self, message.from(), s.term, false, s.knownCommitted()));
        } else if (message instanceof AppendRequest request) {
            refuse(message.from(), request.previousIndex());
        } else if (message instanceof Defortify
                || (isProtected && (message instanceof Heartbeat || message instanceof Fortify))) {
            // Who releases promises goes on until it learns that they are void anyway.
            refuse(message.from(), s.log.lastIndex());
        }
    }

    private void refuse(ReplicaId to, long rejectedIndex) {
        s.outbox.refuse(
                new AppendRejection(s.self, to, s.term, rejectedIndex, 0, RaftLog.UNKNOWN_TERM));
    }

    RaftStatus status() {
        List<RaftStatus.Follower> followers = new ArrayList<>();
        for (int i = 0; s.isLeader() && i < s.tracker.size(); i++) {
            Progress p = s.tracker.at(i);
            followers.add(new RaftStatus.Follower(
                    p.replica(),
                    p.state(),
                    p.matchIndex(),
                    p.nextIndex(),
                    p.snapshotIndex(),
                    p.inflightCount(),
                    p.isActive()));
        }
        RaftStatus.LogPositions positions = new RaftStatus.LogPositions(
                s.log.compactedIndex(),
                s.log.appliedIndex(),
                s.log.committedIndex(),
                s.log.stableIndex(),
                s.log.lastIndex(),
                s.log.lastTerm());
        return new RaftStatus(
                s.self,
                s.term,
                s.vote,
                s.role,
                s.leader,
                positions,
                s.tracker.configuration(),
                s.quiesced,
                followers);
    }
}
