package io.biplane.jdbc.thread;

import io.biplane.kernel.sim.Host;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/**
 * One process of an application's instance, from its machine's boot to its death. Its threads get
 * turns only while the machine runs it. Those of a dead process stand still until the run ends, so
 * that none of their code runs, not even a {@code finally} block.
 */
public final class AppProcess {
    private final Turns turns;
    private final String instance;
    private final Host host;
    private final long generation;
    private final Map<Object, Object> locals = new IdentityHashMap<>();
    private final Set<Thread> shutdownHooks = new HashSet<>();
    private String death = "";

    /** The process that has just been booted on a machine. */
    public AppProcess(Turns turns, String instance, Host host) {
        this.turns = turns;
        this.instance = instance;
        this.host = host;
        this.generation = host.generation();
    }

    /** That of the calling thread, or null if the thread belongs to no instance. */
    public static @Nullable AppProcess current() {
        AppThread me = AppThread.current();
        return me == null ? null : me.process();
    }

    /**
     * The process that owns a thread or pool which the caller creates. What a class initializer
     * creates is shared by all instances, and so belongs to none.
     */
    public static @Nullable AppProcess ofNewObjects() {
        AppThread me = AppThread.current();
        return me == null || me.isInitializingClass() ? null : me.process();
    }

    /**
     * Whether a thread of the caller's run belongs to a dead process. Such a thread must not keep
     * its place among the waiters for an object that instances share.
     */
    public static boolean isDead(Thread thread) {
        return Turns.current() instanceof Turns turns
                && turns.find(thread) instanceof AppThread other
                && other.isDead();
    }

    public String instance() {
        return instance;
    }

    public Host host() {
        return host;
    }

    /** Those that it has registered. They never run. */
    public Set<Thread> shutdownHooks() {
        return shutdownHooks;
    }

    public boolean isAlive() {
        return host.generation() == generation;
    }

    /** Whether it is alive and not paused. */
    public boolean isRunning() {
        return isAlive() && !host.cpu().isPaused();
    }

    /** @param how such as {@code was killed at 3.000s} */
    public void noteDeath(String how) {
        if (death.isEmpty()) {
            death = how;
        }
    }

    /**
     * Runs a task on a new thread of this process. It inherits nothing from the caller, which at a
     * restart is whichever thread runs the simulation.
     */
    public void spawn(String name, Runnable task) {
        Thread thread = turns.newThread(
                body -> new Thread(null, body, name, 0, false),
                () -> {
                    Origin.track();
                    task.run();
                },
                this);
        if (thread != null) {
            thread.setContextClassLoader(
                    turns.threads().getFirst().thread().getContextClassLoader());
            thread.setDaemon(false);
            thread.start();
        }
    }

    Turns turns() {
        return turns;
    }

    Map<Object, Object> locals() {
        return locals;
    }

    /** {@code instance 'a', which was killed at 3.000s}. */
    @Override
    public String toString() {
        String state = isAlive() ? "is paused" : death;
        return "instance '" + instance + "'" + (isRunning() ? "" : ", which " + state);
    }
}
