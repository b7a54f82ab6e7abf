package io.biplane.testbed.observe;

import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kernel.trace.TraceListener;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Message;
import io.biplane.testbed.detail.MessageLog;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps every message between machines for one stretch of a run: from shortly before a step of the
 * timeline, the first unless another is wanted, or from the run's zero when there is none. Outside
 * that stretch it listens to nothing, so it costs nothing there.
 */
public final class MessageRecorder implements TraceListener {
    /** As many as Maelstrom draws. Source: its documentation of {@code messages.svg}. */
    public static final int MESSAGES_MAX = 10_000;
    /**
     * Quiet time before the first step, to show what is ordinary. Our choice: several round trips.
     */
    private static final long LEAD_NANOS = 20_000_000L;
    /** Longest stretch. Our choice: longer than a lease takes to move away from a dead node. */
    private static final long LENGTH_NANOS_MAX = 8_000_000_000L;

    private static final int MARKS_MAX = 1_000;
    /**
     * How messages and changes of state name a range. It begins with letters, not with a boundary,
     * so that the search can skip.
     */
    private static final Pattern RANGE = Pattern.compile("range=(?<=\\brange=)(r[0-9]+)\\b");

    private final Trace trace;
    private final List<String> hosts;
    private final OptionalLong opensAtNanos;
    /** Ids of the steps of which one opens the stretch. */
    private final List<String> wanted;

    private final String reasonWhenFired;
    private final List<Message> messages = new ArrayList<>();
    private final List<MessageLog.Mark> marks = new ArrayList<>();
    private String reason = "";
    private long zeroNanos;
    private long fromNanos;
    private long untilNanos;
    private State state = State.WAITING;

    /** Before, in and after the stretch. */
    private enum State {
        WAITING,
        OPEN,
        CLOSED
    }

    /**
     * The step whose surroundings are wanted.
     *
     * @param ids of the steps it may be; the first that fires is it
     * @param atNanos when the first of them will fire, since the run's zero; empty when nobody
     *     knows beforehand
     * @param name for the reader
     */
    public record Around(List<String> ids, OptionalLong atNanos, String name) {
        public Around {
            ids = List.copyOf(ids);
        }
    }

    /**
     * A recorder for one run.
     *
     * @param hosts machines, in the order they will be drawn
     * @param around the step that is wanted; empty: from the run's zero on, as there is no step
     */
    public MessageRecorder(Trace trace, List<String> hosts, Optional<Around> around) {
        this.trace = trace;
        this.hosts = List.copyOf(hosts);
        this.wanted = around.map(Around::ids).orElse(List.of());
        OptionalLong stepAt = around.map(Around::atNanos).orElse(OptionalLong.of(0));
        this.opensAtNanos = stepAt.isEmpty()
                ? stepAt
                : OptionalLong.of(Math.max(0, stepAt.getAsLong() - LEAD_NANOS));
        this.reason = around.map(step -> "from 20 ms before " + step.name())
                .orElse("from the first operation on, as the timeline has no step");
        this.reasonWhenFired =
                around.map(step -> "from when " + step.name() + " fired").orElse("");
    }

    private MessageRecorder(Trace trace) {
        this.trace = trace;
        this.hosts = List.of();
        this.wanted = List.of();
        this.reasonWhenFired = "";
        this.opensAtNanos = OptionalLong.empty();
        this.state = State.CLOSED;
    }

    /** A recorder that keeps nothing. */
    public static MessageRecorder idle(Trace trace) {
        return new MessageRecorder(trace);
    }

    /** Says when the run's zero is, in simulation time. */
    public void startAt(long simulationNanos) {
        zeroNanos = simulationNanos;
    }

