package io.biplane.kernel.network;

import akka.actor.ActorRef;
import akka.actor.typed.javadsl.Adapter;

import io.biplane.base.random.SimRandom;
import io.biplane.base.random.Streams;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.trace.Hashes;
import io.biplane.kernel.trace.TraceEvent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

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
    /** Of all that keeps its order, whatever its connection. */
    private final LastArrival last = new LastArrival();
    /** Of sessions, had no rule delayed anything. */
    private final LastArrival undelayed = new LastArrival();

    /** Of the connection between two processes: what a rule delays, and what waits behind that. */
    private final ArrayDeque<Delayed> delayed = new ArrayDeque<>();

    /** Resets that a rule delays and that nothing has overtaken, the last to arrive first. */
    private final PriorityQueue<LateReset> lateResets = new PriorityQueue<>(
            Comparator.comparingLong(LateReset::arrivesAtNanos).reversed());

    /** Each sends a reset on that is held on the way; its sender keeps none. */
    private final List<Runnable> heldResets = new ArrayList<>();

    private LinkSpec spec;
    private long sendingUntilNanos;

    /**
     * A message on its way.
     *
     * @param behindNanos when the one before it arrives
     */
    private record Delayed(
            Packet packet, long sentAtNanos, long behindNanos, long arrivesAtNanos) {}

    private record LateReset(Packet.Lost reset, long arrivesAtNanos) {}

    /** When the last of some messages arrives. */
    static final class LastArrival {
        private long atNanos;

        /** When one more arrives that would by itself arrive then. */
        long behind(long arrivesAtNanos) {
            atNanos = Math.max(atNanos, arrivesAtNanos);
            return atNanos;
        }
    }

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

    boolean isPerSession() {
        return from.hasConnectionPerSession() || to.hasConnectionPerSession();
    }

    /** The connection that a packet travels over. */
    TcpSender tcp(Packet packet) {
        if (!isPerSession()) {
            return tcp;
        }
        return packet.isOnItsOwn()
                ? dial()
                : packet.receiver().map(this::session).orElse(tcp);
    }

    private TcpSender session(ActorRef receiver) {
        TcpSender known = sessions.get(receiver);
        if (known != null) {
            return known;
        }
        if (sessions.size() >= SESSIONS_SWEPT_MIN && Integer.bitCount(sessions.size()) == 1) {
            sessions.entrySet().removeIf(one -> isOver(one.getKey(), one.getValue()));
        }
        return sessions.computeIfAbsent(receiver, any -> sender(TcpSender.Of.SESSION));
    }

    private static boolean isOver(ActorRef receiver, TcpSender connection) {
        return hasEnded(receiver) && connection.isClear();
    }

    @SuppressWarnings("deprecation") // Death watch is for actors; the network is none.
    static boolean hasEnded(ActorRef actor) {
        return actor.isTerminated();
    }

    /** Whether all that was said in its sessions is on its way, or there. */
    boolean areSessionsClear() {
        return sessions.values().stream().allMatch(TcpSender::isClear);
    }

    void opened(ActorRef receiver) {
        if (isPerSession()) {
            session(receiver);
        }
    }

    /** For how long nothing has got to an actor, if a probe is sent there and not answered. */
    OptionalLong probe(ActorRef receiver) {
        TcpSender session = sessions.get(receiver);
        return session != null && session.isAcknowledged() && isCut(session)
                ? silence(session)
                : OptionalLong.empty();
    }

    /** The same of the connection with a process, which may have ended unnoticed. */
    OptionalLong probe(Peer process) {
        return !process.isAlive() || isCut(tcp) ? silence(tcp) : OptionalLong.empty();
    }

    private boolean isCut(TcpSender connection) {
        return connection.isForgotten()
                || network.loss(from, to) >= 1
                || network.loss(to, from) >= 1;
    }

    private OptionalLong silence(TcpSender connection) {
        return OptionalLong.of(Math.max(0, network.loop().nowNanos() - connection.last().atNanos));
    }

    private TcpSender dial() {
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
        } else if (from.process().flatMap(sender -> sender.contact(to)).isPresent()) {
            tcp.forget();
        }
    }

    /** Keeps a reset until {@link #letGo}. */
    void hold(Runnable sendOn) {
        heldResets.add(sendOn);
    }

    /** What was held on the way gets through now; resets first, as they end what came before. */
    void letGo() {
        List<Runnable> resets = List.copyOf(heldResets);
        heldResets.clear();
        resets.forEach(Runnable::run);
        tcp.letGo();
        sessions.values().forEach(TcpSender::letGo);
        dials.forEach(TcpSender::letGo);
    }

    /** All its connections are over, and what was not acknowledged is lost. */
    void reset() {
        reset(session -> true);
    }

    /** The same by a word of the other end, which does not get to forgotten sessions. */
    void resetButForgotten() {
        reset(session -> !session.isForgotten());
    }

    private void reset(Predicate<TcpSender> isOver) {
        network.dropWaiting(this);
        tcp.reset();
        sessions.values().stream().filter(isOver).forEach(TcpSender::reset);
        long nowNanos = network.loop().nowNanos();
        sessions.values()
                .removeIf(session -> session.isClear() && session.last().atNanos <= nowNanos);
        dials.forEach(TcpSender::reset);
    }

    /** The actors to which what is sent vanishes. */
    List<akka.actor.typed.ActorRef<?>> forgottenSessions() {
        List<akka.actor.typed.ActorRef<?>> forgotten = new ArrayList<>();
        sessions.forEach((receiver, session) -> {
            if (session.isForgotten()) {
                forgotten.add(Adapter.toTyped(receiver));
            }
        });
        return forgotten;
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

    /** So many segments of a message travel twice; the receiver drops the copies. */
    void copied(Packet packet, int segments) {
        packet.copiedBytes =
                (int) ((long) packet.bytes() * segments / TcpSender.segments(packet.bytes()));
        network.counters().duplicated(segments);
        if (spec.bytesPerSecond() > 0) {
            sendingUntilNanos = Math.max(network.loop().nowNanos(), sendingUntilNanos)
                    + StrictMath.round(packet.copiedBytes * 1e9 / spec.bytesPerSecond());
        }
    }

    /** All of a message is on its way. */
    void schedule(TcpSender over, Packet packet, TcpSender.Passage passage, long arrivesAtNanos) {
        if (packet instanceof Packet.Lost reset
                && over == tcp
                && passage.inOrder()
                && (isPerSession() || reset.isOfNoProcess())) {
            travel(reset, aside(reset, arrivesAtNanos, passage.extraNanos()));
            return;
        }
        long behindNanos = last.atNanos;
        long arrival = passage.inOrder()
                ? inOrder(over, arrivesAtNanos, passage.extraNanos())
                : arrivesAtNanos;
        if ((passage.extraNanos() > 0 || !delayed.isEmpty())
                && passage.inOrder()
                && !isPerSession()) {
            forgetArrived();
            if (passage.extraNanos() > 0 || !delayed.isEmpty()) {
                delayed.add(new Delayed(packet, network.loop().nowNanos(), behindNanos, arrival));
            }
        }
        if (!lateResets.isEmpty() && !(packet instanceof Packet.Lost)) {
            overtakeResets(arrival);
        }
        travel(packet, arrival);
    }

    /**
     * When a reset arrives that is in no later connection's way: for what a rule adds, to it or to
     * the last words before it, nothing waits.
     */
    private long aside(Packet.Lost reset, long arrivesAtNanos, long extraNanos) {
        long ownNanos = arrivesAtNanos - extraNanos;
        long inLineNanos =
                tcp.last().behind(isPerSession() ? undelayed.behind(ownNanos) : ownNanos);
        long lastWordsNanos = last.behind(inLineNanos);
        long arrival =
                Math.max(inLineNanos + extraNanos, reset.isOfNoProcess() ? 0 : lastWordsNanos);
        if (arrival > inLineNanos) {
            lateResets.add(new LateReset(reset, arrival));
        }
        return arrival;
    }

    private void overtakeResets(long arrivesAtNanos) {
        while (!lateResets.isEmpty() && lateResets.peek().arrivesAtNanos() > arrivesAtNanos) {
            lateResets.poll().reset().overtake();
        }
        if (!lateResets.isEmpty()
                && lateResets.peek().arrivesAtNanos() <= network.loop().nowNanos()) {
            lateResets.clear();
        }
    }

    private void travel(Packet packet, long arrival) {
        EventLoop loop = network.loop();
        long cause = loop.causes().now();
        String verdict = packet.copiedBytes > 0 ? TraceEvent.PacketVerdict.DUPLICATED : "pass";
        trace(packet, verdict, arrival, traceWord);
        loop.at(arrival, packet);
        loop.causes().now(cause);
    }

    private void forgetArrived() {
        while (!delayed.isEmpty()
                && delayed.peek().arrivesAtNanos() <= network.loop().nowNanos()) {
            delayed.poll();
        }
    }

    /**
     * A rule that delayed it has ended. A sender does not wait for ever: its timeout has doubled to
     * about what the oldest segment has waited, and when its patience ends it connects anew. What
     * it sends then is there before what the rule has held.
     *
     * @param rules those still in force, which delay what is sent again
     */
    void sendDelayedAgain(Rules rules) {
        ToLongFunction<Packet> extraNanos =
                packet -> rules.judge(packet.view(from.name())).delayNanos();
        if (!isPerSession()) {
            tcp.delayAnew(extraNanos);
        }
        forgetArrived();
        if (delayed.isEmpty() || from.process().isEmpty()) {
            return;
        }
        long nowNanos = network.loop().nowNanos();
        long waitedNanos = Math.max(nowNanos - delayed.peek().sentAtNanos(), network.rtoMinNanos());
        long patienceNanos = network.connections().patienceNanos(from.process().get(), to);
        long againAtNanos =
                nowNanos + Math.min(waitedNanos, patienceNanos) + spec.latency().meanNanos();
        List<Delayed> all = List.copyOf(delayed);
        delayed.clear();
        long arrival = all.get(0).behindNanos();
        boolean isMoved = false;
        for (Delayed one : all) {
            long own = one.arrivesAtNanos();
            if (own > againAtNanos) {
                own = Math.min(own, againAtNanos + extraNanos.applyAsLong(one.packet()));
            }
            long behindNanos = arrival;
            arrival = Math.max(behindNanos, own);
            // Also one that keeps its instant, so that it stays behind those that are moved there.
            isMoved |= arrival < one.arrivesAtNanos();
            if (isMoved && network.loop().cancel(one.packet())) {
                travel(one.packet(), arrival);
            }
            delayed.add(new Delayed(one.packet(), one.sentAtNanos(), behindNanos, arrival));
        }
        last.atNanos = arrival;
        tcp.last().atNanos = arrival;
    }

    /**
     * The wire keeps the order of all, but what a rule delays is overtaken by other sessions. What
     * is of the whole process comes behind the last words of all, and nothing overtakes it.
     *
     * @param extraNanos how much of its time a rule has added
     */
    private long inOrder(TcpSender over, long arrivesAtNanos, long extraNanos) {
        if (over == tcp) {
            return tcp.last().behind(last.behind(arrivesAtNanos));
        }
        long arrival = Math.max(
                undelayed.behind(arrivesAtNanos - extraNanos) + extraNanos, tcp.last().atNanos);
        if (over.isOfSession()) {
            arrival = over.last().behind(arrival);
        }
        last.behind(arrival);
        return arrival;
    }

    /** A message did not get through as it was sent; TCP may send it again. */
    void lost(Packet packet, String reason) {
        trace(packet, reason, TraceEvent.PacketVerdict.NEVER, ~traceWord);
    }

    /** A rule has dropped a message, which nobody sends again. */
    void dropped(Packet packet, String reason) {
        packet.lost("by a rule");
        lost(packet, reason);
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
        delayed.clear();
        last.atNanos = 0;
        undelayed.atNanos = 0;
        tcp.last().atNanos = 0;
    }
}
