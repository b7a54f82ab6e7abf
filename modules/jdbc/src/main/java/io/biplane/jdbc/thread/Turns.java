package io.biplane.jdbc.thread;

import io.biplane.base.random.SimRandom;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The application threads of one run. Exactly one has the turn; time passes only when all wait.
 *
 * <p>Unless stated otherwise, only the thread that has the turn may call these methods.
 */
public final class Turns {
    /**
     * How long all threads but daemons may wait without a timeout. A pool's housekeeping never
     * stops, so a deadlock does not leave the run without timers. Our choice.
     */
    private static final long STALL_NANOS = 300_000_000_000L;

    /** The runs of this JVM that have not ended. */
    private static final List<Turns> RUNNING = new CopyOnWriteArrayList<>();

    private final VirtualTime time;
    private final long limitNanos;
    private final SimRandom order;
    private final SimRandom random;
    private final AppThread test;

    /** Those that have not ended, in the order in which they were started. */
    private final List<AppThread> threads = new CopyOnWriteArrayList<>();

    private final Map<Thread, AppThread> known = new IdentityHashMap<>();
    private final Map<Object, Object> locals = new IdentityHashMap<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<Throwable> unretrieved = new CopyOnWriteArrayList<>();
    private final Libraries libraries = new Libraries();
    private final AtomicBoolean hasIntruder = new AtomicBoolean();

    private volatile AppThread holder;
    private volatile long progress;
    private volatile boolean isEnding;
    private volatile boolean isAbandoned;
    private boolean isScheduling;
    private boolean isSignalled;
    private @Nullable Priorities priorities;

    /** When a thread that is not in the background last had the turn. */
    private long foregroundNanos;

    /**
     * Makes the calling thread the test's thread, which has the first turn.
     *
     * @param streams the run's named random streams
     * @param limitNanos the virtual instant at which a test that still runs fails
     */
    public Turns(VirtualTime time, Function<String, SimRandom> streams, long limitNanos) {
        this.time = time;
        this.limitNanos = limitNanos;
        this.order = streams.apply("application.turns");
        this.random = streams.apply("application.random");
        this.foregroundNanos = time.nowNanos();
        this.test = new AppThread(this, Thread.currentThread(), null);
        this.holder = test;
        threads.add(test);
        known.put(test.thread(), test);
        AppThread.bind(test);
        Origin.track();
        RUNNING.add(this);
    }

    /** The run of the calling thread, or null if that is not an application thread. */
    public static @Nullable Turns current() {
        AppThread me = AppThread.current();
        return me == null ? null : me.turns();
    }

    /**
     * The run that a foreign thread works for: the one in which it was made, or else the only one.
     * Null if there is none or several.
     */
    public static @Nullable Turns ofForeignThread() {
        Turns maker = Origin.current().run();
        List<Turns> running = List.copyOf(RUNNING);
        if (maker != null && (running.contains(maker) || running.isEmpty())) {
            return maker;
        }
        return running.size() == 1 ? running.getFirst() : null;
    }

    public Libraries libraries() {
        return libraries;
    }

    public VirtualTime time() {
        return time;
    }

    /** Whether the test is over or has failed. Any thread may ask. */
    public boolean isEnding() {
        return isEnding;
    }

    /** The error with which the calling thread leaves a run that {@link #isEnding}. */
    public RunEnded unwind() {
        return Objects.requireNonNull(AppThread.current()).unwind();
    }

    /** The application thread that a thread is or was in this run, or null. */
    public @Nullable AppThread find(@Nullable Thread thread) {
        return known.get(thread);
    }

    /** This run's value for a key, which is compared by identity. */
    public <T> T local(Object key, Class<T> type, Supplier<T> initial) {
        return type.cast(locals.computeIfAbsent(key, any -> initial.get()));
    }

    /** Like {@link #local}, but each process of an instance has its own value. */
    public <T> T processLocal(Object key, Class<T> type, Supplier<T> initial) {
        AppProcess process = AppProcess.ofNewObjects();
        return process == null
                ? local(key, type, initial)
                : type.cast(process.locals().computeIfAbsent(key, _ -> initial.get()));
    }

    /** Orders the threads' statements by priority from now on. */
    public void use(Priorities priorities) {
        this.priorities = priorities;
    }

    /** Waits until the calling thread may send a statement. */
    public void beforeStatement() {
        if (priorities != null) {
            priorities.beforeStatement(Objects.requireNonNull(AppThread.current()));
        }
    }

    /** Reports from inside the simulation that a {@link Waits#forNetwork} may be over. */
    public void signal() {
        isSignalled = true;
    }

    /**
     * Fails the test when it ends. A foreign thread's report ends the run at its next wait, and
     * comes first, since it explains the other failures.
     */
    public void report(Throwable failure) {
        if (current() == null && hasIntruder.compareAndSet(false, true)) {
            failures.addFirst(failure);
            isEnding = true;
        } else if (!isEnding) {
            failures.add(failure);
        }
    }

