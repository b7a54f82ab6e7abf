package io.biplane.kernel.network;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.host.ConnectionTimeouts;
import io.biplane.kernel.queue.SimEvent;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The sending end of a connection over one directed link: keeps the messages that have not been
 * acknowledged, sends their lost segments again, and hands messages over in the order they were
 * sent, so that a lost one holds up those behind it.
 *
 * <pre>
 *   CLEAR ──a segment or an acknowledgement is lost──► GAP or SILENCE ──all acknowledged──► CLEAR
 *   GAP      later data was acknowledged: what is missing is sent again after a round trip
 *   SILENCE  nothing was: one segment is sent again after the retransmission timeout, which doubles
 *            each time; new messages wait until something is acknowledged, or the connection breaks
 * </pre>
 *
 * <p>Only links that lose packets come here; on others messages just travel. Sources: RFC 6298
 * (timeout), RFC 8985 (loss seen by later data), Linux {@code tcp_output.c}.
 */
final class TcpSender extends SimEvent {
    /** Payload of a segment: Ethernet's 1,500 bytes less IP and TCP headers with timestamps. */
    static final int SEGMENT_BYTES = 1_448;
    /** Source: Linux, {@code TCP_RTO_MIN}. */
    static final long RTO_MIN_NANOS = 200_000_000L;
    /** Source: Linux, {@code TCP_RTO_MAX}. */
    private static final long RTO_MAX_NANOS = 120_000_000_000L;
    /** Timeout of a connection's first packet. Source: Linux, {@code TCP_TIMEOUT_INIT}. */
    private static final long CONNECT_RTO_NANOS = 1_000_000_000L;

    /** Three round trips of TCP and TLS. Source: CockroachDB {@code base.DialTimeout}. */
    private static final int CONNECT_WAYS = 6;

    /** Whose connection it is. */
    enum Of {
        /** All that two processes tell each other. */
        PROCESS,
        /** One of several; what is lost or late in one holds up no other. */
        SESSION,
        /** The same while it is being made. */
        DIAL
    }

    /** What the sender knows of the segments under way. */
    private enum State {
        CLEAR,
        GAP,
        SILENCE
    }

    /** What is known of a message's first attempt before it is made. */
    enum Attempt {
        /** It fares as the link does. */
        OPEN,
        /** All of it is lost, whatever the link does. */
        LOST,
        /** It needs a connection that there is no time to make. */
        SLOW_DIAL
    }

    /** A message in segments. */
    private static final class Sent {
        private final Packet packet;
        private final Passage passage;
        private final long sinceNanos;
        /** Why it is not acknowledged at once, if it is not. */
        private final String reason;
        /** Segments that the receiver has not got. */
        private int missing;
        /** When the last of them arrives; only told when none is missing. */
        private long arrivesAtNanos;

        private boolean isHandedOver;

        Sent(Packet packet, Passage passage, long sinceNanos, String reason) {
            this.reason = reason;
            this.packet = packet;
            this.passage = passage;
            this.sinceNanos = sinceNanos;
            this.missing = segments(packet.bytes());
        }

        /** The same with no more delay than that. */
        Sent sooner(long extraNanos) {
            long lessNanos = Math.max(0, passage.extraNanos() - extraNanos);
            Passage other = new Passage(
                    passage.extraNanos() - lessNanos, passage.inOrder(), passage.reason());
            Sent sooner = new Sent(packet, other, sinceNanos, reason);
            sooner.missing = missing;
            sooner.arrivesAtNanos = arrivesAtNanos - lessNanos;
            sooner.isHandedOver = isHandedOver;
            return sooner;
        }
    }

    /**
     * What rules do to a message beside losing its packets.
     *
     * @param extraNanos delay that they add
     * @param inOrder whether it may not overtake
     * @param reason name of the rule, for the trace; {@code pass} without one
     */
    record Passage(long extraNanos, boolean inOrder, String reason) {
        /** No rule has anything to say. */
        static final Passage FREE = new Passage(0, true, "pass");
    }

    private final Network network;
    private final Link link;
    private final Of of;
    private final Endpoint from;
    private final Endpoint to;
    private final SimRandom random;
    /** In the order they were sent; empty exactly when the state is CLEAR. */
    private final ArrayDeque<Sent> unacknowledged = new ArrayDeque<>();

    private final Link.LastArrival last = new Link.LastArrival();

    private State state = State.CLEAR;
    /** Whether what is sent over this connection vanishes, until there is another one. */
    private boolean isForgotten;
    /** Timeouts since something was acknowledged; above 0 the window is shut. */
    private int timeouts;

