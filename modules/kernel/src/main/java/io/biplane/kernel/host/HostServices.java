package io.biplane.kernel.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.Stage;
import io.biplane.kernel.trace.StateChange;

/**
 * What code on a node may ask of the machine it runs on: time, work, chance, disk, network, trace.
 *
 * <p>This is the only door between actor code and its runtime. In the simulated runtime all of it
 * is virtual; nothing that holds a {@code HostServices} may reach for a system clock, a thread, a
 * file or an entropy source of its own. Every method is called on the thread that runs the host's
 * actors and returns at once.
 */
public interface HostServices {
    /** Name of the host, unique in the simulation, such as {@code n1}. */
    String hostName();

    /**
     * Monotonic time in nanoseconds since the simulation began. Never falls, is not skewed. Like
     * the wall clock, it stands still during a task: work that is charged passes afterwards.
     */
    long monotonicNanos();

    /** What this machine's wall clock shows, in nanoseconds; subject to offset, drift and jumps. */
    long wallNanos();

    /**
     * Charges CPU work to the task that runs now: what the task sends leaves after that much
     * virtual time, and the core is busy until then.
     *
     * @param cpuNanos work in nanoseconds at the machine's nominal speed, at least 0
     */
    void charge(long cpuNanos);

    /** This machine's CPU. */
    Cores cores();

    /**
     * The CPU time in nanoseconds that so much nominal work takes at this machine's present speed.
     */
    long cpuTimeNanos(long workNanos);

    /**
     * The named random stream of this host, such as {@code raft.range-7}. The same name gives the
     * same stream.
     */
    SimRandom random(String stream);

    /**
     * When a regular timer that starts now first goes off: somewhere in its period, drawn from a
     * stream of its own, since machines are not in step; or after a whole period, in a simulation
     * without drawn phases.
     *
     * @param timer names the timer on this host
     * @return nanoseconds from now, at least 0 and at most the period
     */
    long firstRoundNanos(String timer, long periodNanos);

    /** This machine's disk. It outlives the process. */
    Disk disk();

    /** This process's hand on the network. */
    Transport transport();

    /** Records a change of modelled state (a lease, a term, a drain phase …) in the run's trace. */
    void emit(StateChange change);

    /** Whether somebody wants measurements. While nobody does, a layer need not make any. */
    boolean isMeasuring();

    /**
     * Tells what this process counts. For observers only: it costs no virtual time and is no part
     * of the digest.
     */
    void measured(Measurement measurement);

    /**
     * Whether somebody follows single requests. While nobody does, a layer reports only the stages
     * that link a client's statement to the ranges that it asks.
     */
    boolean isTracing();

    /**
     * Tells that a request is at this stage from now on. It costs no virtual time and is no part of
     * the digest.
     *
     * @param request the request's id in its layer
     * @param about what the stage is about: a range, a node, the request it belongs to
     */
    void reached(Stage stage, Object request, Object about);

    /**
     * Ends this process at once, as a fatal error does: no actor is stopped in order and nothing
     * that waits is done. Peers see their connections reset. A guardian that stops ends its process
     * too, but by way of its children, of which Akka stops many in an order that differs from run
     * to run.
     */
    void exit();

    /**
     * Whether a fault has stalled an actor of this process. Code that bypasses an actor's mailbox
     * for speed must use the mailbox meanwhile, so that the fault stops its work too.
     */
    boolean isStalled(ActorRef<?> actor);

    /** The services of the host that runs {@code system}. */
    static HostServices of(ActorSystem<?> system) {
        return of(system.settings().setup());
    }

    /** The services found in an actor system's set-up, for plugins that see no typed system. */
    static HostServices of(akka.actor.setup.ActorSystemSetup setup) {
        return setup.get(HostSetup.class)
                .orElseThrow(() -> new IllegalStateException(
                        "this actor system was not booted on a Biplane host"))
                .services();
    }
}
