package io.biplane.kernel.host;

import akka.actor.typed.ActorRef;

import io.biplane.kernel.trace.TraceName;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A process's hand on the network: messages to named services on other hosts, in order per
 * connection, at most once; what was on its way when one ended may come behind the words of the
 * next. What the network loses is sent again until the connection breaks. A host with a connection
 * for each session keeps the order only of what goes to one actor.
 *
 * <p>An {@link ActorRef} of another host, received in a message as a {@code replyTo}, may simply be
 * told: the runtime routes it over the same simulated links, with the same faults. It is bound to
 * that incarnation of the process; messages to a dead one are lost. Watching an actor of another
 * host is not supported.
 */
public interface Transport {
    /** Whoever runs at an address when the message arrives. */
    long ANYBODY = 0;

    /**
     * Makes {@code target} reachable as {@code service} on this host until the process ends;
     * replaces an earlier one.
     */
    <M> void bind(String service, ActorRef<M> target);

    /**
     * Like {@link #bind}, for a service that several actors share. The router is called when a
     * message arrives, outside any actor and also while the process is paused, so it must do
     * nothing but choose an actor and send to it.
     */
    <M> void route(String service, Class<M> type, Consumer<M> router);

    /** Ends what {@link #bind} began. Later messages to the service are refused. */
    void unbind(String service);

    /**
     * Sends {@code message} to a service; also to this host itself (no network then). Loss is told,
     * if at all, by {@link #onPeerLost}.
     */
    default void send(String toHost, String service, WireMessage message) {
        send(toHost, service, message, ANYBODY);
    }

    /**
     * The same over a connection that was dialled for somebody in particular: a process of whose
     * policy {@link ConnectionPolicy#misdirected} says that it is another does not get it, however
     * long it was on its way. It costs no bytes, as the connection tells.
     *
     * @param wanted a number that the policies agree on, or {@link #ANYBODY}
     */
    void send(String toHost, String service, WireMessage message, long wanted);

    /**
     * Says with whom this process speaks from now on; what was agreed with peers before is void. A
     * process without a policy, such as a client's, speaks with everybody.
     */
    void policy(ConnectionPolicy policy);

    /** Whether there is a connection with a process at {@code host}, as far as this one knows. */
    boolean isConnected(String host);

    /** Ends the connection with the process at {@code host}, which has to ask for it anew. */
    void disconnect(String host);

    /**
     * Says that a session with an actor at {@code host} stands from now on, though nothing was sent
     * to it yet: a firewall can forget it.
     */
    void opened(String host, ActorRef<?> peer);

    /**
     * Probes the connection of a session as TCP's keep-alive does; takes no time.
     *
     * @param peer the actor at its other end
     * @return for how many nanoseconds nothing has got there; empty when the probe is answered,
     *     when none is sent because data is still being sent again, and where sessions have no
     *     connections of their own
     */
    OptionalLong probe(ActorRef<?> peer);

    /**
     * Probes the connection with the process at {@code host}, which all its sessions share.
     *
     * @return for how many nanoseconds nothing has got there; empty when that process answers, or
     *     there is no connection
     */
    OptionalLong probe(String host);

    /**
     * Registers an actor that wants to know when a peer this process spoke with is gone: its
     * process died while its machine stayed up (as TCP resets tell), a message was refused as there
     * is no such process or service, or the connection broke because nothing was acknowledged for
     * too long ({@link ConnectionTimeouts}) or one of the two ended it.
     */
    default void onPeerLost(ActorRef<PeerLost> listener) {
        onPeerLost(_ -> true, listener);
    }

    /** The same for an actor that speaks to one service, and so ignores the refusals of others. */
    default void onPeerLost(String service, ActorRef<PeerLost> listener) {
        onPeerLost(lost -> lost.service().isEmpty() || lost.service().equals(service), listener);
    }

    /** The same for the losses that {@code isWanted} accepts at the time when they happen. */
    void onPeerLost(Predicate<PeerLost> isWanted, ActorRef<PeerLost> listener);

    /**
     * A peer's end of connections is gone.
     *
     * @param host the peer
     * @param service the refused service, or empty when it concerns the whole process
     * @param mayLive whether only the connection is over: the process may still work on what it was
     *     told
     * @param sessions which are over, where each has a connection of its own; else all
     */
    @TraceName("transport.peer-lost")
    record PeerLost(String host, String service, boolean mayLive, Sessions sessions) {
        /** Of all connections with the peer. */
        public PeerLost(String host, String service, boolean mayLive) {
            this(host, service, mayLive, Sessions.ALL);
        }
    }

    /**
     * Some of the sessions with a peer, each known by the actor at the peer's end.
     *
     * @param isAllBut whether those are meant that are not named
     */
    record Sessions(boolean isAllBut, List<ActorRef<?>> named) {
        /** Without exception. */
        public static final Sessions ALL = new Sessions(true, List.of());

        public Sessions {
            named = List.copyOf(named);
        }

        /** Whether the session with that actor is among them. */
        public boolean include(ActorRef<?> peer) {
            return named.contains(peer) != isAllBut;
        }
    }
}
