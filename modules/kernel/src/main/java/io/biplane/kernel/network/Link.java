package io.biplane.kernel.network;

import akka.actor.ActorRef;

import io.biplane.base.random.SimRandom;
import io.biplane.base.random.Streams;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.trace.Hashes;
import io.biplane.kernel.trace.TraceEvent;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * One directed link: its specification, its stream of draws, its connections, and what is on its
 * way.
 */
final class Link {
    /** From so many on, connections that are over are looked for whenever their number doubles. */
    private static final int SESSIONS_SWEPT_MIN = 256;

    private final Network network;
    private final Endpoint from;
    private final Endpoint to;
    private final SimRandom random;
    private final long traceWord;
    private final SimRandom losses;
    /** Of the connection between the two processes. */
    private final TcpSender tcp;
    /** Where each session has a connection of its own: by the actor at the receiving end. */
    private final Map<ActorRef, TcpSender> sessions = new LinkedHashMap<>();
    /** There, of connections that are being made, oldest first; a clear last one serves again. */
    private final ArrayDeque<TcpSender> dials = new ArrayDeque<>();
    // State of the wire: three instants and the specification in force.
    private LinkSpec spec;
    private long sendingUntilNanos;
    private long lastArrivalNanos;

    /** A link that has carried nothing yet. */
    Link(Network network, Endpoint from, Endpoint to, LinkSpec spec, Streams streams) {
        this.network = network;
        this.from = from;
        this.to = to;
        this.losses = streams.stream("tcp." + from.name() + "-" + to.name());
        this.random = streams.stream("network." + from.name() + "-" + to.name());
        this.spec = spec;
        this.traceWord = Hashes.fold(Hashes.text(from.name()), Hashes.text(to.name()));
        this.tcp = sender(TcpSender.Of.PROCESS);
    }

    private TcpSender sender(TcpSender.Of of) {
        return new TcpSender(network, this, of, losses);
    }

    Endpoint from() {
        return from;
    }

    Endpoint to() {
        return to;
    }

    /** Whether it leads from one of two groups of hosts to the other. */
    boolean isAcross(TreeSet<String> left, TreeSet<String> right) {
        return Rules.isAcross(left, right, from.name(), to.name());
    }

    private boolean isPerSession() {
        return from.hasConnectionPerSession() || to.hasConnectionPerSession();
    }

    /** The connection that a packet travels over. */
    TcpSender tcp(Packet packet) {
        return isPerSession() ? packet.ownConnection(this).orElse(tcp) : tcp;
    }

    TcpSender session(ActorRef receiver) {
        TcpSender known = sessions.get(receiver);
        if (known != null) {
            return known;
        }
        if (sessions.size() >= SESSIONS_SWEPT_MIN && Integer.bitCount(sessions.size()) == 1) {
            sessions.entrySet().removeIf(one -> isOver(one.getKey(), one.getValue()));
        }
        return sessions.computeIfAbsent(receiver, any -> sender(TcpSender.Of.SESSION));
    }

    @SuppressWarnings("deprecation") // Death watch is for actors; the network is none.
    private static boolean isOver(ActorRef receiver, TcpSender connection) {
        return receiver.isTerminated() && connection.isClear();
    }

    TcpSender dial() {
        if (dials.isEmpty() || !dials.peekLast().isClear()) {
            while (!dials.isEmpty() && dials.peekFirst().isClear()) {
                dials.pollFirst();
            }
            dials.add(sender(TcpSender.Of.DIAL));
        }
        return dials.peekLast();
    }

    /** Whether what is sent over the connection of the two processes vanishes. */
    boolean isForgotten() {
        return tcp.isForgotten();
    }

    /** Who passes packets on forgets the connections that stand. */
    void forget() {
        if (isPerSession()) {
            sessions.values().forEach(TcpSender::forget);
        } else {
            tcp.forget();
        }
    }

    /** What was held on the way gets through now. */
    void letGo() {
        tcp.letGo();
        sessions.values().forEach(TcpSender::letGo);
        dials.forEach(TcpSender::letGo);
    }

    /** All its connections are over, and what was not acknowledged is lost. */
    void reset() {
        network.dropWaiting(this);
        tcp.reset();
        sessions.values().forEach(TcpSender::reset);
        sessions.clear();
        dials.forEach(TcpSender::reset);
    }

    void spec(LinkSpec changed) {
        spec = changed;
    }

    LinkSpec spec() {
        return spec;
    }

    /**
     * Draws when a packet sent now arrives.
     *
     * @param extraNanos delay that a rule adds
     */
    long arrival(int bytes, long extraNanos) {
        long nowNanos = network.loop().nowNanos();
        long leaves = nowNanos;
        if (spec.bytesPerSecond() > 0) {
            long sendNanos = StrictMath.round(bytes * 1e9 / spec.bytesPerSecond());
            leaves = Math.max(nowNanos, sendingUntilNanos) + sendNanos;
            sendingUntilNanos = leaves;
        }
        return leaves + spec.latency().draw(random) + extraNanos;
    }

    /** All of a message is on its way. */
    void schedule(Packet packet, TcpSender.Passage passage, long arrivesAtNanos) {
        long arrival = arrivesAtNanos;
        if (passage.inOrder()) {
            lastArrivalNanos = Math.max(arrivesAtNanos, lastArrivalNanos);
            arrival = lastArrivalNanos;
        }
        EventLoop loop = network.loop();
        long cause = loop.causes().now();
        trace(packet, "pass", arrival, traceWord);
        loop.at(arrival, packet);
        loop.causes().now(cause);
    }

    /** A message did not get through as it was sent; TCP may send it again. */
    void lost(Packet packet, String reason) {
        network.counters().dropped();
        trace(packet, reason, TraceEvent.PacketVerdict.NEVER, ~traceWord);
    }

    private void trace(Packet packet, String verdict, long arrival, long word) {
        EventLoop loop = network.loop();
        loop.trace()
                .packet(
                        loop.nowNanos(),
                        from.name(),
                        to.name(),
                        packet.message(),
                        verdict,
                        arrival,
                        word);
    }

    /** New processes, new connection: what was sent before no longer holds anything up. */
    void reconnect() {
        lastArrivalNanos = 0;
    }
}
