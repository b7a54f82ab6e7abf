package io.biplane.kernel.sim;

import akka.actor.EmptyLocalActorRef;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.Decisions;
import io.biplane.base.random.SimRandom;
import io.biplane.base.random.Streams;
import io.biplane.kernel.akka.InlineStages;
import io.biplane.kernel.egress.Egress;
import io.biplane.kernel.inbox.Inbox;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.network.Network;
import io.biplane.kernel.queue.SimEvent;
import io.biplane.kernel.trace.Causes;
import io.biplane.kernel.trace.ReplayDiverged;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.wire.ActorAddress;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A deterministic simulation of machines that run Akka Typed actor systems, in virtual time, on the
 * thread that calls {@link #runUntil} or {@link #step}.
 *
 * <p>Same program, same seed: same run, told by {@link #trace()}'s digest. Nothing is shared
 * between simulations; several may run in one JVM, each on a thread of its own.
 */
public final class Simulation implements AutoCloseable {
    private final long seed;
    private final long wallEpochNanos;
    private final Decisions decisions;
    private final FatalFailures fatal;
    private final boolean drawingPhases;
    private final Streams streams;
    private final Trace trace;
    private final EventLoop loop;
    private final Network network;
    private final Inbox inbox;
    private final Egress egress;
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    /** The same by the names of their actor systems. */
    private final Map<String, Host> systems = new TreeMap<>();

    private final List<Runnable> afterEvent = new ArrayList<>();
    private final List<Consumer<ControlEvent>> controlListeners = new ArrayList<>();
    private final Buggify buggify;
    private final List<BuggifyFiring> firings = new ArrayList<>();

    Simulation(SimulationBuilder builder) {
        this.seed = builder.seed();
        this.wallEpochNanos = builder.wallEpochNanos();
        this.decisions = builder.decisions();
        this.fatal = builder.fatalFailures();
        this.drawingPhases = builder.isDrawingPhases();
        this.streams = new Streams(seed, decisions);
        this.trace = new Trace(builder.isDigesting());
        SimRandom order = builder.isExploring() ? streams.stream("kernel.interleaving") : null;
        SimRandom arrivals =
                builder.isExploringArrivals() ? streams.stream("kernel.arrivals") : null;
        this.loop = new EventLoop(trace, order, arrivals, builder.stepsPerMilliMax());
        this.network =
                new Network(loop, streams, builder.codecs(), this::actor, builder.isWireChecking());
        this.inbox = new Inbox(loop);
        this.egress = new Egress(loop);
        this.buggify = new Buggify(builder.buggified(), streams::stream, this::fired);
    }

    private void fired(BuggifyPoint point) {
        if (point.isDisruptive() && loop.running() instanceof SimProcess process) {
            firings.add(new BuggifyFiring(process.taskNowNanos(), process.hostName(), point));
        }
    }

    static {
        prepare();
    }

    FatalFailures fatal() {
        return fatal;
    }

    /**
     * Makes this JVM ready for simulations. Happens by itself with the first use of this class; to
     * be called early only in a JVM that asks actors of ordinary actor systems before.
     *
     * @return whether Akka's Java {@code ask} works in simulations of this JVM
     */
    public static boolean prepare() {
        return InlineStages.areInPlace();
    }

    /** Starts describing a simulation. */
    public static SimulationBuilder builder() {
        return new SimulationBuilder();
    }

    // ------------------------------------------------------------------ machines

    /**
     * Adds a machine, switched on but running nothing.
     *
     * @param name letters, digits, hyphens and, between parts of a name, dots: {@code n1},
     *     {@code east.n1}
     */
    public Host addHost(String name, HostSpec spec) {
        String system = Host.systemName(name);
        if (systems.containsKey(system)) {
            throw new IllegalArgumentException(
                    "there is a host " + systems.get(system).name() + " already");
        }
        Host host = new Host(this, name, spec);
        hosts.put(name, host);
        systems.put(system, host);
        return host;
    }

    /** The machine of that name. */
    public Host host(String name) {
        Host host = hosts.get(name);
        if (host == null) {
            throw new IllegalArgumentException("there is no host " + name);
        }
        return host;
    }

    /** The living actor of an address. */
    private Optional<ActorRef<?>> actor(ActorAddress address) {
        return Optional.ofNullable(systems.get(address.system()))
                .flatMap(Host::system)
                .<ActorRef<?>>map(
                        system -> ActorRefResolver.get(system).resolveActorRef(address.toString()))
                .filter(found -> !(Adapter.toClassic(found) instanceof EmptyLocalActorRef));
    }

    /** All machines in the order they were added. */
    public Collection<Host> hosts() {
        return List.copyOf(hosts.values());
    }

    public Network network() {
        return network;
    }

    // ------------------------------------------------------------------ time

    /** Virtual nanoseconds since the start. */
    public long nowNanos() {
        return loop.nowNanos();
    }

    /** As {@link #nowNanos}, with the processor time that the running task has taken so far. */
    public long taskNowNanos() {
        return loop.running() instanceof SimProcess process ? process.taskNowNanos() : nowNanos();
    }

    /** The machine whose task runs; empty between tasks. */
    public String runningHost() {
        return loop.running() instanceof SimProcess process ? process.hostName() : "";
    }

    /** Tasks and events carried out so far. */
    public long eventCount() {
        return loop.stepCount();
    }

    /** Runs {@code body} at an instant, outside any host; one in the past counts as now. */
    public ControlEvent at(long atNanos, Runnable body) {
        ControlEvent event = new ControlEvent(loop, body);
        loop.at(atNanos, event);
        controlListeners.forEach(listener -> listener.accept(event));
        return event;
    }

    /** Runs {@code body} after a delay, outside any host. */
    public ControlEvent after(long delayNanos, Runnable body) {
        // What is due beyond the end of time is not due at once.
        return at(loop.nowNanos() + Math.min(delayNanos, Long.MAX_VALUE - loop.nowNanos()), body);
    }

    /** Tells {@code listener} of each event that {@link #at} or {@link #after} has just queued. */
    public void onControlEvent(Consumer<ControlEvent> listener) {
        controlListeners.add(listener);
    }

    /**
     * Runs {@code hook} after every task and event; for invariants. What it throws stops the run.
     */
    public void onAfterEvent(Runnable hook) {
        afterEvent.add(hook);
    }

    /**
     * Runs everything up to and including {@code atNanos}; then it is {@code atNanos}.
     *
     * @throws RunStopped when an invariant broke or an actor failed fatally; every later call
     *     throws the same
     * @throws ReplayDiverged when the inbox replays a session and this run is not its course; every
     *     later call throws the same
     */
    public void runUntil(long atNanos) {
        throwIfFailed();
        enter(() -> {
            inbox.callBegins();
            while (carryOut(atNanos)) {
                // All work is in the condition.
            }
            loop.idleUntil(atNanos);
        });
    }

    /** Runs for a while, see {@link #runUntil}. */
    public void runFor(long nanos) {
        runUntil(loop.nowNanos() + nanos);
    }

    /**
     * Carries out the next task or event.
     *
     * @return whether there was one
     */
    public boolean step() {
        return stepWithin(Long.MAX_VALUE);
    }

    /**
     * Carries out the next task or event if its instant is not after {@code limitNanos}; if it is,
     * time stays.
     *
     * @return whether there was one
     */
    public boolean stepWithin(long limitNanos) {
        throwIfFailed();
        boolean[] done = {false};
        inbox.callBegins();
        enter(() -> done[0] = carryOut(limitNanos));
        return done[0];
    }

    /**
     * Instant of the next thing to do, input that was drained included; {@code Long.MAX_VALUE} when
     * there is nothing.
     */
    public long nextAtNanos() {
        return inbox.isIdle() ? loop.nextAtNanos() : inbox.nextAtNanos();
    }

    /** Whether a task or event waits that is due by then; input is not counted. */
    public boolean isDueBy(long atNanos) {
        return loop.nextAtNanos() <= atNanos;
    }

    private void enter(Runnable body) {
        loop.enter(buggify.isOff() ? body : () -> buggify.within(body));
    }

    private boolean carryOut(long limitNanos) {
        boolean stepped = inbox.isIdle() ? loop.step(limitNanos) : inbox.step(limitNanos);
        if (stepped && !afterEvent.isEmpty() && loop.failure() == null) {
            runHooks();
        }
        throwIfFailed();
        return stepped;
    }

    /**
     * Holds a property between two {@code run…} calls. That is no event, and leaves the trace as it
     * is.
     *
     * @throws RunStopped with what {@code property} throws, as if an event had thrown it
     */
    public void check(Runnable property) {
        try {
            property.run();
        } catch (RuntimeException | Error thrown) {
            loop.fail(thrown);
        }
        throwIfFailed();
    }

    private void runHooks() {
        try {
            for (int i = 0; i < afterEvent.size(); i++) {
                afterEvent.get(i).run();
            }
        } catch (RuntimeException | Error thrown) {
            loop.fail(thrown);
        }
    }

    private void throwIfFailed() {
        Throwable failure = loop.failure();
        if (failure instanceof ReplayDiverged diverged) {
            throw diverged;
        }
        if (failure != null) {
            throw failure instanceof RunStopped stopped
                    ? stopped
                    : new RunStopped(
                            failure, seed, loop.nowNanos(), loop.stepCount(), loop.failureHost());
        }
    }

    /**
     * Runs {@code body} as {@code process} at this instant, with nothing else running, and surfaces
     * failures.
     */
    <T> T apart(SimProcess process, Supplier<T> body) {
        List<T> result = new ArrayList<>(1);
        enter(() -> loop.runApart(process, () -> result.add(body.get())));
        throwIfFailed();
        return result.get(0);
    }

    // ------------------------------------------------------------------ chance and record

    /** Seed of the run. */
    public long seed() {
        return seed;
    }

    /** The named stream of random numbers, such as {@code workload.kv.client-3}. */
    public SimRandom random(String stream) {
        return streams.stream(stream);
    }

    /** How many decisions were drawn so far, from all streams. */
    public long drawCount() {
        return decisions.drawCount();
    }

    /**
     * Gives the run another future: all streams draw from now on what another seed gives them. What
     * was drawn before stays, latencies of packets under way too.
     */
    public void reseed(long other) {
        streams.reseed(other);
    }

    /** The seed that draws at present: that of the last {@link #reseed}, if there was one. */
    public long drawingSeed() {
        return streams.seed();
    }

    /** Whether machines are out of step: see {@link SimulationBuilder#drawnPhases}. */
    public boolean isDrawingPhases() {
        return drawingPhases;
    }

    /** Lets the points that keep clients waiting rest, or fire again: see {@link Buggify#calm}. */
    public void calm(boolean isCalm) {
        buggify.calm(isCalm);
    }

    /** How often each active point has fired; see {@link SimulationBuilder#buggify}. */
    public Map<BuggifyPoint, Long> buggified() {
        return buggify.fired();
    }

    /** The firings of {@linkplain BuggifyPoint#isDisruptive disruptive} points so far. */
    public List<BuggifyFiring> disruptiveFirings() {
        return List.copyOf(firings);
    }

    /** Its draws, which are recorded only if it was built to record. */
    public Decisions decisions() {
        return decisions;
    }

    /** The door for input from other threads. Unpaced runs let nothing in by themselves. */
    public Inbox inbox() {
        return inbox;
    }

    /** The door for output to the world outside. */
    public Egress egress() {
        return egress;
    }

    /** The record of the run. */
    public Trace trace() {
        return trace;
    }

    /** What led to what is carried out now; for listeners of the trace. */
    public Causes causes() {
        return loop.causes();
    }

    EventLoop loop() {
        return loop;
    }

    /** What a true clock shows at virtual instant 0, in nanoseconds since 1970. */
    public long wallEpochNanos() {
        return wallEpochNanos;
    }

    /**
     * Kills all processes, so that nothing of them stays reachable, and disposes of their disks.
     * That is no event of the run: who listens to its trace hears nothing of it.
     */
    @Override
    public void close() {
        trace.removeListeners();
        decisions.removeListeners();
        for (Host host : hosts.values()) {
            host.kill();
            host.disk().dispose();
        }
    }

    /** A control event, to be cancelled if need be. */
    public static final class ControlEvent extends SimEvent {
        private final EventLoop loop;
        private final Runnable body;

        ControlEvent(EventLoop loop, Runnable body) {
            this.loop = loop;
            this.body = body;
        }

        @Override
        public void fire() {
            loop.trace().controlEvent(loop.nowNanos(), loop.stepCount());
            loop.runOutside(body);
        }

        /** Takes it back; false when it happened already. */
        public boolean cancel() {
            return loop.cancel(this);
        }
    }
}
