package io.biplane.kvserver.liveness;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.config.NodeView;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.RecordsWritten;
import io.biplane.kvserver.log.DiskFailure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps a node's liveness record alive and raises epochs of others' expired records on request.
 *
 * <p>An attempt to heartbeat begins with a sync of the disk, so that a node whose disk hangs is not
 * alive, and may last one interval; then the next begins, whatever became of it. Mutable: the own
 * record, requests under way, the states last shown.
 */
public final class NodeLiveness extends AbstractBehavior<NodeLiveness.Command> {
    /** What it understands. */
    public sealed interface Command {}

    /** Records that other nodes know of. */
    @TraceName("liveness.heard")
    public record Heard(List<LivenessRecord> records) implements Command {
        public Heard {
            records = List.copyOf(records);
        }
    }

    /** Heartbeat now; one that is under way counts. */
    @TraceName("liveness.heartbeat-now")
    public enum HeartbeatNow implements Command {
        INSTANCE
    }

    /**
     * Raise a node's epoch above {@code epoch}, if its record has expired; the outcome shows in the
     * view.
     */
    @TraceName("liveness.bump-epoch")
    public record BumpEpoch(NodeId node, long epoch) implements Command {}

    /** Read the records of all nodes again; the outcome shows in the view. */
    @TraceName("liveness.look-around")
    public enum LookAround implements Command {
        INSTANCE
    }

    /** Show this node as draining, or not any more. */
    @TraceName("liveness.set-draining")
    public record SetDraining(boolean draining, ActorRef<Stored> replyTo) implements Command {}

    /** Change a node's membership. */
    @TraceName("liveness.set-membership")
    public record SetMembership(NodeId node, Membership membership, ActorRef<Stored> replyTo)
            implements Command {}

    /** What was asked for is in the liveness range. */
    @TraceName("liveness.stored")
    public record Stored(LivenessRecord record) {}

    @TraceName("liveness.answered")
    private record Answered(BatchAnswer answer) implements Command {}

    @TraceName("liveness.synced")
    private record Synced(long attempt, Disk.SyncOutcome outcome) implements Command {}

    @TraceName("liveness.tick")
    private enum Tick implements Command {
        INSTANCE
    }

    /** What a batch under way is for. */
    private sealed interface Pending {}

    private record Heartbeat(long attempt, LivenessRecord wanted) implements Pending {}

    private record Change(LivenessRecord wanted, List<ActorRef<Stored>> replyTo, boolean bump)
            implements Pending {}

    private enum LoadAll implements Pending {
        INSTANCE
    }

    private final NodeLivenessSetup setup;
    private final ActorRef<KvClient.Command> client;
    /** The active cluster version: how records are written. */
    private final NodeView<ClusterVersion> version;

    private final ActorRef<BatchAnswer> answers;
    private final StateReport report;
    /** Batches without an answer, by request id. */
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    /** Nodes whose epoch this one is raising: one attempt a node at a time. */
    private final TreeSet<NodeId> changing = new TreeSet<>();
    /** Changes of membership that were refused; they are tried again with the next heartbeat. */
    private final List<Change> postponed = new ArrayList<>();
    /** Who waits until a record that shows this node as draining, or not any more, is stored. */
    private final List<ActorRef<Stored>> awaitingDraining = new ArrayList<>();
    /** This node's own record: what is stored as far as known, and what it wants stored. */
    private OwnRecord own;
    /** Id of the next batch; from 1, never used twice in a process. */
    private long nextRequestId = 1;

    /**
     * The heartbeat attempt under way, numbered from 1; 0 when there is none. Answers to an earlier
     * attempt are told by their number and change nothing.
     */
    private long attempt;
    /** Number of the last attempt that began; {@code attempt} is this or 0. */
    private long lastAttempt;

    /** Whether the records of all nodes were asked for; once this process has one of its own. */
    private boolean hasLookedAround;

    private NodeLiveness(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            NodeLivenessSetup setup,
            ActorRef<KvClient.Command> client,
            NodeView<ClusterVersion> version) {
        super(context);
        this.setup = setup;
        this.version = version;
        this.client = client;
        this.own = OwnRecord.of(setup.self());
        this.report = new StateReport(setup);
        this.answers = context.messageAdapter(BatchAnswer.class, Answered::new);
        long periodNanos = setup.config().liveness().heartbeatNanos();
        long firstNanos = setup.services().firstRoundNanos("liveness", periodNanos);
        timers.startTimerWithFixedDelay(
                Tick.INSTANCE,
                Tick.INSTANCE,
                Duration.ofNanos(firstNanos),
                Duration.ofNanos(periodNanos));
        beginHeartbeat();
    }

