package io.biplane.kernel.network;

import akka.actor.ActorRef;
import akka.actor.typed.javadsl.Adapter;

import io.biplane.kernel.host.ConnectionPolicy;
import io.biplane.kernel.host.ConnectionTimeouts;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.host.Transport.PeerLost;
import io.biplane.kernel.host.Transport.Sessions;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.wire.WireWriter;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * How connections begin and end. The first message for a service brings the sender's handshake, and
 * is lost when the receiver's policy refuses it. The handshake takes no time of its own.
 *
 * <p>Each end has its own view: one that gives up a silent connection cannot tell the other across
 * a cut link. The other finds out by its own timeout, or when something gets through again.
 */
final class Connections {
    /** It is for the process, not for a service. */
    private static final Consumer<WireWriter> NOWHERE = out -> out.service("");

    private final Network network;

    Connections(Network network) {
        this.network = network;
    }

    /** What a message for a service is longer by, because it may be the first of a connection. */
    int bytes(Peer from, Endpoint to, String service) {
        Peer target = to.processOrNull();
        if (target == null || isOpen(from, target, service)) {
            return 0;
        }
        WireMessage handshake = from.policy().orElseThrow().handshake(to.name());
        return network.framing().bytes(NOWHERE, handshake);
    }

    /** Whether a message needs no handshake: it was taken, or one of the two wants none. */
    private static boolean isOpen(Peer from, Peer target, String service) {
        return target.hasHeard(from)
                || from.policy().isEmpty()
                || target.policy().isEmpty()
                || target.policy().get().isPublic(service);
    }

    /** Whether {@code target} listens to {@code from}, which is told when it does not. */
    private boolean admit(Peer from, Peer target, String service) {
        if (isOpen(from, target, service)) {
            return true;
        }
        WireMessage handshake = carried(from.policy().orElseThrow().handshake(target.hostName()));
        Optional<WireMessage> refusal =
                target.policy().orElseThrow().refusal(from.hostName(), handshake);
        if (refusal.isEmpty()) {
            target.hear(from);
            return true;
        }
        refuse(from, target, refusal.get());
        return false;
    }

    /** The handshake is made on arrival, and names whom the sender expects there by then. */
    private boolean isWanted(Peer from, Peer target, long wanted) {
        if (wanted == Transport.ANYBODY || target.policy().isEmpty()) {
            return true;
        }
        Optional<WireMessage> refusal = target.policy().get().misdirected(from.hostName(), wanted);
        if (refusal.isPresent()) {
            refuse(from, target, refusal.get());
        }
        return refusal.isEmpty();
    }

    private void refuse(Peer from, Peer target, WireMessage reason) {
        Packet refusal = new Packet.Refusal(network, target, from, carried(reason));
        network.send(refusal);
    }

    private WireMessage carried(WireMessage message) {
        return (WireMessage) network.framing().carried(NOWHERE, message);
    }

    /** Whether a message for a service of {@code target} gets to it. */
    boolean takes(Peer from, Peer target, String service, long wanted) {
        return reach(from, target)
                && admit(from, target, service)
                && isWanted(from, target, wanted);
    }

    /**
     * Something of {@code from} reaches {@code target}.
     *
     * @return false when it belongs to a connection that {@code target} does not know, or not any
     *     more: then it is lost, and {@code from} is told
     */
    boolean reach(Peer from, Peer target) {
        if (!from.isAlive()) {
            return true; // its last words; the end of the connection comes behind them
        }
        Optional<Peer> expected = from.contact(target.endpoint());
        boolean isOver =
                expected.isPresent() && (expected.get() != target || !target.isConnectedTo(from));
        if (isOver) {
            network.send(Packet.Lost.ofConnection(network, expected.get(), from));
            return false;
        }
        // What is not sent over the connection that the target has tells that this one is over.
        Optional<Peer> before = target.contact(from.endpoint());
        if (expected.isEmpty() && before.isPresent()) {
            forget(target, before.get());
            boolean mayLive = before.get().isAlive();
            target.peerLost(new PeerLost(from.hostName(), "", mayLive));
        }
        return true;
    }

    /** Something got from one to the other. */
    void open(Peer from, Peer to) {
        if (from.isAlive() && !to.isConnectedTo(from)) {
            to.connect(from);
            from.connect(to);
            from.endpoint().dialed(to.endpoint(), false);
            to.endpoint().dialed(from.endpoint(), false);
        }
    }

    /** What {@code receiver} cannot read ends its connection, also one that began with it. */
    void damaged(Packet packet, Peer receiver) {
        Peer from = packet.from;
        // Nothing answers a reset, or two ends could do so for ever.
        if (packet instanceof Packet.Lost || !reach(from, receiver)) {
            return;
        }
        open(from, receiver);
        network.loop()
                .trace()
                .fault(
                        network.loop().nowNanos(),
                        receiver.hostName(),
                        "network.damage_found",
                        from.hostName());
        close(receiver, from);
    }

