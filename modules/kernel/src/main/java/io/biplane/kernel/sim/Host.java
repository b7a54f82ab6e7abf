package io.biplane.kernel.sim;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

import io.biplane.kernel.akka.Booting;
import io.biplane.kernel.akka.StalledActors;
import io.biplane.kernel.cpu.Cpu;
import io.biplane.kernel.cpu.MachineClock;
import io.biplane.kernel.disk.SimDisk;
import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.fault.HostFaults;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.HostSetup;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.network.Endpoint;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A simulated machine: cores, clock, disk, a plug in the network, and at most one process at a
 * time, which is a whole actor system. Its methods are control: call them between {@code run…}
 * calls or from control events, not from actors.
 */
public final class Host {
    private final Simulation simulation;
    private final EventLoop loop;
    private final String name;
    private final HostSpec spec;
    private final Endpoint endpoint;
    private final HostFaults faults;
    private final Cpu cpu;
    private final MachineClock clock;
    private final SimDisk disk;
    private final StalledActors stalledActors;

    /** Paths that faults have stalled, and whether an actor had one when such a fault began. */
    private final Map<String, Boolean> stalled = new TreeMap<>();
    /** The process that runs; null when none does. */
    private SimProcess process;
    /** Its actor system; null when none runs. */
    private ActorSystem<?> system;

    /** Counts what {@link #generation} says. */
    private long generation;

    Host(Simulation simulation, String name, HostSpec spec) {
        this.simulation = simulation;
        this.loop = simulation.loop();
        this.name = name;
        this.spec = spec;
        this.endpoint = simulation.network().plug(name, spec.region(), spec.zone());
        this.faults = new HostFaults(loop, name);
        this.cpu = new Cpu(loop, faults, spec.cores(), spec.costs());
        this.stalledActors = new StalledActors(loop, faults);
        this.clock = new MachineClock(loop, faults, simulation.wallEpochNanos());
        this.disk = new SimDisk(
                loop,
                faults,
                simulation.random("disk." + name),
                simulation.random("disk.read." + name),
                spec.disk(),
                spec.diskBytes());
    }

    /**
     * What the actor system on a host is called: Akka's names have no dots, and it finds no actor
     * by an address with an underscore.
     */
    static String systemName(String host) {
        return host.replace('.', '-').replace('_', '-');
    }

    /**
     * The overlay with the kernel's configuration below it, and no room for more:
     * {@code withFallback} leaves it as it is. For programs that are booted often and add no
     * defaults at run time; Akka Persistence merges any other configuration with itself for each of
     * its plugins.
     */
    public static Config closedConfig(Config overlay) {
        return BootConfig.closed(overlay);
    }

    /** Boots the machine with an actor system whose guardian is what {@code program} makes. */
    public <T> ActorSystem<T> boot(Function<HostServices, Behavior<T>> program) {
        return boot(program, ConfigFactory.empty());
    }

    /**
     * Boots the machine. Returns when the actor system has started and nothing is left to do at
     * this virtual instant on this host; no virtual time passes.
     *
     * @param overlay configuration on top of the kernel's, for instance ids of persistence
     *     plug-ins; its dispatchers are simulated, whatever they say of threads
     * @throws IllegalStateException when a process runs already, or an actor calls it
     */
    public <T> ActorSystem<T> boot(Function<HostServices, Behavior<T>> program, Config overlay) {
        if (loop.running() != null) {
            IllegalStateException inside = new IllegalStateException("an actor boots host " + name
                    + "; do that in the test, or in Simulation.after");
            loop.fail(inside); // its supervisor would hide it
            throw inside;
        }
        if (process != null) {
            throw new IllegalStateException("host " + name + " runs already");
        }
        // Whoever paused a machine without a process, or an actor of it, paused nobody.
        faults.endAll(HostFault.Pause.class);
        faults.endAll(HostFault.StalledActor.class);
        Config config = BootConfig.of(overlay);
        SimProcess started = new SimProcess(simulation, this, endpoint);
        ActorSystemSetup setup = ActorSystemSetup.create(
                new HostSetup(started),
                BootstrapSetup.create(config).withClassloader(SystemClassLoader.INSTANCE));
        process = started;
        generation++;
        endpoint.power(true);
        endpoint.attach(started);
        loop.trace().fault(loop.nowNanos(), name, "host.boot", "");
        cpu.boots();
        ActorSystem<T> booted = simulation.apart(
                started,
                () -> Booting.boot(
                        started,
                        () -> ActorSystem.create(program.apply(started), systemName(name), setup)));
        cpu.booted(started);
        system = booted;
        booted.whenTerminated()
                .onComplete(
                        done -> {
                            exited(started);
                            return done;
                        },
                        booted.executionContext());
        return booted;
    }

