package io.biplane.kvserver.replica;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Disk.SyncOutcome;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.AdmissionSlot;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kvserver.allocator.ReplicaChange;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.log.DiskFailure;
import io.biplane.kvserver.log.LogActor;
import io.biplane.kvserver.log.LogContents;
import io.biplane.kvserver.log.LogGapException;
import io.biplane.kvserver.snapshot.SnapshotTransfers;
import io.biplane.raft.RaftInvariantViolation;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.message.RaftMessage;

import java.util.ArrayList;
import java.util.List;

/**
 * One replica of a range: the actor around the Raft core, with its log actor as child {@code log}.
 * Spawned by the store; ends only by leaving the range, or by a failure that takes the node down.
 *
 * <p>Its work is in {@link ActiveReplica}; this class is the mailbox.
 */
public final class Replica extends AbstractBehavior<Replica.Command> {
    /** What it understands. */
    public sealed interface Command {}

    /**
     * A batch for the leaseholder. Answered once, by whoever can.
     *
     * @param requestId echoed in the answer
     */
    @TraceName("replica.execute")
    public record Execute(
            BatchRequest batch, long requestId, ActorRef<BatchAnswer> replyTo, AdmissionSlot slot)
            implements Command {}

    /** Raft messages from the range's replica on another node, in order. */
    @TraceName("replica.step")
    public record Step(NodeId from, List<RaftMessage> messages) implements Command {}

    /**
     * Raft messages straight from the network. The replica pays for receiving them, and drops them
     * if the sender's clock is too far ahead.
     */
    @TraceName("replica.received")
    public record Received(NodeId from, Timestamp sentAt, List<RaftMessage> messages)
            implements Command {}

    /** A leaseholder that does not lead wants its command appended. */
    @TraceName("replica.append")
    public record Append(ReplicatedCommand command) implements Command {}

    /** The deadline this replica asked for has come. */
    @TraceName("replica.tick")
    public enum Tick implements Command {
        INSTANCE
    }

    /**
     * Something this replica reads in the node's views has changed: a peer's liveness or support,
     * the active version.
     */
    @TraceName("replica.look-again")
    public enum LookAgain implements Command {
        INSTANCE
    }

    /** Hand the lease to another node's replica. */
    @TraceName("replica.transfer-lease")
    public record TransferLease(NodeId to) implements Command {}

    /** Hand Raft leadership to another node's replica; the lease should be there already. */
    @TraceName("replica.transfer-leadership")
    public record TransferLeadership(NodeId to) implements Command {}

    /**
     * Replace or add a replica: a learner on {@code add}, a snapshot, then one joint step in which
     * {@code remove} leaves. Either may be empty. Only the leaseholder that leads does it; ends
     * with {@code ReplicasChanged}.
     */
    @TraceName("replica.change-replicas")
    public record ChangeReplicas(ReplicaChange change) implements Command {}

    /**
     * Ask the other members whether this replica still belongs to the range. One that was away, and
     * is bound by a promise to its leader, would not campaign and so never hear that it was
     * replaced. Source: CockroachDB's replica GC queue asks the meta range.
     */
    @TraceName("replica.check-membership")
    public enum CheckMembership implements Command {
        INSTANCE
    }

    /** The replica {@code replicaId} on {@code from} asks whether it still belongs to the range. */
    @TraceName("replica.member-check")
    public record MemberCheck(NodeId from, long replicaId) implements Command {}

    /** The range says that the replica {@code replicaId} has left it. */
    @TraceName("replica.too-old")
    public record TooOld(long replicaId) implements Command {}

    /** The range has given this node another replica. */
    @TraceName("replica.replaced")
    public record Replaced(long replicaId) implements Command {}

    /** To a replica that has told that it is gone: no batch comes behind this. */
    @TraceName("replica.stop")
    public enum Stop implements Command {
        INSTANCE
    }

    /** The id that this replica has asked for, for its next split. */
    @TraceName("replica.range-id-allocated")
    public record RangeIdAllocated(RangeId id) implements Command {}

    /** The range that this replica has split off serves requests here, or never will. */
    @TraceName("replica.right-half-started")
    public enum RightHalfStarted implements Command {
        INSTANCE
    }

    /** The addressing records of this generation are written. */
    @TraceName("replica.addressed")
    public record Addressed(long generation) implements Command {}

    /** A split has given its state to a replica that started without one. */
    @TraceName("replica.initialize")
    public record Initialize(ReplicaOrigin origin) implements Command {}

    /** While the node drains its replicas are reluctant to lead. */
    @TraceName("replica.set-draining")
    public record SetDraining(boolean isDraining) implements Command {}

    @TraceName("replica.from-log")
    private record FromLog(LogActor.Reply reply) implements Command {}

    /** Proposals made in this and the waiting messages go out together. */
    @TraceName("replica.flush")
    private enum Flush implements Command {
        INSTANCE
    }

    @TraceName("replica.snapshot-synced")
    private record SnapshotSynced(SyncOutcome outcome) implements Command {}

    @TraceName("replica.snapshot-ended")
    private record SnapshotEnded(SnapshotTransfers.Ended ended) implements Command {}

