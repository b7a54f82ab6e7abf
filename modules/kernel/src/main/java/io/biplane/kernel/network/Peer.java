package io.biplane.kernel.network;

import akka.actor.ActorRef;

import io.biplane.kernel.host.ConnectionPolicy;
import io.biplane.kernel.host.Transport.PeerLost;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.loop.LoopProcess;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A process as the network sees it: where it is plugged in, whom it spoke with, and how it takes
 * what arrives.
 */
public abstract class Peer extends LoopProcess {
    private final Endpoint endpoint;
    /**
     * By endpoint index: the incarnation there that this process has a connection with; null when
     * there is none.
     */
    private Peer[] contacts = new Peer[8];
    /**
     * By endpoint index: the incarnation there whose handshake this process has taken; null when
     * the next message from there has to bring one.
     */
    private Peer[] heard = new Peer[8];
    /** With whom this process speaks; empty for everybody. */
    private Optional<ConnectionPolicy> policy = Optional.empty();

    protected Peer(EventLoop loop, Endpoint endpoint) {
        super(loop, endpoint.name());
        this.endpoint = endpoint;
    }

    /** The machine's plug. */
    public final Endpoint endpoint() {
        return endpoint;
    }

    /** A message for a service arrives; false when there is no such service. */
    protected abstract boolean receive(String service, Object message);

    /** A message for an actor of this very process arrives. */
    protected abstract void receive(ActorRef receiver, Object message, ActorRef sender);

    /** A peer's end of the connection is gone, or it refused a message for a service. */
    protected abstract void peerLost(PeerLost lost);

    /** With whom this process speaks; empty for everybody. */
    final Optional<ConnectionPolicy> policy() {
        return policy;
    }

    /** Says with whom this process speaks from now on. */
    public final void policy(ConnectionPolicy changed) {
        policy = Optional.of(changed);
        heard = new Peer[heard.length];
    }

    final boolean hasHeard(Peer other) {
        int index = other.endpoint.index();
        return index < heard.length && heard[index] == other;
    }

    final void hear(Peer other) {
        heard = with(heard, other);
    }

    final void connect(Peer other) {
        contacts = with(contacts, other);
    }

    private static Peer[] with(Peer[] peers, Peer other) {
        int index = other.endpoint.index();
        Peer[] all = index < peers.length
                ? peers
                : Arrays.copyOf(peers, Math.max(index + 1, 2 * peers.length));
        all[index] = other;
        return all;
    }

    /** The incarnation at {@code other} that this process has a connection with. */
    protected final Optional<Peer> contact(Endpoint other) {
        int index = other.index();
        return index < contacts.length ? Optional.ofNullable(contacts[index]) : Optional.empty();
    }

    /** A session with an actor at {@code other} stands. */
    protected final void opened(Network network, Endpoint other, ActorRef peer) {
        network.link(endpoint, other).opened(peer);
    }

    /** See {@link io.biplane.kernel.host.Transport#probe(akka.actor.typed.ActorRef)}. */
    protected final OptionalLong probe(Network network, ActorRef peer) {
        return Arrays.stream(contacts)
                .filter(Objects::nonNull)
                .flatMapToLong(other -> network.link(endpoint, other.endpoint).probe(peer).stream())
                .findFirst();
    }

    /** See {@link io.biplane.kernel.host.Transport#probe(String)}. */
    protected final OptionalLong probe(Network network, String host) {
        return Arrays.stream(contacts)
                .filter(other -> other != null && other.hostName().equals(host))
                .flatMapToLong(
                        other -> network.link(endpoint, other.endpoint).probe(other).stream())
                .findFirst();
    }

    final boolean isConnectedTo(Peer other) {
        int index = other.endpoint.index();
        return index < contacts.length && contacts[index] == other;
    }

    final void disconnect(Peer other) {
        if (isConnectedTo(other)) {
            contacts[other.endpoint.index()] = null;
        }
        if (hasHeard(other)) {
            heard[other.endpoint.index()] = null;
        }
    }

    /** All connections of this process, by endpoint index; entries may be null. */
    final Peer[] contacts() {
        return contacts.clone();
    }

    final void forgetContacts() {
        contacts = new Peer[0];
    }
}