    /** One that has lost nothing yet. */
    TcpSender(Network network, Link link, Of of, SimRandom random) {
        this.network = network;
        this.link = link;
        this.of = of;
        this.from = link.from();
        this.to = link.to();
        this.random = random;
    }

    static int segments(int bytes) {
        return Math.max(1, Math.ceilDiv(bytes, SEGMENT_BYTES));
    }

    boolean isOfSession() {
        return of == Of.SESSION;
    }

    Link.LastArrival last() {
        return last;
    }

    /** Whether everything sent so far is acknowledged, and what is sent now travels. */
    boolean isClear() {
        return state == State.CLEAR && !isForgotten;
    }

    boolean isAcknowledged() {
        return state == State.CLEAR;
    }

    /** Who passes packets on has forgotten this connection, and passes only those of another. */
    void forget() {
        isForgotten = true;
    }

    boolean isForgotten() {
        return isForgotten;
    }

    /** What was held on the way gets through now, and not when its sender would send it again. */
    void letGo() {
        if (state == State.SILENCE && !isForgotten) {
            timeouts = 0;
            sendMissing();
        }
    }

    /**
     * A rule has ended: what is not acknowledged is delayed as the others say. A delay that is
     * shorter than any timeout stays as it was.
     */
    void delayAnew(ToLongFunction<Packet> extraNanos) {
        if (unacknowledged.stream()
                .noneMatch(sent -> sent.passage.extraNanos() > network.rtoMinNanos())) {
            return;
        }
        List<Sent> all = List.copyOf(unacknowledged);
        unacknowledged.clear();
        all.forEach(sent -> unacknowledged.add(sent.sooner(extraNanos.applyAsLong(sent.packet))));
        await(state);
    }

    /** Sends a message. */
    void send(Packet packet, Passage passage, Attempt first) {
        Sent sent = new Sent(packet, passage, network.loop().nowNanos(), reason(passage, first));
        boolean waits = timeouts > 0 || !unacknowledged.isEmpty() && isConnecting(packet.from);
        unacknowledged.add(sent);
        boolean isHeard = !waits && transmit(sent, sent.missing, first);
        if (sent.missing > 0) {
            link.lost(packet, sent.reason);
        }
        handOver();
        if (isHeard) {
            acknowledged();
        } else if (state == State.CLEAR) {
            await(State.SILENCE);
        }
    }

    /** What only waits behind a lost message is late for the same reason as that. */
    private String reason(Passage passage, Attempt first) {
        if (first == Attempt.LOST) {
            return passage.reason();
        }
        if (isForgotten) {
            return Network.FORGOTTEN;
        }
        if (network.loss(from, to) < 1 && first == Attempt.SLOW_DIAL) {
            return ConnectionTimeouts.SLOW_DIAL;
        }
        if (network.loss(from, to) > 0) {
            return network.reason(from, to);
        }
        return unacknowledged.isEmpty() ? network.reason(to, from) : unacknowledged.peek().reason;
    }

    /**
     * Sends segments of a message.
     *
     * @return whether an acknowledgement comes back
     */
    private boolean transmit(Sent sent, int segments, Attempt attempt) {
        if (attempt == Attempt.SLOW_DIAL) {
            from.dialed(to, true);
        }
        if (attempt != Attempt.OPEN) {
            return false;
        }
        double loss = isForgotten ? 1 : network.loss(from, to);
        int lost = 0;
        for (int i = 0; i < segments && loss > 0; i++) {
            lost += isLost(loss) ? 1 : 0;
        }
        int arrived = segments - lost;
        double lossBack = network.loss(to, from);
        boolean isHeard = false;
        for (int i = 0; i < arrived && !isHeard; i++) {
            isHeard = !isLost(lossBack);
        }
        if (!isHeard && isConnecting(sent.packet.from)) {
            return false; // there is no connection, and so no data, before that is answered
        }
        if (sent.missing > 0 && arrived > 0) {
            sent.missing -= arrived;
            int bytes = (int) Math.min(sent.packet.bytes(), (long) segments * SEGMENT_BYTES);
            sent.arrivesAtNanos = link.arrival(bytes, sent.passage.extraNanos());
        }
        return isHeard;
    }

    private boolean isLost(double share) {
        return share >= 1 || share > 0 && random.chance(share);
    }

    /** The receiver takes messages in order: it gets those that no missing segment is ahead of. */
    private void handOver() {
        for (Sent sent : unacknowledged) {
            if (sent.missing > 0) {
                return;
            }
            if (!sent.isHandedOver) {
                sent.isHandedOver = true;
                link.schedule(this, sent.packet, sent.passage, sent.arrivesAtNanos);
            }
        }
    }