    /** One of the two ends it; the other hears of that over the network, if it can. */
    void close(Peer process, Peer peer) {
        if (process.isConnectedTo(peer)) {
            boolean isForgotten =
                    network.link(process.endpoint(), peer.endpoint()).isForgotten();
            forget(process, peer);
            process.peerLost(new PeerLost(peer.hostName(), "", true));
            if (!isForgotten) {
                network.send(Packet.Lost.ofConnection(network, process, peer));
            }
        }
    }

    /** The connection is over for {@code process}, and what it has not got across is lost. */
    private void forget(Peer process, Peer peer) {
        process.disconnect(peer);
        network.link(process.endpoint(), peer.endpoint()).reset();
    }

    /**
     * A reset or a refusal reaches {@code reader}. Sessions that were forgotten on the way hear
     * nothing of it.
     *
     * @param over the process with which its connection is over; empty for a refusal
     */
    void wasReset(Peer reader, Endpoint other, String service, Optional<Peer> over) {
        Link link = network.link(reader.endpoint(), other);
        if (over.isPresent()) {
            reader.disconnect(over.get());
            link.resetButForgotten();
        }
        boolean mayLive = over.isPresent() && over.get().isAlive();
        Sessions told = new Sessions(true, link.forgottenSessions());
        reader.peerLost(new PeerLost(other.name(), service, mayLive, told));
    }

    /**
     * A process died while its machine stays up: every peer it spoke with gets a reset, unless
     * their connection was forgotten on the way.
     */
    void processDied(Peer dead) {
        for (Peer contact : dead.contacts()) {
            if (contact != null
                    && contact.isAlive()
                    && contact.isConnectedTo(dead)
                    && !network.link(dead.endpoint(), contact.endpoint()).isForgotten()) {
                network.send(Packet.Lost.ofConnection(network, dead, contact));
            }
        }
        machineDied(dead);
    }

    /** A machine lost power: nobody hears of it. */
    void machineDied(Peer dead) {
        dead.forgetContacts();
        resetAll(dead.endpoint());
    }

    private void resetAll(Endpoint endpoint) {
        network.forEachLink(link -> {
            if (link.from() == endpoint) {
                link.reset(); // what others sent there stays with them
            }
            if (link.from() == endpoint || link.to() == endpoint) {
                link.reconnect();
            }
        });
    }

    /** What was held between two groups of hosts gets through now. */
    void letGo(TreeSet<String> left, TreeSet<String> right) {
        across(left, right).forEach(Link::letGo);
    }

    /** The links between two groups of hosts that have carried something. */
    List<Link> across(TreeSet<String> left, TreeSet<String> right) {
        List<Link> across = new ArrayList<>();
        network.forEachLink(link -> {
            if (link.isAcross(left, right)) {
                across.add(link);
            }
        });
        return across;
    }

    /** What is sent over the connections between two groups of hosts vanishes from now on. */
    void forgetBetween(TreeSet<String> left, TreeSet<String> right) {
        String groups = String.join(",", left) + "|" + String.join(",", right);
        network.loop().trace().fault(network.loop().nowNanos(), "", "network.forget", groups);
        for (Link link : across(left, right)) {
            link.forget();
            // The way back is of the same connection, also when it has carried nothing yet.
            network.link(link.to(), link.from()).forget();
        }
    }

    /** What {@code from} sent to {@code to} was not acknowledged in time, and is lost. */
    void timedOut(Peer from, Endpoint to) {
        Optional<Peer> peer = from.contact(to);
        if (peer.isPresent()) {
            close(from, peer.get());
        } else {
            from.peerLost(new PeerLost(to.name(), "", true));
        }
    }

    /**
     * Something of a client reaches an actor. If that has ended and its last words may be stuck,
     * the client does not wait until they are sent again.
     */
    void resetIfEnded(Peer client, Peer server, ActorRef receiver) {
        if (client.endpoint().hasConnectionPerSession()
                && Link.hasEnded(receiver)
                && !network.link(server.endpoint(), client.endpoint()).areSessionsClear()) {
            network.send(new Packet.SessionLost(network, server, client, receiver));
        }
    }

    /** The session of {@code from} with an actor is over, while others go on. */
    void sessionLost(Peer from, Endpoint to, ActorRef receiver) {
        Sessions one = new Sessions(false, List.of(Adapter.toTyped(receiver)));
        from.peerLost(new PeerLost(to.name(), "", true, one));
    }

    /** How long {@code from} waits for an acknowledgement. */
    long patienceNanos(Peer from, Endpoint to) {
        ConnectionTimeouts own =
                from.policy().map(ConnectionPolicy::timeouts).orElse(ConnectionTimeouts.LINUX);
        Optional<Peer> peer = from.contact(to);
        if (peer.isEmpty()) {
            return own.connectNanos();
        }
        boolean isOfItsKind = peer.get().policy().isPresent();
        return (isOfItsKind ? own : ConnectionTimeouts.LINUX).unacknowledgedNanos();
    }
}