    /** Keeps a task's failed assertion in {@link #unretrieved} until the result is run. */
    public Runnable keepUnretrieved(AssertionError failed) {
        if (!isEnding) {
            unretrieved.add(failed);
        }
        return () -> unretrieved.remove(failed);
    }

    /** The failed assertions in futures whose result nobody has asked for. */
    public List<Throwable> unretrieved() {
        return List.copyOf(unretrieved);
    }

    /** Starts a new thread as an application thread. The caller keeps its turn. */
    public void start(Thread thread) {
        if (known.containsKey(thread) || thread.getState() != Thread.State.NEW) {
            throw new IllegalThreadStateException();
        }
        watchUncaught(thread);
        add(
                        new AppThread(this, thread, AppProcess.ofNewObjects()),
                        new Wait("its start", () -> true, 0, Wait.Kind.UNINTERRUPTIBLE))
                .startByCarrier();
    }

    /**
     * Makes a thread that becomes an application thread when the caller starts it.
     *
     * @return null if the factory returns null or the run is ending
     */
    public @Nullable Thread newThread(ThreadFactory factory, Runnable task) {
        return newThread(factory, task, AppProcess.ofNewObjects());
    }

    /** The same for a process. One of another run, as a static pool has, counts as none. */
    public @Nullable Thread newThread(
            ThreadFactory factory, Runnable task, @Nullable AppProcess owner) {
        AtomicReference<AppThread> made = new AtomicReference<>();
        Thread thread = isEnding ? null : factory.newThread(() -> run(made, task));
        if (thread != null) {
            watchUncaught(thread);
            made.set(add(
                    new AppThread(
                            this, thread, owner != null && owner.turns() == this ? owner : null),
                    new Wait(
                            "its start",
                            () -> thread.getState() != Thread.State.NEW,
                            Waits.FOREVER,
                            Wait.Kind.UNINTERRUPTIBLE)));
        }
        return thread;
    }

    /** Runs a task on a new daemon thread of the caller's instance. */
    public void spawn(String name, Runnable task) {
        startDaemon(newThread(body -> new Thread(body, name), task));
    }

    /** The same on a thread that belongs to no instance. */
    public void spawnForTest(String name, Runnable task) {
        startDaemon(newThread(body -> new Thread(body, name), task, null));
    }

    private static void startDaemon(@Nullable Thread thread) {
        if (thread != null) {
            thread.setDaemon(true);
            thread.start();
        }
    }

    /**
     * Waits for the threads that are not daemons, as the JVM does before it exits. Those that are
     * idle inside a library or belong to an instance do not count.
     *
     * @return the stacks of those that still run after the timeout; empty if there are none
     */
    public String awaitOthers(long timeoutNanos) {
        Supplier<List<AppThread>> left = () -> threads.stream()
                .filter(one -> one != test && one.process() == null)
                .filter(one -> !one.thread().isDaemon() && !libraries.isIdle(one))
                .toList();
        Waits.uninterruptibly("other threads to end", () -> left.get().isEmpty(), timeoutNanos);
        return Stacks.of(left.get());
    }

    /**
     * Unwinds all other threads, one at a time, and releases the test's thread, which calls this.
     *
     * @return what threads have thrown or reported, and what ended the run early, in that order
     */
    public List<Throwable> end() {
        isEnding = true;
        test.block(new Wait("other threads to end", () -> true, 0, Wait.Kind.UNINTERRUPTIBLE));
        AppThread.bind(null);
        RUNNING.remove(this);
        failures.addAll(libraries.failures());
        return List.copyOf(failures);
    }

    private AppThread add(AppThread thread, Wait first) {
        thread.wait = first;
        threads.add(thread);
        known.put(thread.thread(), thread);
        return thread;
    }

    private static void run(AtomicReference<AppThread> made, Runnable task) {
        AppThread me = Objects.requireNonNull(made.get());
        AppThread.bind(me);
        me.awaitTurn();
        try {
            task.run();
        } catch (Throwable thrown) {
            me.thread().getUncaughtExceptionHandler().uncaughtException(me.thread(), thrown);
        } finally {
            me.exit();
            AppThread.bind(null);
        }
    }

    private void watchUncaught(Thread thread) {
        Thread.UncaughtExceptionHandler own = thread.getUncaughtExceptionHandler();
        thread.setUncaughtExceptionHandler((dying, thrown) -> {
            if (isEnding || own instanceof ThreadGroup) {
                uncaught(dying, thrown);
            } else {
                own.uncaughtException(dying, thrown);
            }
        });
    }

    /**
     * The agent calls this where a library only logs what a task has thrown. It counts as if it had
     * escaped on a library's thread.
     */
    public static void loggedByLibrary(Throwable thrown) {
        Turns turns = current();
        if (turns != null && !turns.isEnding) {
            turns.escaped(Thread.currentThread(), thrown, true);
        }
    }

    void uncaught(Thread thread, Throwable thrown) {
        AppThread dying = isEnding ? null : find(thread);
        escaped(thread, thrown, dying != null && libraries.haveStarted(dying));
    }