    /** An acknowledgement is on its way; it tells of all that has arrived. */
    private void acknowledged() {
        timeouts = 0;
        while (!unacknowledged.isEmpty() && unacknowledged.peek().isHandedOver) {
            unacknowledged.poll();
        }
        if (unacknowledged.isEmpty()) {
            reset();
        } else if (state != State.GAP) {
            await(State.GAP);
        }
    }

    private void await(State next) {
        network.loop().cancel(this);
        state = next;
        long nowNanos = network.loop().nowNanos();
        Sent oldest = unacknowledged.peek();
        long roundTripNanos = 2 * (delayNanos() + oldest.passage.extraNanos());
        if (next == State.GAP) {
            network.loop().at(nowNanos + roundTripNanos, this);
            return;
        }
        long firstNanos = isConnecting(oldest.packet.from)
                ? CONNECT_RTO_NANOS
                : roundTripNanos + network.rtoMinNanos();
        long waitNanos = Math.min(firstNanos << Math.min(timeouts, 20), RTO_MAX_NANOS);
        long breaksAtNanos = oldest.sinceNanos + patienceNanos(oldest);
        network.loop().at(Math.min(nowNanos + waitNanos, breaksAtNanos), this);
    }

    /** Whether nothing can follow the first packet until that is answered. */
    private boolean isConnecting(Peer sender) {
        return sender.contact(to).isEmpty();
    }

    /** Asked once for each attempt: where delays are drawn, the next answer may be another. */
    Attempt attempt(Packet packet, Passage passage) {
        return isTooSlowToConnect(packet, passage) ? Attempt.SLOW_DIAL : Attempt.OPEN;
    }

    /**
     * Whether a message needs a connection between two processes that the delays of rules leave no
     * time to make. Each way is drawn for itself; those back are taken to be like those there.
     */
    private boolean isTooSlowToConnect(Packet packet, Passage passage) {
        if (passage.extraNanos() == 0 || of != Of.PROCESS || !isConnecting(packet.from)) {
            return false;
        }
        long patienceNanos = network.connections().patienceNanos(packet.from, to);
        // Nothing more is drawn for the delays that most runs have.
        if (CONNECT_WAYS * passage.extraNanos() <= patienceNanos) {
            return false;
        }
        long nanos = passage.extraNanos();
        for (int way = 1; way < CONNECT_WAYS; way++) {
            nanos += network.judge(packet).delayNanos();
        }
        return nanos > patienceNanos;
    }

    /** Tells the sender. One of several connections takes no other with it. */
    private void giveUp(Packet oldest) {
        if (of == Of.SESSION) {
            network.connections().sessionLost(oldest.from, to, oldest.receiver().orElseThrow());
        } else if (of == Of.PROCESS || isConnecting(oldest.from)) {
            network.connections().timedOut(oldest.from, to);
        }
        reset();
        isForgotten = of == Of.SESSION; // there is no other for the same two actors
    }

    private long patienceNanos(Sent oldest) {
        return switch (of) {
            case PROCESS -> network.connections().patienceNanos(oldest.packet.from, to);
            case SESSION -> ConnectionTimeouts.LINUX.unacknowledgedNanos();
            case DIAL -> ConnectionTimeouts.LINUX.connectNanos();
        };
    }

    private long delayNanos() {
        return link.spec().latency().meanNanos();
    }

    @Override
    public void fire() {
        Sent oldest = unacknowledged.peek();
        if (state == State.GAP) {
            sendMissing();
        } else if (network.loop().nowNanos() - oldest.sinceNanos >= patienceNanos(oldest)) {
            giveUp(oldest.packet);
        } else {
            timeouts++;
            boolean isHeard = transmit(oldest, 1, attempt(oldest.packet, oldest.passage));
            handOver();
            if (isHeard) {
                acknowledged();
            } else {
                await(State.SILENCE);
            }
        }
    }

    private void sendMissing() {
        boolean isHeard = false;
        for (Sent sent : unacknowledged) {
            if (sent.missing > 0) {
                isHeard |= transmit(sent, sent.missing, attempt(sent.packet, sent.passage));
            }
        }
        handOver();
        state = State.SILENCE;
        if (isHeard) {
            acknowledged();
        } else {
            await(State.SILENCE);
        }
    }

    /** Forgets what was not acknowledged: the connection is over. */
    void reset() {
        network.loop().cancel(this);
        for (Sent sent : unacknowledged) {
            if (!sent.isHandedOver) {
                sent.packet.lost(Packet.CONNECTION_OVER);
            }
        }
        unacknowledged.clear();
        state = State.CLEAR;
        timeouts = 0;
        isForgotten = false;
    }
}
