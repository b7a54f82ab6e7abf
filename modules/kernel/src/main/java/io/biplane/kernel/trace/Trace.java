package io.biplane.kernel.trace;

import io.biplane.base.invariant.Invariant;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * The record of a run: a running 64-bit digest over every delivery, timer, verdict, fault, state
 * change, control event, input from outside and output to it, and the listeners that want to see
 * them as data.
 *
 * <p>The digest is the run's identity: same build, program and seed give the same digest in every
 * JVM. Content of messages counts only where a message implements {@link TraceContent}. Objects for
 * listeners are made only while there are listeners.
 */
public final class Trace {
    /** Tells a control event from anything else at the same place. */
    private static final long CONTROL_WORD = Hashes.text("control");

    /** Tells output from input on a channel of the same name. */
    private static final long OUTPUT_WORD = Hashes.text("output");

    private final boolean digesting;
    private final NameHashes names = new NameHashes();
    /** Replaced as a whole, so that a listener may be taken off while it is told something. */
    private TraceListener[] listeners = {};

    private final List<TraceListener> changeListeners = new ArrayList<>();
    private final List<TraceListener> deliveryListeners = new ArrayList<>();
    private final List<Measurement.Listener> meters = new ArrayList<>();
    private final List<Measurement.Listener> rareMeters = new ArrayList<>();
    /**
     * Classes of messages that the delivery listeners want; few, so they are searched one by one.
     */
    private Class<?>[] watchedClasses = {};
    // Hot-path state: one word each, written at every delivery.
    private long digest;
    private long deliveryCount;
    /** Follows single requests; null while nobody does, which is asked at every request. */
    private RequestTracer tracer;
    /** Null while there is none. */
    private StageListener stageListener;

    /** A trace that digests, or one that only informs listeners. */
    public Trace(boolean digesting) {
        this.digesting = digesting;
    }

    /** The digest so far; 0 when digesting is off. */
    public long digest() {
        return digest;
    }

    /** Messages taken out of mailboxes so far. */
    public long deliveryCount() {
        return deliveryCount;
    }

    /**
     * Adds a listener of everything. Costs an object an event; for changes only use
     * {@link #onStateChange}.
     */
    public void onEvent(TraceListener listener) {
        TraceListener[] more = Arrays.copyOf(listeners, listeners.length + 1);
        more[listeners.length] = listener;
        listeners = more;
    }

    /**
     * Takes a listener of everything off; nothing happens when it is none. What it cost is saved
     * from the next event on.
     */
    public void removeListener(TraceListener listener) {
        listeners = Arrays.stream(listeners)
                .filter(other -> other != listener)
                .toArray(TraceListener[]::new);
    }

    /** Takes all listeners of everything off: the run is over. */
    public void removeListeners() {
        listeners = new TraceListener[0];
    }

    /**
     * Adds a listener of deliveries of messages of exactly these classes. Costs next to nothing at
     * all others.
     */
    public void onDelivery(List<Class<?>> messageClasses, TraceListener listener) {
        LinkedHashSet<Class<?>> all = new LinkedHashSet<>(Arrays.asList(watchedClasses));
        all.addAll(messageClasses);
        watchedClasses = all.toArray(new Class<?>[0]);
        Class<?>[] wanted = messageClasses.toArray(new Class<?>[0]);
        deliveryListeners.add(event -> {
            TraceEvent.Delivery delivery = (TraceEvent.Delivery) event;
            if (isAmong(delivery.message().getClass(), wanted)) {
                listener.onEvent(event);
            }
        });
    }

    /**
     * Adds a listener that is told {@link TraceEvent.StateChanged} and {@link TraceEvent.Fault}
     * only.
     */
    public void onStateChange(TraceListener listener) {
        changeListeners.add(listener);
    }

    /** Has processes tell what they count from now on; that costs nothing before. */
    public void onMeasurement(Measurement.Listener listener) {
        meters.add(listener);
    }