    /**
     * The next instant, since zero, at which {@link #reached} has to be called, if it is in the
     * given span.
     */
    public long nextStop(long afterNanos, long untilLatestNanos) {
        long next = untilLatestNanos;
        if (state == State.WAITING && opensAtNanos.isPresent()) {
            next = Math.max(afterNanos, opensAtNanos.getAsLong());
        } else if (state == State.OPEN) {
            next = fromNanos + LENGTH_NANOS_MAX;
        }
        return next > afterNanos && next < untilLatestNanos ? next : untilLatestNanos;
    }

    /** The run has come to an instant, since zero. */
    public void reached(long atNanos) {
        if (state == State.WAITING
                && opensAtNanos.isPresent()
                && atNanos >= opensAtNanos.getAsLong()) {
            open(atNanos);
        } else if (state == State.OPEN && atNanos >= fromNanos + LENGTH_NANOS_MAX) {
            close(atNanos);
        }
    }

    /** A step of the timeline fired. */
    public void stepFired(FaultWindow step) {
        if (state == State.WAITING && wanted.contains(step.step())) {
            reason = reasonWhenFired;
            open(step.fromNanos());
        }
    }

    private void open(long atNanos) {
        state = State.OPEN;
        fromNanos = atNanos;
        trace.onEvent(this);
    }

    private void close(long atNanos) {
        state = State.CLOSED;
        untilNanos = atNanos;
        trace.removeListener(this);
    }

    @Override
    public void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.PacketVerdict packet) {
            onPacket(packet);
        } else if (event instanceof TraceEvent.StateChanged changed) {
            mark(changed, changed.change().kind(), text(changed.change()));
        } else if (event instanceof TraceEvent.Fault fault) {
            mark(fault, "fault." + fault.kind(), fault.detail());
        }
    }

    private void onPacket(TraceEvent.PacketVerdict packet) {
        messages.add(new Message(
                packet.atNanos() - zeroNanos,
                packet.arrives() ? packet.arrivesAtNanos() - zeroNanos : Message.NEVER,
                packet.host(),
                packet.to(),
                MessageText.layer(packet.message()),
                MessageText.kind(packet.message()),
                MessageText.of(packet.message()),
                packet.verdict()));
        if (messages.size() == MESSAGES_MAX) {
            close(packet.atNanos() - zeroNanos);
        }
    }

    private void mark(TraceEvent event, String kind, String text) {
        if (marks.size() < MARKS_MAX) {
            marks.add(new MessageLog.Mark(event.atNanos() - zeroNanos, event.host(), kind, text));
        }
    }

    /** A change's fields on one line. */
    static String text(StateChange change) {
        StringBuilder text = new StringBuilder();
        for (StateChange.Field field : change.fields()) {
            text.append(text.length() == 0 ? "" : " ");
            text.append(field.name()).append('=').append(field.value());
        }
        return text.toString();
    }

    /**
     * What was kept; call once, when the run has come to its end: what fires later is in no
     * picture.
     *
     * @param rangeNames what people call a range, by its id
     */
    public MessageLog log(UnaryOperator<String> rangeNames, long endNanos) {
        if (state == State.OPEN) {
            close(Math.min(endNanos, fromNanos + LENGTH_NANOS_MAX));
        }
        if (state == State.WAITING) {
            state = State.CLOSED;
            return MessageLog.NONE;
        }
        Map<String, String> names = new TreeMap<>();
        BinaryOperator<String> named = (host, text) -> text.contains("range=r")
                ? RANGE.matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement("range="
                                + names.computeIfAbsent(
                                        SimClusters.beside(host, found.group(1)), rangeNames)))
                : text;
        return new MessageLog(
                reason,
                hosts,
                fromNanos,
                untilNanos,
                messages.size() == MESSAGES_MAX,
                messages.stream()
                        .map(message ->
                                message.withText(named.apply(message.from(), message.text())))
                        .toList(),
                marks.stream()
                        .map(mark -> new MessageLog.Mark(
                                mark.atNanos(),
                                mark.host(),
                                mark.kind(),
                                named.apply(mark.host(), mark.text())))
                        .toList());
    }
}