    private void escaped(Thread thread, Throwable thrown, boolean isOfLibrary) {
        AssertionError failure =
                new AssertionError("thread '" + thread.getName() + "' threw " + thrown, thrown);
        failure.setStackTrace(thrown.getStackTrace());
        if (isOfLibrary && !(thrown instanceof Error)) {
            libraries.noteEscaped(failure);
        } else {
            report(failure);
        }
    }

    void remove(AppThread thread) {
        threads.remove(thread);
        passOn();
    }

    /** Gives the turn to the next thread, which may be the caller. */
    void passOn() {
        if (isAbandoned) {
            return;
        }
        AppThread next = next();
        progress++;
        if (next != holder) {
            next.wake(() -> holder = next);
        }
    }

    private AppThread next() {
        isScheduling = true;
        try {
            while (!isEnding) {
                List<AppThread> ready = new ArrayList<>();
                for (AppThread thread : threads) {
                    if (thread.canRun()) {
                        ready.add(thread);
                    }
                }
                if (!ready.isEmpty()) {
                    AppThread next = anyOf(ready);
                    foregroundNanos = next.isBackground() ? foregroundNanos : nowNanos();
                    return next;
                }
                advance();
            }
        } catch (RuntimeException | Error thrown) {
            report(thrown);
            isEnding = true;
        } finally {
            isScheduling = false;
        }
        return threads.stream()
                .filter(one -> one != test && one.canWake())
                .filter(one -> one.thread().getState() != Thread.State.NEW || one.canRun())
                .findFirst()
                .orElse(test);
    }

    /** Lets time pass, or throws if that cannot end any wait. */
    private void advance() {
        long now = nowNanos();
        long next = Waits.FOREVER;
        boolean usesNetwork = false;
        boolean isForegroundTimed = false;
        for (AppThread thread : threads) {
            Wait wait = thread.wait;
            if (thread.isSuspended()) {
                // The simulation may resume or restart its instance.
                usesNetwork = true;
            } else if (wait != null) {
                boolean isTimed = now < wait.deadlineNanos() && wait.deadlineNanos() <= limitNanos;
                next = isTimed ? Math.min(next, wait.deadlineNanos()) : next;
                usesNetwork |= wait.kind() == Wait.Kind.NETWORK;
                isForegroundTimed |= isTimed && !thread.isBackground();
            }
        }
        boolean isIdle = next == Waits.FOREVER && !usesNetwork;
        boolean isStalled = !isForegroundTimed && now - foregroundNanos >= STALL_NANOS;
        if (now >= limitNanos || (isIdle || isStalled) && waitsPastLimit(test)) {
            throw stuck("the test does not end within " + limitNanos / 1_000_000_000L
                    + " s of virtual time. End its loops and waits, or raise the limit with"
                    + " @Scenario(set = \"horizon=2h\")");
        }
        if (isIdle) {
            throw stuck("deadlock: all threads wait for each other");
        }
        if (isStalled) {
            throw stuck("deadlock: only daemon threads have run for " + STALL_NANOS / 1_000_000_000L
                    + " s of virtual time. If a thread waits for the database, look for an open"
                    + " transaction or an unhealed fault, or set socketTimeout. If daemons do the"
                    + " work, wait for them with a timeout");
        }
        isSignalled = false;
        long stall = isForegroundTimed ? Waits.FOREVER : foregroundNanos + STALL_NANOS;
        time.advance(Math.min(Math.min(next, stall), limitNanos), () -> isSignalled);
        progress++;
    }

    private boolean waitsPastLimit(AppThread thread) {
        Wait wait = thread.wait;
        return wait != null
                && wait.deadlineNanos() > limitNanos
                && wait.deadlineNanos() != Waits.FOREVER;
    }

    private AssertionError stuck(String why) {
        AssertionError stuck = new AssertionError(why + "\n" + Stacks.of(threads));
        stuck.setStackTrace(test.thread().getStackTrace());
        return stuck;
    }

    /** Lets all threads unwind at once, because the one that has the turn is stuck. Any thread. */
    void abandon() {
        isEnding = true;
        isAbandoned = true;
        RUNNING.remove(this);
        threads.forEach(AppThread::release);
    }

    <T> T anyOf(List<T> candidates) {
        return candidates.get(candidates.size() == 1 ? 0 : order.nextInt(candidates.size()));
    }

    boolean mayRun(AppThread thread) {
        return holder == thread || isAbandoned;
    }

    boolean isTestThread(AppThread thread) {
        return thread == test;
    }

    /** Whether the thread that has the turn is choosing the next one or running the simulation. */
    public boolean isScheduling() {
        return isScheduling;
    }

    List<AppThread> threads() {
        return threads;
    }

    AppThread holder() {
        return holder;
    }

    /** Grows with each turn and each advance of time. */
    long progress() {
        return progress;
    }

    long nowNanos() {
        return time.nowNanos();
    }

    long nextRandom() {
        return random.nextLong();
    }
}
