package io.biplane.kernel.network;

import akka.actor.ActorRef;

import io.biplane.kernel.host.Transport.PeerLost;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.queue.SimEvent;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kernel.wire.WireWriter;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * A message on its way. What it does on arrival depends on what it is meant for. Opaque outside
 * this package.
 */
public abstract class Packet extends SimEvent {
    /** Our choice: a few latencies within a region, and a common wait of a thread for its core. */
    private static final long OVERTAKES_NANOS = 1_000_000;

    private static final String PROCESS_OVER = "whose process has ended";
    static final String CONNECTION_OVER = "with its connection";
    private static final String ASK_OVER = "whose ask is over";

    final Network network;
    final Peer from;
    final Endpoint to;
    /** Size on the wire; negative until somebody asks. */
    private int bytes = -1;
    /** What the copies of its segments take of a link; 0 when none arrives twice. */
    int copiedBytes;

    Packet(Network network, Peer from, Endpoint to) {
        this.network = network;
        this.from = from;
        this.to = to;
    }

    /** What travels, as rules and the trace see it. */
    abstract Object message();

    /** Writes whom it is for. */
    abstract void destination(WireWriter out);

    /** Size on the wire. */
    public int bytes() {
        if (bytes < 0) {
            bytes = countBytes();
        }
        return bytes;
    }

    int countBytes() {
        return network.framing().bytes(this::destination, message());
    }

    @Override
    public final long overtakesWithinNanos() {
        return OVERTAKES_NANOS;
    }

    /** Tells listeners that it never reaches whom it is for; no part of the run. */
    final void lost(String why) {
        if (from == null) {
            return; // a machine's own refusal
        }
        network.loop()
                .trace()
                .aside(
                        network.loop().nowNanos(),
                        from.hostName(),
                        "lost on the way to " + to.name() + ", " + why,
                        message());
    }

    /** What rules and watchers see of it now. */
    PacketView view(String sender) {
        return new PacketView(
                sender, to.name(), service(), message(), bytes(), network.loop().nowNanos());
    }

    /** The service it is meant for; empty if none. */
    String service() {
        return "";
    }

    /** Whether it keeps no order with a session or its process, where sessions have connections. */
    boolean isOnItsOwn() {
        return !service().isEmpty();
    }

    /** The actor it is meant for; empty if none. */
    Optional<ActorRef> receiver() {
        return Optional.empty();
    }

    /** The same packet once more, with another message in it. */
    abstract Packet copy(Object message);

    /** A message for a service: whoever runs there on arrival gets it, if that is who is wanted. */
    static final class ForService extends Packet {
        private final String service;
        private final Object message;
        private final long wanted;

        ForService(
                Network network,
                Peer from,
                Endpoint to,
                String service,
                Object message,
                long wanted) {
            super(network, from, to);
            this.service = service;
            this.message = message;
            this.wanted = wanted;
        }

        @Override
        Object message() {
            return message;
        }

        @Override
        String service() {
            return service;
        }

        @Override
        void destination(WireWriter out) {
            out.service(service);
        }

        @Override
        int countBytes() {
            return super.countBytes() + network.connections().bytes(from, to, service);
        }

        @Override
        Packet copy(Object other) {
            return new ForService(network, from, to, service, other, wanted);
        }

        @Override
        public void fire() {
            Peer target = to.processOrNull();
            if (!to.isPowered()) {
                return;
            }
            if (target != null && !network.connections().takes(from, target, service, wanted)) {
                return;
            }
            if (target == null || !target.receive(service, message)) {
                network.refuse(this);
                return;
            }
            network.arrived(this);
        }
    }

    /** A message for an actor of one incarnation. */
    static final class ForActor extends Packet {
        private final Peer target;
        private final ActorRef receiver;
        private final Object message;
        private final ActorRef sender;
        private final Optional<AskReply> reply;

        ForActor(
                Network network,
                Peer from,
                Peer target,
                ActorRef receiver,
                Object message,
                ActorRef sender,
                Optional<AskReply> reply) {
            super(network, from, target.endpoint());
            this.target = target;
            this.receiver = receiver;
            this.message = message;
            this.sender = sender;
            this.reply = reply;
        }

        @Override
        Object message() {
            return message;
        }

        @Override
        void destination(WireWriter out) {
            out.actor(receiver.path());
        }

        @Override
        Optional<ActorRef> receiver() {
            return Optional.of(receiver);
        }

        @Override
        Packet copy(Object other) {
            return new ForActor(network, from, target, receiver, other, sender, reply);
        }

        @Override
        public void fire() {
            if (!to.isPowered()) {
                lost("which has no power");
                return;
            }
            if (!target.isAlive()) {
                lost(PROCESS_OVER);
                if (to.processOrNull() == null) {
                    network.refuse(this);
                } else {
                    network.connections().reach(from, to.processOrNull());
                }
            } else if (!network.connections().reach(from, target)) {
                lost(CONNECTION_OVER);
            } else if (reply.isEmpty() || reply.get().arrives()) {
                network.arrived(this);
                network.connections().resetIfEnded(from, target, receiver);
                if (Link.hasEnded(receiver)) {
                    lost("whose actor has stopped");
                }
                target.receive(receiver, message, sender);
            } else {
                lost(ASK_OVER);
            }
        }
    }

    /** The outcome of an ask, for a stage of the asker. */
    static final class ForAsker extends Packet {
        private final Peer asker;
        private final Object outcome;
        private final Consumer<Object> arrive;
        private final AskReply reply;

