package io.biplane.testbed.fault;

import io.biplane.kernel.sim.Simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A fault that was begun: since when it is in force, and the handle that ends exactly it. */
public final class Fault {
    private final Simulation simulation;
    private final String name;
    private final long sinceNanos;
    private final BiPredicate<String, String> links;
    /** What ends each rule it consists of. */
    private final List<Runnable> ends = new ArrayList<>();

    private final List<Runnable> listeners = new ArrayList<>();
    /** Rules still in force; the fault is over when none is. */
    private int left;

    private BooleanSupplier hasActed = () -> true;
    private LongSupplier copyCount = () -> 0;

    /** One of machines, and of no link. */
    Fault(Simulation simulation, String name) {
        this(simulation, name, (from, to) -> false);
    }

    /** @param links whether it is on the link from one machine to another */
    Fault(Simulation simulation, String name, BiPredicate<String, String> links) {
        this.links = links;
        this.simulation = simulation;
        this.name = name;
        this.sinceNanos = simulation.nowNanos();
    }

    /** One more rule it consists of; whoever ends that rule calls {@link #ruleEnded}. */
    void consistsOf(Runnable end) {
        ends.add(end);
        left++;
    }

    void ruleEnded() {
        left--;
        if (left == 0) {
            listeners.forEach(Runnable::run);
        }
    }

    /** What it is, for people: {@code disk_stall n1,n2}. */
    public String name() {
        return name;
    }

    /** Virtual instant it was begun. */
    public long sinceNanos() {
        return sinceNanos;
    }

    /** Whether any of it is still in force. */
    public boolean isInForce() {
        return left > 0;
    }

    /** It does nothing until something happens by chance. */
    Fault actsOnlyIf(BooleanSupplier hasHappened) {
        hasActed = hasHappened;
        return this;
    }

    /** Whether it is, or was, on the link from one machine to another. */
    public boolean isOn(String from, String to) {
        return links.test(from, to);
    }

    Fault copies(LongSupplier count) {
        copyCount = count;
        return this;
    }

    /** How many segments it has had sent twice. */
    public long copyCount() {
        return copyCount.getAsLong();
    }

    /** False while a fault that consists in what comes by chance alone has had none of it. */
    public boolean hasActed() {
        return hasActed.getAsBoolean();
    }

    /** Lets it end at a virtual instant, unless it is ended before. */
    public Fault until(long atNanos) {
        simulation.at(atNanos, this::end);
        return this;
    }

    /** Runs {@code listener} when it is over, whoever or whatever ended it. */
    public Fault onEnd(Runnable listener) {
        listeners.add(listener);
        return this;
    }

    /** Ends it, and no other. Ending twice does no harm. */
    public void end() {
        ends.forEach(Runnable::run);
    }

    @Override
    public String toString() {
        return name;
    }
}