    /** The process ended by itself: its guardian stopped, or it asked for its end. */
    void exited(SimProcess ended) {
        if (process == ended) {
            loop.trace().fault(loop.nowNanos(), name, "host.exit", "");
            stop(ended);
            simulation.network().processDied(ended);
        }
    }

    /**
     * Kills the process: its page cache stays, peers see their connections reset. No effect when
     * none runs.
     */
    public void kill() {
        if (process != null) {
            loop.trace().fault(loop.nowNanos(), name, "host.kill", "");
            generation++;
            SimProcess killed = process;
            stop(killed);
            simulation.network().processDied(killed);
        }
    }

    /** Somebody answers for a process that has ended itself, as if they had killed it. */
    public void takeOver() {
        checkIsOff();
        generation++;
    }

    /**
     * Cuts the power: what was not synced is gone, nobody is told, the machine does not answer
     * until it boots again.
     */
    public void powerOff() {
        loop.trace().fault(loop.nowNanos(), name, "host.power_off", "");
        generation++;
        endpoint.power(false);
        if (process != null) {
            SimProcess lost = process;
            stop(lost);
            simulation.network().machineDied(lost);
        }
        disk.powerLost();
    }

    /**
     * Puts an empty disk in place of the machine's.
     *
     * @throws IllegalStateException while a process runs
     */
    public void wipeDisk() {
        checkIsOff();
        loop.trace().fault(loop.nowNanos(), name, "disk.wipe", "");
        generation++;
        disk.wipe();
    }

    /**
     * Puts the disk of another machine into this one, which is known under its own name as before;
     * the other one gets an empty disk.
     *
     * @throws IllegalStateException while a process runs on either
     */
    public void takeDiskOf(Host other) {
        checkIsOff();
        other.checkIsOff();
        loop.trace().fault(loop.nowNanos(), name, "disk.move", other.name);
        disk.takeContentOf(other.disk);
    }

    private void checkIsOff() {
        if (process != null) {
            throw new IllegalStateException("a process runs on " + name);
        }
    }

    private void stop(SimProcess ended) {
        process = null;
        system = null;
        endpoint.detach();
        cpu.clear();
        ended.die();
        faults.endAll(HostFault.StalledActor.class);
    }

    /**
     * Puts a fault of the machine in force: it lasts until its handle ends it, whatever else begins
     * and ends meanwhile.
     */
    public ActiveFault begin(HostFault fault) {
        if (fault instanceof HostFault.StalledActor stall) {
            stalled.merge(stall.path(), hasActor(stall.path()), Boolean::logicalOr);
        }
        return faults.begin(fault);
    }

    /** The paths that faults have stalled so far, and whether an actor had each meanwhile. */
    public Map<String, Boolean> stalledPaths() {
        Map<String, Boolean> met = new TreeMap<>(stalled);
        met.replaceAll((path, wasThere) -> wasThere || stalledActors.hasHeld(path));
        return met;
    }

    /** The faults in force on this machine, in the order they were begun. */
    public List<ActiveFault> faults() {
        return faults.active();
    }

    /** Ends every fault in force on this machine. */
    public void heal() {
        faults.active().forEach(ActiveFault::end);
    }

    /**
     * Freezes the process as a stopped virtual machine does: no task, no timer; packets wait at its
     * door. It goes on when each pause is ended.
     */
    public ActiveFault pause() {
        return begin(new HostFault.Pause());
    }

    /** Ends every pause, as SIGCONT does. No effect when there is none. */
    public void resume() {
        faults.endAll(HostFault.Pause.class);
    }

    /**
     * Whether the running process has an actor of that path, such as {@code /user/liveness}; a
     * stalled one counts.
     */
    public boolean hasActor(String path) {
        return system != null && StalledActors.exists(system, path);
    }

    StalledActors stalledActors() {
        return stalledActors;
    }

    /** Whether a process runs here (paused or not). */
    public boolean isRunning() {
        return process != null;
    }

    /** False from a loss of power until the next boot. */
    public boolean isPowered() {
        return endpoint.isPowered();
    }

    /**
     * Grows whenever a process is started, killed or taken over here, and when the machine loses
     * its power or its disk; from 0.
     */
    public long generation() {
        return generation;
    }

    /** Unique name, also the name of the actor system. */
    public String name() {
        return name;
    }

    public Cpu cpu() {
        return cpu;
    }

    public MachineClock clock() {
        return clock;
    }

    public SimDisk disk() {
        return disk;
    }

    /** The actor system that runs here. */
    public Optional<ActorSystem<?>> system() {
        return Optional.ofNullable(system);
    }

    /** What the running process's actors see of the machine. */
    public Optional<HostServices> services() {
        return Optional.ofNullable(process);
    }
}