    @TraceName("replica.engine-synced")
    private record EngineSynced(long appliedIndex, SyncOutcome outcome) implements Command {}

    /** The disk has read what a batch wanted. */
    @TraceName("replica.read-from-disk")
    private record ReadFromDisk(long ticket) implements Command {}

    /** A long evaluation has let the replica's other messages go first. */
    @TraceName("replica.evaluate-more")
    private record EvaluateMore(long ticket) implements Command {}

    /** The protected timestamps that garbage collection has asked for. */
    @TraceName("replica.protections-read")
    private record ProtectionsRead(BatchAnswer answer) implements Command {}

    /** A property of Raft is broken. Raft knows no ranges: the r2 of its words is a replica. */
    public static final class GroupViolation extends InvariantViolation {
        private static final long serialVersionUID = 1L;

        private final transient RangeId range;

        private GroupViolation(RangeId range, RaftInvariantViolation broken) {
            super(broken.getMessage(), broken);
            this.range = range;
        }

        /** Whose group it is. */
        public RangeId range() {
            return range;
        }
    }

    /** Room for what arrives while the log is read back; the store sends nothing else meanwhile. */
    private static final int STASH_CAPACITY = 100_000;

    private final Identity identity;
    private final RangeId range;
    private final ActiveReplica replica;
    /** Whether a {@link Flush} is in the mailbox; what comes before it goes out with it. */
    private boolean flushPending;

    private Replica(ActorContext<Command> context, Identity identity, ActiveReplica replica) {
        super(context);
        this.identity = identity;
        this.range = identity.context().range();
        this.replica = replica;
    }

    /** What stays the same when a replica starts over from its log. */
    private record Identity(ReplicaContext context, ReplicaId id, ActorRef<LogActor.Command> log) {}

    /**
     * A replica.
     *
     * @param id its id within the range
     */
    public static Behavior<Command> create(
            ReplicaContext replicaContext, ReplicaId id, ReplicaOrigin origin) {
        return Behaviors.setup(context -> {
            String name = LogActor.name(replicaContext.range(), id.value());
            ActorRef<LogActor.Reply> adapter =
                    context.messageAdapter(LogActor.Reply.class, FromLog::new);
            ActorRef<LogActor.Command> log = context.spawn(LogActor.create(name, adapter), "log");
            context.watch(log); // a log that fails fails the replica, and with it the node
            return recovering(context, new Identity(replicaContext, id, log), origin);
        });
    }

    /** Waits for the log; everything else waits behind it. */
    private static Behavior<Command> recovering(
            ActorContext<Command> context, Identity identity, ReplicaOrigin origin) {
        return Behaviors.withStash(
                STASH_CAPACITY,
                stash -> Behaviors.receive(Command.class)
                        .onMessage(
                                FromLog.class,
                                message -> message.reply() instanceof LogActor.Recovered log
                                        ? stash.unstashAll(
                                                start(context, identity, origin, log.contents()))
                                        : Behaviors.same())
                        .onMessage(Command.class, message -> {
                            if (message instanceof Execute execute) {
                                execute.slot().release();
                            }
                            stash.stash(message);
                            return Behaviors.same();
                        })
                        .onSignal(
                                ChildFailed.class,
                                failed -> onRecoveryFailed(identity.context(), failed))
                        .build());
    }

    private static Replica start(
            ActorContext<Command> context,
            Identity identity,
            ReplicaOrigin origin,
            LogContents contents) {
        ActorRef<Command> self = context.getSelf();
        ActiveReplica.Later later = new ActiveReplica.Later(
                new RaftDriver.Later(
                        outcome -> self.tell(new SnapshotSynced(outcome)),
                        context.messageAdapter(SnapshotTransfers.Ended.class, SnapshotEnded::new)),
                (index, outcome) -> self.tell(new EngineSynced(index, outcome)),
                () -> self.tell(LookAgain.INSTANCE),
                new Requests.Later(
                        ticket -> self.tell(new EvaluateMore(ticket)),
                        ticket -> self.tell(new ReadFromDisk(ticket))),
                context.messageAdapter(BatchAnswer.class, ProtectionsRead::new));
        List<ActiveReplica> active = new ArrayList<>(1);
        watched(
                identity.context().range(),
                () -> active.add(ActiveReplica.start(
                        identity.context(),
                        identity.id(),
                        origin,
                        contents,
                        identity.log(),
                        later)));
        Replica running = new Replica(context, identity, active.get(0));
        running.after(() -> {});
        return running;
    }

    /**
     * Starts over as after a crash: the term and vote in the log stay, unsent messages are lost.
     */
    private Behavior<Command> onInitialize(Initialize initialize) {
        identity.log().tell(LogActor.Reread.INSTANCE);
        return recovering(getContext(), identity, initialize.origin());
    }

    private static Behavior<Command> onRecoveryFailed(ReplicaContext context, ChildFailed log) {
        LogGapException.in(log.getCause()).ifPresent(gap -> {
            throw StartUp.lost(context, gap);
        });
        return onLogFailed(log);
    }