    /** Adds a listener to what processes tell whether or not somebody {@link #isMeasuring}. */
    public void onRareMeasurement(Measurement.Listener listener) {
        rareMeters.add(listener);
    }

    /** Whether somebody wants measurements. */
    public boolean isMeasuring() {
        return !meters.isEmpty();
    }

    /** A process has counted something; no part of the digest. */
    public void measured(String host, Measurement measurement) {
        for (int i = 0; i < meters.size(); i++) {
            meters.get(i).onMeasurement(host, measurement);
        }
        for (int i = 0; i < rareMeters.size(); i++) {
            rareMeters.get(i).onMeasurement(host, measurement);
        }
    }

    /** Has single requests followed from now on; they cost nothing before. */
    public void follow(RequestTracer follower) {
        tracer = follower;
    }

    /** Sets the one listener of stages, which is called whether or not requests are followed. */
    public void onStage(StageListener listener) {
        stageListener = listener;
    }

    /** A request has reached a stage. */
    public void reached(long nowNanos, String host, Stage stage, Object request, Object about) {
        if (stageListener != null) {
            stageListener.reached(nowNanos, host, stage, request, about);
        }
    }

    /** Whether single requests are followed. */
    public boolean isTracing() {
        return tracer != null;
    }

    /** Who follows them; to be asked only while {@link #isTracing}. */
    public RequestTracer tracer() {
        return tracer;
    }

    /**
     * A message was taken out of a mailbox.
     *
     * @param actorHash hash of host name and actor path, computed once an actor
     */
    public void delivered(long nowNanos, long actorHash, Mailboxed actor, Object message) {
        deliveryCount++;
        if (digesting) {
            long word = Hashes.fold(actorHash, names.of(message.getClass()));
            if (message instanceof TraceContent content) {
                word = Hashes.fold(word, content.traceHash());
            }
            digest = Hashes.fold(digest + nowNanos, word);
        }
        if (isObserved() || isAmong(message.getClass(), watchedClasses)) {
            tellDelivery(new TraceEvent.Delivery(
                    nowNanos, actor.hostName(), actor.actorPath(), message));
        }
    }

    private boolean isObserved() {
        return listeners.length > 0;
    }

    private static boolean isAmong(Class<?> type, Class<?>[] classes) {
        for (Class<?> watched : classes) {
            if (watched == type) {
                return true;
            }
        }
        return false;
    }

    private void tellDelivery(TraceEvent.Delivery delivery) {
        tell(delivery);
        for (int i = 0; i < deliveryListeners.size(); i++) {
            deliveryListeners.get(i).onEvent(delivery);
        }
    }

    /** A message was put into a mailbox: an effect of what is carried out now, no event. */
    public void queued(Mailboxed actor, Object message) {
        for (TraceListener listener : listeners) {
            listener.onQueued(actor, message);
        }
    }

    /** Something that a reader of the run needs to know, and that is neither event nor digest. */
    public void aside(long nowNanos, String host, String what, Object subject) {
        for (TraceListener listener : listeners) {
            listener.onAside(nowNanos, host, what, subject);
        }
    }

    /** An actor threw: an effect of what is carried out now, no event. */
    public void actorFailed(long nowNanos, String host, String actor, Throwable cause) {
        for (TraceListener listener : listeners) {
            listener.onActorFailed(nowNanos, host, actor, cause);
        }
    }

    /** A timer fired on a host. */
    public void timerFired(long nowNanos, String host, long hostHash) {
        if (digesting) {
            digest = Hashes.fold(digest + nowNanos, hostHash);
        }
        if (isObserved()) {
            tell(new TraceEvent.TimerFired(nowNanos, host));
        }
    }

