package io.biplane.kvserver.store;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.replica.Replica;
import io.biplane.kvserver.snapshot.SnapshotTransfers;
import io.biplane.raft.message.RaftMessage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Messages between replicas of different nodes. Appends and their replies leave at once, and go
 * straight to their replica on arrival. Other messages, above all the heartbeats of many ranges,
 * are collected per peer and sent in one envelope per flush. The two kinds may overtake each other,
 * which Raft tolerates. While a fault stalls the store, everything waits for it.
 */
final class RaftTransport {
    private final StoreSetup setup;
    private final ActorRef<?> store;
    private final EarlyMessages early = new EarlyMessages();
    /** Orders a flush; once for all mail that waits. */
    private final Runnable flushOrder;

    private final TreeMap<NodeId, List<RaftEnvelope.Item>> outbound = new TreeMap<>();

    RaftTransport(StoreSetup setup, ActorRef<?> store, Runnable flushOrder) {
        this.store = store;
        this.setup = setup;
        this.flushOrder = flushOrder;
    }

    /** Takes messages of one range for peers. */
    void add(RangeId range, List<Outgoing> messages) {
        for (Outgoing message : messages) {
            RaftEnvelope.Item item = new RaftEnvelope.Item(range, message);
            if (isReplication(message) && !message.to().equals(setup.self()) && !isStalled()) {
                setup.cluster().nodes().send(message.to(), Store.SERVICE, seal(List.of(item)));
                continue;
            }
            if (outbound.isEmpty()) {
                flushOrder.run();
            }
            outbound.computeIfAbsent(message.to(), node -> new ArrayList<>()).add(item);
        }
    }

    private static boolean isReplication(Outgoing message) {
        return message instanceof Outgoing.Raft raft
                && (raft.message() instanceof RaftMessage.AppendRequest
                        || raft.message() instanceof RaftMessage.AppendReply
                        || raft.message() instanceof RaftMessage.AppendRejection);
    }

    private boolean isStalled() {
        return setup.services().isStalled(store);
    }

    private RaftEnvelope seal(List<RaftEnvelope.Item> items) {
        setup.services().charge(setup.settings().costs().rpcNanos());
        return new RaftEnvelope(setup.self(), setup.views().clock().now(), items);
    }

    /**
     * Passes an envelope with a single Raft message to its replica, if that is running here. Only
     * reads, so it may be called outside the store's actor.
     *
     * @return false if the store has to handle the envelope
     */
    boolean deliverDirectly(RaftEnvelope envelope, Replicas replicas) {
        if (isStalled()
                || envelope.items().size() != 1
                || !(envelope.items().get(0).message() instanceof Outgoing.Raft raft)) {
            return false;
        }
        Optional<Hosted> hosted = replicas.find(envelope.items().get(0).range());
        if (hosted.isEmpty() || hosted.get().replicaId() != raft.message().to().value()) {
            return false;
        }
        hosted.get()
                .ref()
                .tell(new Replica.Received(
                        envelope.from(), envelope.sentAt(), List.of(raft.message())));
        return true;
    }

    /** Sends one envelope to each peer there is mail for. */
    void flush(Consumer<RaftEnvelope> toSelf) {
        for (Map.Entry<NodeId, List<RaftEnvelope.Item>> mail : outbound.entrySet()) {
            RaftEnvelope envelope = seal(mail.getValue());
            if (mail.getKey().equals(setup.self())) {
                toSelf.accept(envelope);
            } else {
                setup.cluster().nodes().send(mail.getKey(), Store.SERVICE, envelope);
            }
        }
        outbound.clear();
    }

    /**
     * Hands an envelope's messages to the replicas, all of a range's consecutive Raft messages at
     * once.
     */
    void deliver(RaftEnvelope envelope, Replicas replicas) {
        List<RaftMessage> run = new ArrayList<>();
        RangeId runRange = null;
        for (RaftEnvelope.Item item : envelope.items()) {
            boolean continues =
                    item.message() instanceof Outgoing.Raft && item.range().equals(runRange);
            if (!continues && !run.isEmpty()) {
                step(replicas, runRange, envelope.from(), run);
                run = new ArrayList<>();
            }
            runRange = item.range();
            if (item.message() instanceof Outgoing.Raft raft) {
                run.add(raft.message());
            } else {
                deliver(replicas, envelope.from(), item);
            }
        }
        if (!run.isEmpty()) {
            step(replicas, runRange, envelope.from(), run);
        }
    }

    private static void deliver(Replicas replicas, NodeId from, RaftEnvelope.Item item) {
        switch (item.message()) {
            case Outgoing.Proposal proposal ->
                replicas.tell(item.range(), new Replica.Append(proposal.command()));
            case Outgoing.TooOld tooOld ->
                replicas.tell(item.range(), new Replica.TooOld(tooOld.replicaId()));
            case Outgoing.MemberCheck check ->
                replicas.tell(item.range(), new Replica.MemberCheck(from, check.replicaId()));
            case Outgoing.Raft _ -> {} // stepped in runs
        }
    }

    /** Hands a snapshot to its replica; a message like others, only that it came by another way. */
    void deliver(SnapshotTransfers.Arrived snapshot, Replicas replicas) {
        step(replicas, snapshot.range(), snapshot.from(), List.of(snapshot.message()));
    }

    private void step(Replicas replicas, RangeId range, NodeId from, List<RaftMessage> messages) {
        Optional<Hosted> hosted = replicas.find(range);
        long addressed = messages.get(0).to().value();
        if (hosted.isEmpty()) {
            boolean isLeaving = replicas.isGone(range);
            hosted = isLeaving || !isFromLeader(messages)
                    ? Optional.empty()
                    : replicas.startJoining(range, addressed);
        } else if (hosted.get().replicaId() < addressed) {
            // The range gave this node a new replica, so the one that is here has left without
            // hearing of it.
            hosted.get().ref().tell(new Replica.Replaced(addressed));
            return;
        }
        if (hosted.isPresent()) {
            hosted.get().ref().tell(new Replica.Step(from, messages));
        } else {
            early.add(range, new Replica.Step(from, messages));
        }
    }

    /** Delivers the messages that arrived before a split had started the range here. */
    void deliverEarly(RangeId range, Replicas replicas) {
        early.take(range).forEach(step -> step(replicas, range, step.from(), step.messages()));
    }

    /** Only a leader calls a replica into being; votes of strangers are not asked for. */
    private static boolean isFromLeader(List<RaftMessage> messages) {
        for (RaftMessage message : messages) {
            if (message instanceof RaftMessage.AppendRequest
                    || message instanceof RaftMessage.Heartbeat
                    || message instanceof RaftMessage.InstallSnapshot) {
                return true;
            }
        }
        return false;
    }
}
