package io.biplane.kernel.sim;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.Decisions;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.wire.WireCodecs;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a simulation is made with. The seed has no default: runs that cannot be repeated are no use.
 */
public final class SimulationBuilder {
    /** 2026-01-01T00:00:00Z; our choice, a round date after Akka 2.8.5's change date. */
    public static final long EPOCH_NANOS = 1_767_225_600L * 1_000_000_000L;

    private static final long STEPS_PER_MILLI_MAX = 10_000_000;

    private Optional<Long> seed = Optional.empty();
    private long wallEpochNanos = EPOCH_NANOS;
    private long stepsPerMilliMax = STEPS_PER_MILLI_MAX;
    private final EnumSet<Switch> on = EnumSet.of(Switch.DIGEST);
    private final EnumSet<BuggifyPoint> buggified = EnumSet.noneOf(BuggifyPoint.class);
    private final List<Class<? extends Exception>> fatal = new ArrayList<>();
    private Decisions decisions = Decisions.off();
    private Optional<WireCodecs> codecs = Optional.empty();

    /** What is on or off. */
    private enum Switch {
        DIGEST,
        EXPLORE_INTERLEAVINGS,
        EXPLORE_ARRIVALS,
        STOP_ON_BUGS,
        DRAWN_PHASES,
        WIRE_CHECK
    }

    SimulationBuilder() {}

    private SimulationBuilder set(Switch which, boolean isOn) {
        if (isOn) {
            on.add(which);
        } else {
            on.remove(which);
        }
        return this;
    }

    /** Sets the seed that all random streams come from. */
    public SimulationBuilder seed(long value) {
        seed = Optional.of(value);
        return this;
    }

    /**
     * Sets what machines' clocks show at virtual instant 0, nanoseconds since 1970. Default:
     * 2026-01-01.
     */
    public SimulationBuilder wallEpochNanos(long nanos) {
        wallEpochNanos = nanos;
        return this;
    }

    /** Switches the digest off (or on, the default); for benchmarks. */
    public SimulationBuilder digest(boolean isOn) {
        return set(Switch.DIGEST, isOn);
    }

    /**
     * Draws the next ready task from the stream {@code kernel.interleaving} instead of first in,
     * first out.
     */
    public SimulationBuilder exploreInterleavings(boolean isOn) {
        return set(Switch.EXPLORE_INTERLEAVINGS, isOn);
    }

    /**
     * Draws from the stream {@code kernel.arrivals} whether a timer that is due, or a packet that
     * is due within a millisecond, comes before the tasks that are ready. Off by default.
     */
    public SimulationBuilder exploreArrivals(boolean isOn) {
        return set(Switch.EXPLORE_ARRIVALS, isOn);
    }

    /**
     * Whether an actor that fails with an exception of Java's own (a null pointer, an illegal
     * state, an index out of bounds) stops the run. Off by default: supervision is the actors'
     * business. For a system whose modelled failures have types of their own, anything else is a
     * bug, which would otherwise look like a modelled crash.
     */
    public SimulationBuilder stopOnBugs(boolean isOn) {
        return set(Switch.STOP_ON_BUGS, isOn);
    }

    /**
     * Lets an actor stop the run that dies of one of these exceptions, unless a supervisor of its
     * behaviour has dealt with it. None by default.
     */
    public SimulationBuilder stopOn(List<Class<? extends Exception>> kinds) {
        fatal.addAll(kinds);
        return this;
    }

    /**
     * Whether regular timers begin at drawn instants of their period, see
     * {@link HostServices#firstRoundNanos}. Off by default: processes that start together do
     * everything in step.
     */
    public SimulationBuilder drawnPhases(boolean isOn) {
        return set(Switch.DRAWN_PHASES, isOn);
    }

    /**
     * Has messages between hosts travel as frames of these codecs: they have their true size, and a
     * message without a codec is a bug. Without codecs, anything travels, by reference and at a
     * flat size.
     */
    public SimulationBuilder codecs(WireCodecs known) {
        codecs = Optional.of(known);
        return this;
    }

    /**
     * Whether a message between hosts is written to bytes and read back, so that no two hosts share
     * an object by accident. Off by default; changes neither digest nor outcome.
     */
    public SimulationBuilder wireCheck(boolean isOn) {
        return set(Switch.WIRE_CHECK, isOn);
    }

    /**
     * Points of product code at which something legal but rare may happen, each by its own chance.
     * None by default.
     */
    public SimulationBuilder buggify(Set<BuggifyPoint> points) {
        buggified.addAll(points);
        return this;
    }

    /** Records or prescribes draws. Default: off. */
    public SimulationBuilder decisions(Decisions plan) {
        decisions = plan;
        return this;
    }

    /**
     * More steps than this within one virtual millisecond are taken for an endless loop and stop
     * the run.
     */
    public SimulationBuilder stepsPerMilliMax(long steps) {
        stepsPerMilliMax = steps;
        return this;
    }

    /** Makes it. */
    public Simulation build() {
        return new Simulation(this);
    }

    long seed() {
        return seed.orElseThrow(() -> new IllegalStateException("a simulation needs a seed"));
    }

    long wallEpochNanos() {
        return wallEpochNanos;
    }

    long stepsPerMilliMax() {
        return stepsPerMilliMax;
    }

    boolean isDigesting() {
        return on.contains(Switch.DIGEST);
    }

    boolean isExploringArrivals() {
        return on.contains(Switch.EXPLORE_ARRIVALS);
    }

    boolean isExploring() {
        return on.contains(Switch.EXPLORE_INTERLEAVINGS);
    }

    FatalFailures fatalFailures() {
        return new FatalFailures(on.contains(Switch.STOP_ON_BUGS), List.copyOf(fatal));
    }

    boolean isDrawingPhases() {
        return on.contains(Switch.DRAWN_PHASES);
    }

    Optional<WireCodecs> codecs() {
        return codecs;
    }

    boolean isWireChecking() {
        return on.contains(Switch.WIRE_CHECK);
    }

    Set<BuggifyPoint> buggified() {
        return buggified;
    }

    Decisions decisions() {
        return decisions;
    }
}