    /** Fails with the log's reason, so that whoever ends the node can tell it. */
    private static Behavior<Command> onLogFailed(ChildFailed log) {
        LogGapException.in(log.getCause()).ifPresent(gap -> {
            throw new InvariantViolation(gap);
        });
        throw new DiskFailure("the log failed", log.getCause());
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Received.class, m -> after(() -> replica.receive(m)))
                .onMessage(Step.class, this::onStep)
                .onMessage(Execute.class, this::onExecute)
                .onMessage(Append.class, this::onAppend)
                .onMessageEquals(Flush.INSTANCE, this::onFlush)
                .onMessage(FromLog.class, this::onLog)
                .onMessageEquals(Tick.INSTANCE, () -> after(replica::tick))
                .onMessageEquals(LookAgain.INSTANCE, () -> after(replica::lookAgain))
                .onMessage(TransferLease.class, m -> after(() -> replica.transferLease(m.to())))
                .onMessage(
                        TransferLeadership.class,
                        m -> after(() -> replica.transferLeadership(m.to())))
                .onMessage(ChangeReplicas.class, m -> after(() -> replica.changeReplicas(m)))
                .onMessageEquals(CheckMembership.INSTANCE, () -> after(replica::checkMembership))
                .onMessage(
                        MemberCheck.class,
                        m -> after(() -> replica.answerCheck(m.from(), m.replicaId())))
                .onMessage(TooOld.class, m -> after(() -> replica.tooOld(m.replicaId())))
                .onMessage(Replaced.class, m -> after(() -> replica.replaced(m.replicaId())))
                .onMessage(SetDraining.class, m -> after(() -> replica.setDraining(m.isDraining())))
                .onMessage(RangeIdAllocated.class, m -> after(() -> replica.onRangeId(m.id())))
                .onMessageEquals(
                        RightHalfStarted.INSTANCE, () -> after(replica::onRightHalfStarted))
                .onMessage(Addressed.class, m -> after(() -> replica.onAddressed(m.generation())))
                .onMessage(Initialize.class, this::onInitialize)
                .onMessage(SnapshotSynced.class, this::onSnapshotSynced)
                .onMessage(
                        SnapshotEnded.class, m -> after(() -> replica.onSnapshotEnded(m.ended())))
                .onMessage(EngineSynced.class, this::onEngineSynced)
                .onMessage(
                        ProtectionsRead.class, m -> after(() -> replica.onProtections(m.answer())))
                .onMessage(EvaluateMore.class, m -> after(() -> replica.onResumed(m.ticket())))
                .onMessage(ReadFromDisk.class, m -> after(() -> replica.onResumed(m.ticket())))
                .onSignal(ChildFailed.class, Replica::onLogFailed)
                .build();
    }

    private Behavior<Command> after(Runnable work) {
        watched(range, () -> {
            work.run();
            replica.endTurn();
        });
        return replica.isGone() ? gone() : this;
    }

    /** Batches come until the kv-server has heard, and nothing else would answer them. */
    private Behavior<Command> gone() {
        return Behaviors.receive(Command.class)
                .onMessage(Execute.class, execute -> {
                    execute.slot().release();
                    replica.execute(execute);
                    return Behaviors.same();
                })
                .onMessageEquals(Stop.INSTANCE, Behaviors::stopped)
                .onAnyMessage(late -> Behaviors.same())
                .onSignal(ChildFailed.class, Replica::onLogFailed)
                .build();
    }

    /**
     * The Raft module has its own type of violation, which the kernel does not know as one that
     * ends the run.
     */
    private static void watched(RangeId range, Runnable work) {
        try {
            work.run();
        } catch (RaftInvariantViolation broken) {
            throw new GroupViolation(range, broken);
        }
    }

    private Behavior<Command> onStep(Step step) {
        return after(() -> replica.step(step.from(), step.messages()));
    }

    private Behavior<Command> onExecute(Execute execute) {
        execute.slot().release();
        watched(range, () -> replica.execute(execute));
        return flushLater();
    }

    private Behavior<Command> onAppend(Append append) {
        watched(range, () -> replica.append(append.command()));
        return flushLater();
    }

    private Behavior<Command> flushLater() {
        if (!flushPending && replica.hasWork()) {
            flushPending = true;
            getContext().getSelf().tell(Flush.INSTANCE);
        }
        return this;
    }

    private Behavior<Command> onFlush() {
        flushPending = false;
        return after(() -> {});
    }

    private Behavior<Command> onLog(FromLog message) {
        long number = ((LogActor.Written) message.reply()).writeId();
        return after(() -> replica.onWritten(number));
    }

    private Behavior<Command> onSnapshotSynced(SnapshotSynced synced) {
        requireSynced(synced.outcome());
        return after(replica::onSnapshotSynced);
    }

    private Behavior<Command> onEngineSynced(EngineSynced synced) {
        requireSynced(synced.outcome());
        return after(() -> replica.onEngineSynced(synced.appliedIndex()));
    }

    private static void requireSynced(SyncOutcome outcome) {
        if (outcome != SyncOutcome.SYNCED) {
            throw new DiskFailure("the engine's sync failed");
        }
    }
}