        ForAsker(
                Network network,
                Peer from,
                Peer asker,
                Object outcome,
                Consumer<Object> arrive,
                AskReply reply) {
            super(network, from, asker.endpoint());
            this.asker = asker;
            this.outcome = outcome;
            this.arrive = arrive;
            this.reply = reply;
        }

        @Override
        Object message() {
            return outcome;
        }

        @Override
        void destination(WireWriter out) {
            out.service("");
        }

        @Override
        Packet copy(Object message) {
            return new ForAsker(network, from, asker, outcome, arrive, reply);
        }

        @Override
        public void fire() {
            if (!to.isPowered() || !asker.isAlive()) {
                lost(PROCESS_OVER);
            } else if (!network.connections().reach(from, asker)) {
                lost(CONNECTION_OVER);
            } else if (reply.arrives()) {
                network.arrived(this);
                asker.loop().ready(asker, () -> arrive.accept(outcome));
            } else {
                lost(ASK_OVER);
            }
        }
    }

    /** A packet of which some byte has changed on the way. */
    static final class Damaged extends Packet {
        private final Packet packet;

        Damaged(Packet packet) {
            super(packet.network, packet.from, packet.to);
            this.packet = packet;
        }

        @Override
        Object message() {
            return packet.message();
        }

        @Override
        void destination(WireWriter out) {
            packet.destination(out);
        }

        @Override
        public int bytes() {
            return packet.bytes();
        }

        @Override
        String service() {
            return packet.service();
        }

        @Override
        Optional<ActorRef> receiver() {
            return packet.receiver();
        }

        @Override
        Packet copy(Object message) {
            return new Damaged(packet.copy(message));
        }

        @Override
        public void fire() {
            lost("by damage");
            if (to.isPowered()) {
                network.damaged(packet);
            }
        }
    }

    /** A process's refusal to listen to {@code reader}, on its way back. */
    static final class Refusal extends Packet {
        private final Peer reader;
        private final WireMessage reason;

        Refusal(Network network, Peer from, Peer reader, WireMessage reason) {
            super(network, from, reader.endpoint());
            this.reader = reader;
            this.reason = reason;
        }

        @Override
        Object message() {
            return reason;
        }

        @Override
        void destination(WireWriter out) {
            out.service("");
        }

        @Override
        Packet copy(Object message) {
            return new Refusal(network, from, reader, reason);
        }

        @Override
        public void fire() {
            if (reader.isAlive() && to.isPowered()) {
                reader.policy().ifPresent(policy -> policy.refused(from.hostName(), reason));
                reader.peerLost(new PeerLost(from.hostName(), "", false));
            }
        }
    }

    /** A connection reset or a refusal on its way back to {@code reader}. */
    @TraceName("packet.lost")
    static class Lost extends Packet {
        /** IP and TCP headers without options. Sources: RFC 791 §3.1, RFC 9293 §3.1. */
        private static final int RESET_BYTES = 40;

        final Peer reader;
        private final String host;
        private final String service;
        /** The process with which the reader's connection is over; empty for a refusal. */
        private final Optional<Peer> over;

        /** Whether its sender's host has spoken in a later connection, which it does not end. */
        private boolean isOvertaken;

        Lost(
                Network network,
                Peer from,
                Peer reader,
                String host,
                String service,
                Optional<Peer> over) {
            super(network, from, reader.endpoint());
            this.reader = reader;
            this.host = host;
            this.service = service;
            this.over = over;
        }

        /** Tells {@code reader} that its connection with {@code over} is no more. */
        static Lost ofConnection(Network network, Peer over, Peer reader) {
            return new Lost(network, over, reader, over.hostName(), "", Optional.of(over));
        }

        /**
         * Whether a machine answers by it what has come for a process that is gone; the reset at a
         * process's end is that process's.
         */
        boolean isOfNoProcess() {
            return from == null || !from.isAlive() && !from.isConnectedTo(reader);
        }

        void overtake() {
            isOvertaken = true;
        }

        @Override
        Object message() {
            return this;
        }

        @Override
        void destination(WireWriter out) {
            out.service(service);
        }

        @Override
        public int bytes() {
            return RESET_BYTES;
        }

        @Override
        String service() {
            return service;
        }

        @Override
        Packet copy(Object message) {
            return new Lost(network, from, reader, host, service, over);
        }

        @Override
        public void fire() {
            boolean isNews = !isOvertaken && (over.isEmpty() || reader.isConnectedTo(over.get()));
            if (reader.isAlive() && to.isPowered() && isNews) {
                network.connections().wasReset(reader, network.endpoint(host), service, over);
            }
        }
    }

    /** The reset of one session, whose actor has ended. */
    @TraceName("packet.session-lost")
    static final class SessionLost extends Lost {
        private final ActorRef ended;

        SessionLost(Network network, Peer from, Peer reader, ActorRef ended) {
            super(network, from, reader, from.hostName(), "", Optional.empty());
            this.ended = ended;
        }

        @Override
        boolean isOnItsOwn() {
            return true;
        }

        @Override
        Packet copy(Object message) {
            return new SessionLost(network, from, reader, ended);
        }

        @Override
        public void fire() {
            if (reader.isAlive() && to.isPowered()) {
                network.connections().sessionLost(reader, from.endpoint(), ended);
            }
        }
    }
}