    /** Node liveness over the node's own client. What it learns others hear through gossip. */
    public static Behavior<Command> create(
            NodeLivenessSetup setup,
            ActorRef<KvClient.Command> client,
            NodeView<ClusterVersion> version) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            return new NodeLiveness(context, timers, setup, client, version);
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Heard.class, this::onHeard)
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(Tick.class, tick -> onTick())
                .onMessage(Synced.class, this::onSynced)
                .onMessage(HeartbeatNow.class, now -> onHeartbeatNow())
                .onMessage(BumpEpoch.class, this::onBumpEpoch)
                .onMessage(LookAround.class, look -> onLookAround())
                .onMessage(SetDraining.class, this::onSetDraining)
                .onMessage(SetMembership.class, this::onSetMembership)
                .build();
    }

    // ---- own record

    private Behavior<Command> onTick() {
        if (attempt != 0) {
            failed();
        }
        if (!Buggify.at(BuggifyPoint.LIVENESS_BEAT_SKIPPED)) {
            beginHeartbeat();
        }
        List<Change> due = List.copyOf(postponed);
        postponed.clear();
        due.forEach(this::again);
        report.refresh();
        return this;
    }

    private Behavior<Command> onHeartbeatNow() {
        if (attempt == 0) {
            beginHeartbeat();
        }
        return this;
    }

    private void beginHeartbeat() {
        attempt = ++lastAttempt;
        long current = attempt;
        ActorRef<Command> self = getContext().getSelf();
        setup.services().disk().sync(outcome -> self.tell(new Synced(current, outcome)));
    }

    private Behavior<Command> onSynced(Synced synced) {
        DiskFailure.requireSynced(synced.outcome(), "the proof of a heartbeat");
        if (synced.attempt() == attempt) {
            sendHeartbeat();
        }
        return this;
    }

    private LivenessRecord asWritten(LivenessRecord record) {
        LivenessRecord written = record.in(RecordFormat.of(version.current()));
        RecordsWritten.tell(setup.services(), written.bytes());
        return written;
    }

    private LivenessRecord read(byte[] record) {
        return LivenessRecord.read(record, setup.nodes().newestFormat());
    }

    private void sendHeartbeat() {
        long lifeNanos = setup.config().liveness().expirationNanos();
        LivenessRecord wanted = asWritten(own.wanted(setup.clock().now().plusNanos(lifeNanos)));
        send(own.request(wanted), new Heartbeat(attempt, wanted));
    }

    private void failed() {
        attempt = 0;
        setup.services().emit(new KvServerChange.HeartbeatFailed());
    }

    private void onHeartbeat(Heartbeat heartbeat, BatchReply reply) {
        if (reply instanceof BatchReply.Ok) {
            own = own.withStored(heartbeat.wanted());
            if (heartbeat.attempt() == attempt) {
                attempt = 0;
            }
            if (own.started()) {
                announce(own.stored().orElseThrow());
            }
        } else if (heartbeat.attempt() != attempt) {
            return; // given up before
        } else if (reply instanceof BatchReply.ConditionFailed other
                && other.actual().isPresent()) {
            LivenessRecord found = read(other.actual().get());
            own = own.withFound(found);
            if (isAlreadyLive(heartbeat)) {
                attempt = 0;
                announce(found);
            } else {
                adopt(List.of(found));
                sendHeartbeat();
            }
        } else if (reply instanceof BatchReply.Ambiguous) {
            // What has landed may be an older one, which runs out sooner. Source: CockroachDB,
            // isErrRetryLiveness.
            sendHeartbeat();
        } else {
            failed();
        }
    }

    /**
     * Whether the record that was found stands for a heartbeat: it is hardly older, and no time is
     * left for another round trip, which would spoil the condition of the next attempt. Source:
     * CockroachDB, {@code errNodeAlreadyLive}.
     */
    private boolean isAlreadyLive(Heartbeat heartbeat) {
        long halfNanos = setup.config().liveness().heartbeatNanos() / 2;
        Timestamp expiration = heartbeat.wanted().expiration();
        Timestamp sent = expiration.plusNanos(-setup.config().liveness().expirationNanos());
        return setup.clock().peek().isAfter(sent.plusNanos(halfNanos))
                && own.isStoredBeyond(expiration.plusNanos(-halfNanos));
    }

    private void announce(LivenessRecord stored) {
        adopt(List.of(stored));
        if (!hasLookedAround) {
            hasLookedAround = true;
            loadAll();
        }
        drainingIsStored(stored);
    }

    private Behavior<Command> onSetDraining(SetDraining message) {
        own = own.withDraining(message.draining());
        awaitingDraining.add(message.replyTo());
        beginHeartbeat(); // one under way carries the old value
        return this;
    }

    private void drainingIsStored(LivenessRecord stored) {
        if (stored.draining() == own.draining()) {
            awaitingDraining.forEach(replyTo -> replyTo.tell(new Stored(stored)));
            awaitingDraining.clear();
        } else if (attempt == 0) {
            beginHeartbeat();
        }
    }

    // ---- others' records

    /** Before the first look there is none to repeat: that follows the next heartbeat. */
    private Behavior<Command> onLookAround() {
        if (hasLookedAround && !pending.containsValue(LoadAll.INSTANCE)) {
            loadAll();
        }
        return this;
    }

    private void loadAll() {
        send(new KvRequest.Scan(Keyspace.LIVENESS, Integer.MAX_VALUE, false), LoadAll.INSTANCE);
    }

    private Behavior<Command> onBumpEpoch(BumpEpoch bump) {
        LivenessRecord known = setup.view().current().record(bump.node()).orElse(null);
        boolean due = known != null
                && known.epoch() == bump.epoch()
                && !known.isLive(setup.clock().peek())
                && changing.add(bump.node());
        if (due) {
            change(known, known.withEpoch(known.epoch() + 1), List.of(), true);
        }
        return this;
    }

    private Behavior<Command> onSetMembership(SetMembership message) {
        changeMembership(message.node(), message.membership(), List.of(message.replyTo()));
        return this;
    }

    private void changeMembership(
            NodeId node, Membership membership, List<ActorRef<Stored>> replyTo) {
        LivenessRecord known = setup.view().current().record(node).orElse(null);
        if (known == null) {
            // It may have got its id and ended before its first heartbeat.
            LivenessRecord first =
                    asWritten(LivenessRecord.initial(node).withMembership(membership));
            send(
                    new KvRequest.PutIfAbsent(Keyspace.liveness(node), first.bytes()),
                    new Change(first, replyTo, false));
        } else if (known.membership() == Membership.DECOMMISSIONING
                && membership == Membership.ACTIVE) {
            change(known, known.recommissioned(), replyTo, false);
        } else if (known.membership().compareTo(membership) >= 0) {
            replyTo.forEach(each -> each.tell(new Stored(known))); // there already, or gone
        } else {
            change(known, known.withMembership(membership), replyTo, false);
        }
    }

    private void change(
            LivenessRecord known,
            LivenessRecord next,
            List<ActorRef<Stored>> replyTo,
            boolean bump) {
        LivenessRecord wanted = asWritten(next);
        KvRequest request = new KvRequest.ConditionalPut(
                Keyspace.liveness(known.node()), known.bytes(), wanted.bytes());
        send(request, new Change(wanted, replyTo, bump));
    }

    private void onChange(Change change, BatchReply reply) {
        LivenessRecord wanted = change.wanted();
        changing.remove(wanted.node());
        if (reply instanceof BatchReply.Ok) {
            if (change.bump()) {
                setup.services()
                        .emit(new KvServerChange.EpochBumped(wanted.node(), wanted.epoch()));
            }
            adopt(List.of(wanted));
            change.replyTo().forEach(replyTo -> replyTo.tell(new Stored(wanted)));
        } else if (reply instanceof BatchReply.ConditionFailed other
                && other.actual().isPresent()) {
            LivenessRecord found = read(other.actual().get());
            adopt(List.of(found));
            again(change);
        } else if (reply instanceof BatchReply.Ambiguous) {
            again(change); // says what is there now
        } else if (!change.bump()) {
            postponed.add(change); // for an epoch, replicas ask again
        }
    }

    /**
     * From what is known now. Somebody waits for it: an epoch is raised for a lease that nobody can
     * take over before.
     */
    private void again(Change change) {
        LivenessRecord wanted = change.wanted();
        if (change.bump()) {
            onBumpEpoch(new BumpEpoch(wanted.node(), wanted.epoch() - 1));
        } else {
            changeMembership(wanted.node(), wanted.membership(), change.replyTo());
        }
    }

    private Behavior<Command> onHeard(Heard heard) {
        adopt(heard.records());
        return this;
    }

    private void onLoaded(BatchReply reply) {
        if (reply instanceof BatchReply.Ok ok) {
            adopt(((KvResponse.Rows) ok.responses().get(0))
                    .rows().stream().map(row -> read(row.value())).toList());
        } else {
            // Nobody else tells of a node that stays dead: the next heartbeat is followed by
            // another look.
            hasLookedAround = false;
        }
    }

    /**
     * A record of the process before this one would make its leases look valid here: it is no news.
     */
    private void adopt(List<LivenessRecord> records) {
        LivenessView view = setup.view().current();
        for (LivenessRecord record : records) {
            if (!record.node().equals(setup.self()) || own.isOfThisProcess(record)) {
                LivenessView known = view;
                view = view.with(record, setup.clock().peek());
                if (view != known) {
                    setup.services().measured(new LivenessLearnt(record, setup.settings()));
                }
            }
        }
        setup.view().set(view);
        report.refresh();
    }

    // ---- batches

    private void send(KvRequest request, Pending purpose) {
        long id = nextRequestId++;
        pending.put(id, purpose);
        BatchRequest batch = new BatchRequest(
                TenantId.SYSTEM,
                setup.nodes().process().nextTxn(),
                Timestamp.ZERO,
                Timestamp.ZERO,
                List.of(request));
        client.tell(new KvClient.Send(batch, id, answers));
    }

    private Behavior<Command> onAnswered(Answered answered) {
        Pending purpose = pending.remove(answered.answer().requestId());
        BatchReply reply = answered.answer().reply();
        switch (purpose) {
            case Heartbeat heartbeat -> onHeartbeat(heartbeat, reply);
            case Change change -> onChange(change, reply);
            case LoadAll _ -> onLoaded(reply);
        }
        return this;
    }
}
