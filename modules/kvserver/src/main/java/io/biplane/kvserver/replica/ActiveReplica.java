package io.biplane.kvserver.replica;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.host.Disk.SyncOutcome;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.apply.AppliedEntry;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.command.ProposalId;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.command.Trigger;
import io.biplane.kvserver.lease.LeaseAdvice;
import io.biplane.kvserver.lease.LeaseStatus;
import io.biplane.kvserver.log.LogActor;
import io.biplane.kvserver.log.LogContents;
import io.biplane.kvserver.member.Members;
import io.biplane.kvserver.member.ReplicationLag;
import io.biplane.kvserver.proposal.Proposals;
import io.biplane.kvserver.snapshot.SnapshotTransfers;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.config.Priority;
import io.biplane.raft.core.RaftCore;
import io.biplane.raft.message.RaftMessage;
import io.biplane.raft.port.Ready;
import io.biplane.storage.engine.WriteBatch;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A replica that has read its log back: joins the group, the proposals, the lease and the requests.
 * Owned by {@link Replica}, which calls {@link #endTurn} after each message; a hot-path owner
 * object, hence its fields.
 */
final class ActiveReplica implements RaftDriver.Listener, Requests.Host {
    /** What ends as messages to the actor. */
    record Later(
            RaftDriver.Later group,
            BiConsumer<Long, SyncOutcome> engineSynced,
            Runnable lookAgain,
            Requests.Later requests,
            ActorRef<BatchAnswer> protections) {}

    private final ReplicaContext context;
    private final RaftDriver group;
    private final Leasing leasing;
    private final Closer closer;
    private final Proposer proposer;
    private final RangeSplitter splitter;
    private final Requests requests;
    private final ReplicationLag lag;
    private final LeaseMoves leaseMoves;
    private final MemberChanger changer;
    private final Truncation truncation;
    private final Reporter reporter;
    /** Entries up to here were applied in a former life: what they did was reported then. */
    private final long appliedBefore;
    /** The log a former life left: leases in it were, or may have been, served under then. */
    private final long inheritedIndex;
    /**
     * Whether there was work for Raft since the last tick; an idle group falls quiet at the next.
     */
    private boolean isBusySinceTick;
    /** Present once this replica has left its range: ids below are settled. */
    private Optional<Long> leftBelow = Optional.empty();

    /** Whether the store has been told that this replica has left; then nothing is done. */
    private boolean gone;

    private ActiveReplica(
            ReplicaContext context, StartUp startUp, ActorRef<LogActor.Command> log, Later later) {
        this.context = context;
        this.group = new RaftDriver(context, startUp.start(), log, this, later.group());
        this.appliedBefore = startUp.start().core().committedIndex();
        this.inheritedIndex = startUp.start().core().lastIndex();
        this.leasing = new Leasing(context, group, startUp);
        this.closer = new Closer(context, group, leasing);
        this.proposer = new Proposer(context, group, closer);
        this.splitter = new RangeSplitter(
                context,
                group,
                (trigger, waiter) -> proposer.propose(WriteBatch.EMPTY, trigger, waiter));
        this.requests = new Requests(
                context,
                group,
                leasing,
                splitter,
                closer,
                this,
                later.requests(),
                later.protections());
        this.lag = new ReplicationLag(group.core(), context.nowNanos());
        this.leaseMoves = new LeaseMoves(context, group, leasing, lag, this::proposeLease);
        this.changer = new MemberChanger(context, group, lag, new ChangeHost(), later.lookAgain());
        this.truncation = new Truncation(context, group, later.engineSynced());
        this.reporter = new Reporter(context, group, leasing);
    }

    /** Builds the core from what log and engine hold. */
    static ActiveReplica start(
            ReplicaContext context,
            ReplicaId id,
            ReplicaOrigin origin,
            LogContents log,
            ActorRef<LogActor.Command> logActor,
            Later later) {
        StartUp startUp = StartUp.of(context, id, origin, log);
        ActiveReplica replica = new ActiveReplica(context, startUp, logActor, later);
        context.observer()
                .started(
                        context.range(),
                        context.self(),
                        replica.reporter.probe(replica::servesUnderSequence));
        replica.group.state().ifPresent(state -> replica.reporter.available(state.descriptor()));
        replica.group.state().ifPresent(state -> replica.closer.announce());
        if (origin == ReplicaOrigin.PLANNED_LEASEHOLDER) {
            replica.core().setPriority(Priority.PREFERRED, context.nowNanos());
            replica.core().campaign(context.nowNanos());
        } else if (origin == ReplicaOrigin.SPLIT_LEASEHOLDER) {
            Lease first = replica.leasing.lease().orElseThrow();
            replica.leaseMoves.onNewLease(first, true);
            replica.requests.leaseStarted(first, true);
            replica.core().campaign(context.nowNanos());
        }
        return replica;
    }

    private long servesUnderSequence() {
        return !hasLeft() && leasing.isSeenToSatisfy()
                ? leasing.lease().orElseThrow().sequence()
                : 0;
    }

    private RaftCore core() {
        return group.core();
    }

    /** Whether nothing is left to do, not even for the range's others. */
    boolean isGone() {
        return gone;
    }

    private boolean hasLeft() {
        return leftBelow.isPresent();
    }

    // ---- what arrives

    void execute(Replica.Execute execute) {
        isBusySinceTick = true;
        if (hasLeft()) {
            requests.refuse(execute, Optional.empty());
        } else {
            requests.execute(execute);
        }
    }

    void onResumed(long ticket) {
        requests.onResumed(ticket);
    }

    void onProtections(BatchAnswer answer) {
        if (!hasLeft()) {
            requests.onProtections(answer.reply());
        }
    }

    void receive(Replica.Received received) {
        context.services().charge(context.costs().rpcNanos());
        if (context.node().ports().door().admits(received.sentAt(), received.from())) {
            step(received.from(), received.messages());
        }
    }

    void step(NodeId from, List<RaftMessage> messages) {
        for (RaftMessage message : messages) {
            if (message.to().value() != core().self().value()) {
                continue; // meant for a replica of this range that lived here before
            }
            boolean isRelease = message instanceof RaftMessage.Defortify;
            if (!isRelease && group.answerCheck(from, message.from().value())) {
                continue;
            }
            if (message instanceof RaftMessage.InstallSnapshot install
                    && !group.hasRoomFor(install)) {
                continue; // the leader sends it again
            }
            group.learn(message.from(), from);
            if (RaftDriver.asksForVote(message) && isLeaderUseless()) {
                core().forgetLeader();
            }
            core().step(message, context.nowNanos());
            if (message instanceof RaftMessage.FortifyReply && !hasLeft() && !leasing.holds()) {
                leaseMoves
                        .look(); // a new leader's support may arrive after its first entry applies
            }
        }
        changer.onStep(context.nowNanos());
        context.services().charge(context.costs().appendNanos());
    }

    /**
     * Whether the leader cannot take the lease, because its node is not live, while nobody else
     * may, because they do not lead. Sources: cockroachdb/cockroach#87244, #105132.
     */
    private boolean isLeaderUseless() {
        return group.state().isPresent() && leasing.restsOnLiveness() && group.hasDeadLeader();
    }

    void checkMembership() {
        if (!hasLeft()) {
            group.checkMembership();
        }
    }

    void answerCheck(NodeId from, long replicaId) {
        group.answerCheck(from, replicaId);
    }

    void append(ReplicatedCommand command) {
        core().propose(command, context.nowNanos());
    }

    void tick() {
        reporter.onTick();
        if (!hasLeft()) {
            requests.resumeFeeds();
        }
        long nowNanos = context.nowNanos();
        if (!isBusySinceTick && mayQuiesce() && group.quiesce(nowNanos)) {
            return;
        }
        isBusySinceTick = false;
        group.tick(nowNanos);
        if (hasLeft()) {
            return;
        }
        requests.tick(nowNanos);
        leaseMoves.tick(nowNanos);
        changer.look(nowNanos);
        proposer.tick(nowNanos);
        leaseMoves.look();
        leaseMoves.moveUnasked(requests.readSummary());
        requests.collectGarbage(nowNanos);
    }

    /**
     * Ranges with expiration leases stay awake: renewals go through the log anyway. A leader
     * without the lease has to see to that first. Source: CockroachDB
     * {@code replica_raft_quiesce.go}.
     */
    private boolean mayQuiesce() {
        return proposer.isIdle() && requests.isIdle() && changer.isIdle() && leasing.letsQuiesce();
    }

    void lookAgain() {
        long nowNanos = context.nowNanos();
        if (core().isQuiesced() && needsToWake()) {
            core().wake(nowNanos);
            if (!core().isLeader() && group.isFirstToCampaign()) {
                core().campaign(nowNanos);
            }
        }
        // A leader beats before it sleeps again: with that it asks for the promises that it lacks.
        isBusySinceTick |= core().isLeader();
        core().supportChanged(nowNanos);
        if (!hasLeft()) {
            changer.look(nowNanos);
            leaseMoves.look();
            requests.resume();
        }
    }

    private boolean needsToWake() {
        return core().isLeader()
                || !group.hasLiveLeader()
                || leasing.status() == LeaseStatus.EXPIRED;
    }

    void transferLease(NodeId to) {
        if (!hasLeft()) {
            leaseMoves.transfer(to, requests.readSummary());
        }
    }

    void transferLeadership(NodeId to) {
        if (!hasLeft()) {
            leaseMoves.transferLeadership(to);
        }
    }

    void changeReplicas(Replica.ChangeReplicas change) {
        changer.start(change, leasing.maySatisfy());
    }

    void setDraining(boolean isDraining) {
        core().setPriority(isDraining ? Priority.RELUCTANT : Priority.NORMAL, context.nowNanos());
    }

    void tooOld(long replicaId) {
        if (core().self().value() == replicaId) {
            leave(replicaId + 1);
        }
    }

    /**
     * The range has given this node another replica: it has a leader of a later term, so nobody is
     * bound to this one any more.
     */
    void replaced(long replicaId) {
        if (core().self().value() < replicaId) {
            leave(replicaId);
            goAway();
        }
    }

    void onRangeId(RangeId id) {
        splitter.onRangeId(id);
        requests.resume();
    }

    void onRightHalfStarted() {
        splitter.onRightHalfStarted();
        requests.resume();
    }

    void onAddressed(long generation) {
        splitter.onAddressed(generation);
    }

    void onWritten(long number) {
        group.onWritten(number, context.nowNanos());
    }

    void onSnapshotSynced() {
        group.onSnapshotSynced();
    }

    void onSnapshotEnded(SnapshotTransfers.Ended ended) {
        group.onSnapshotEnded(ended);
        changer.onSnapshotEnded(ended);
    }

    void onEngineSynced(long appliedIndex) {
        truncation.onEngineSynced(appliedIndex);
    }

    // ---- end of a turn

    /** Whether the end of a turn would do anything. */
    boolean hasWork() {
        return core().hasReady()
                || core().hasWrite()
                || group.hasOutgoing()
                || reporter.isDue(deadlineNanos());
    }

    /** Carries out what the core has ready and tells the store. */
    void endTurn() {
        group.work(context.nowNanos());
        if (gone) {
            return;
        }
        if (hasLeft() && !core().mustRelease()) {
            goAway();
            return;
        }
        if (!hasLeft()) {
            truncation.consider();
        }
        reporter.report(deadlineNanos());
    }

    private long deadlineNanos() {
        if (hasLeft()) {
            return core().nextDeadlineNanos();
        }
        long own = Math.min(requests.deadlineNanos(), proposer.deadlineNanos());
        return Math.min(
                Math.min(core().nextDeadlineNanos(), own),
                Math.min(leaseMoves.deadlineNanos(), changer.deadlineNanos()));
    }

    // ---- proposing

    @Override
    public ProposalId propose(WriteBatch effect, Proposals.Waiter waiter) {
        isBusySinceTick = true;
        return proposer.propose(effect, Trigger.None.INSTANCE, waiter);
    }

    private void proposeLease(Lease lease, Proposals.Waiter waiter) {
        proposer.propose(requests.effectOf(lease), new Trigger.NewLease(lease), waiter);
    }

    /** This replica as its membership changes see it. */
    private final class ChangeHost implements MemberChanger.Host {
        @Override
        public void propose(RangeDescriptor next, Proposals.Waiter waiter) {
            proposer.propose(WriteBatch.EMPTY, new Trigger.NewDescriptor(next), waiter);
        }

        @Override
        public boolean isLeaseholder() {
            return leasing.lease()
                    .filter(lease -> lease.holder().equals(context.self()))
                    .isPresent();
        }

        @Override
        public void handOverLease(List<NodeId> candidates) {
            if (!leasing.isHandingOver()) {
                leaseMoves.firstFit(candidates).ifPresent(ActiveReplica.this::transferLease);
            }
        }
    }

    // ---- what the group tells

    @Override
    public void onApplied(List<AppliedEntry> entries) {
        // Rangefeeds take all entries first: the closed timestamp is already that of the last one.
        for (AppliedEntry applied : entries) {
            if (applied.outcome() == ApplyOutcome.EFFECTIVE) {
                requests.feeds().onApplied(applied.command().orElseThrow());
            }
        }
        for (AppliedEntry applied : entries) {
            if (applied.outcome() == ApplyOutcome.EFFECTIVE) {
                onEffect(applied);
            }
            proposer.onApplied(applied);
        }
        if (hasLeft()) {
            return;
        }
        truncation.onApplied(entries);
        closer.announce();
        lag.observe(context.nowNanos());
        changer.look(context.nowNanos());
        if (core().isLeader() && !leasing.holds()) {
            leaseMoves.look(); // its own term's first entry tells a new leader where the lease is
        }
        requests.resume();
    }

    private void onEffect(AppliedEntry applied) {
        Trigger trigger = applied.command().orElseThrow().trigger();
        boolean isNews = applied.entry().index() > appliedBefore;
        switch (trigger) {
            case Trigger.NewLease change -> {
                leasing.meets(change.lease(), applied.entry().index() <= inheritedIndex);
                onLease(
                        change.lease(),
                        isNews,
                        applied.command().orElseThrow().id().node()
                                != change.lease().holder().value());
            }
            case Trigger.NewDescriptor change -> onDescriptor(change.descriptor(), isNews);
            case Trigger.Split split -> {
                splitter.onApplied(split, applied.command().orElseThrow().id());
                requests.onSplit(split.right());
                reporter.available(split.left());
                proposer.onGeneration(split.left().generation());
            }
            case Trigger.EnforceSplit change -> {
                reporter.available(change.descriptor());
                proposer.onGeneration(change.descriptor().generation());
            }
            case Trigger.None _ -> {}
        }
    }

    private void onLease(Lease lease, boolean isNews, boolean isHandedOver) {
        if (leaseMoves.isNewSequence(lease)) {
            leaseMoves.onNewLease(
                    lease, isNews); // first: it asks whether this was a hand-over of ours
            proposer.onLease(lease.sequence());
            if (leasing.holds(lease)) { // a former life's may start at a time that was wrong
                requests.leaseStarted(lease, isHandedOver);
            } else {
                requests.leaseLost();
            }
        }
        leaseMoves.look();
    }

    private void onDescriptor(RangeDescriptor descriptor, boolean isNews) {
        if (isNews && leasing.holds()) {
            context.services()
                    .emit(new KvServerChange.ReplicasChanged(
                            descriptor.id(), descriptor.replicas()));
        }
        if (Members.contains(descriptor, core().self().value())) {
            reporter.available(descriptor);
        } else {
            leave(descriptor.nextReplicaId());
        }
    }

    /**
     * Serves nobody any more. One that led stays, mute but for this, until members are known not to
     * be bound to it: their promises hold for as long as its store lives.
     */
    private void leave(long nextReplicaId) {
        if (!hasLeft()) {
            leftBelow = Optional.of(nextReplicaId);
            proposer.abandon(); // latches that this releases let nobody in any more
            requests.refuseAll();
            splitter.onAddressed(Long.MAX_VALUE);
            group.cancelSnapshots();
        }
    }

    private void goAway() {
        gone = true;
        reporter.report(Long.MAX_VALUE);
        reporter.gone(leftBelow.orElseThrow());
        context.observer().gone(context.range(), context.self());
    }

    @Override
    public void onSnapshotApplied() {
        RangeState state = group.state().orElseThrow();
        requests.feeds().onSnapshot(state);
        closer.announce();
        leasing.onSnapshot();
        proposer.onSnapshot(state);
        // Only its holder tells of a lease, and may learn of it in no other way.
        state.lease()
                .filter(leaseMoves::isNewSequence)
                .ifPresent(lease -> onLease(lease, leasing.holds(), false));
        reporter.available(state.descriptor());
        requests.resume();
    }

    @Override
    public void onRoleChange(Ready.RoleChange change) {
        leaseMoves.onRoleChange();
        reporter.onRole(change);
        if (hasLeft()) {
            return;
        }
        changer.look(context.nowNanos());
        if (!change.leader().isNone()) {
            proposer.onLeader();
        }
        leaseMoves.look();
    }

    @Override
    public void pursue(LeaseAdvice advice) {
        leaseMoves.pursue(advice);
    }

    /**
     * Nobody here serves: if the group sleeps behind a dead leader, somebody has to wake it; if it
     * follows one that cannot serve either, somebody else has to lead.
     */
    @Override
    public void refused() {
        if (core().isQuiesced() && needsToWake()) {
            lookAgain();
        } else if (isLeaderUseless()) {
            leaseMoves.unseat();
        }
    }
}