    /**
     * The network decided about a packet.
     *
     * @param arrivesAtNanos {@link TraceEvent.PacketVerdict#NEVER} when it is lost
     */
    public void packet(
            long nowNanos,
            String from,
            String to,
            Object message,
            String verdict,
            long arrivesAtNanos,
            long linkWord) {
        if (digesting) {
            long word = Hashes.fold(linkWord, names.of(message.getClass()));
            digest = Hashes.fold(digest + nowNanos, word);
        }
        if (tracer != null && arrivesAtNanos == TraceEvent.PacketVerdict.NEVER) {
            tracer.lost(nowNanos, from, to, verdict);
        }
        if (isObserved()) {
            tell(new TraceEvent.PacketVerdict(
                    nowNanos, from, to, message, verdict, arrivesAtNanos));
        }
    }

    /** Someone did something to the host; empty host name: to the network as a whole. */
    public void fault(long nowNanos, String host, String kind, String detail) {
        Invariant.check(FaultKinds.ALL.contains(kind), () -> "FaultKinds does not list " + kind);
        if (digesting) {
            long word = Hashes.text(Hashes.text(Hashes.text(host), kind), detail);
            digest = Hashes.fold(digest + nowNanos, word);
        }
        if (isObserved() || !changeListeners.isEmpty()) {
            tellChange(new TraceEvent.Fault(nowNanos, host, kind, detail));
        }
    }

    /** Modelled state changed. */
    public void stateChanged(long nowNanos, String host, StateChange change) {
        if (digesting) {
            long word = Hashes.text(Hashes.text(host), change.kind());
            for (StateChange.Field field : change.fields()) {
                word = Hashes.text(Hashes.text(word, field.name()), String.valueOf(field.value()));
            }
            digest = Hashes.fold(digest + nowNanos, word);
        }
        if (isObserved() || !changeListeners.isEmpty()) {
            tellChange(new TraceEvent.StateChanged(nowNanos, host, change));
        }
    }

    /**
     * A control event fires. What it does to the world may leave no other trace here, so its place
     * must.
     *
     * @param step its running number among tasks and events
     */
    public void controlEvent(long nowNanos, long step) {
        if (digesting) {
            digest = Hashes.fold(digest + nowNanos, Hashes.fold(CONTROL_WORD, step));
        }
        if (isObserved()) {
            tell(new TraceEvent.Controlled(nowNanos, ""));
        }
    }

    /**
     * Input was let in from outside.
     *
     * @param afterSteps tasks and events carried out before it
     * @param input counts by its text, or by its hash if it is a {@link TraceContent}
     */
    public void outsideInput(long nowNanos, long afterSteps, String channel, Object input) {
        if (digesting) {
            long word = Hashes.fold(content(Hashes.text(channel), input), afterSteps);
            digest = Hashes.fold(digest + nowNanos, word);
        }
        if (isObserved()) {
            tell(new TraceEvent.OutsideInput(nowNanos, "", channel, String.valueOf(input)));
        }
    }

    /**
     * Something left for the world outside.
     *
     * @param output counts by its text, or by its hash if it is a {@link TraceContent}
     */
    public void outsideOutput(long nowNanos, String channel, Object output) {
        if (digesting) {
            long word = content(Hashes.text(OUTPUT_WORD, channel), output);
            digest = Hashes.fold(digest + nowNanos, word);
        }
        if (isObserved()) {
            tell(new TraceEvent.OutsideOutput(nowNanos, "", channel, String.valueOf(output)));
        }
    }

    private static long content(long hash, Object payload) {
        return payload instanceof TraceContent content
                ? Hashes.fold(hash, content.traceHash())
                : Hashes.text(hash, String.valueOf(payload));
    }

    private void tell(TraceEvent event) {
        for (TraceListener listener : listeners) {
            listener.onEvent(event);
        }
    }

    private void tellChange(TraceEvent event) {
        tell(event);
        for (int i = 0; i < changeListeners.size(); i++) {
            changeListeners.get(i).onEvent(event);
        }
    }

    /** What the trace needs to know of a mailbox when someone listens. */
    public interface Mailboxed {
        /** The host the actor lives on. */
        String hostName();

        /** The actor's path without address and uid. */
        String actorPath();
    }
}
