package io.biplane.junit.sim;

import io.biplane.jdbc.socket.Login;
import io.biplane.jdbc.socket.Sockets;
import io.biplane.jdbc.substitute.SimThreadPool;
import io.biplane.jdbc.thread.Priorities;
import io.biplane.jdbc.thread.RunEnded;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.VirtualTime;
import io.biplane.jdbc.thread.Watchdog;
import io.biplane.junit.instance.AlsoFailed;
import io.biplane.junit.instance.TestMistake;
import io.biplane.junit.logs.QuietLogs;
import io.biplane.junit.threads.SeedThread;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.driven.DrivenRun;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.tap.Taps;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The threads and connections of a test that runs an application's own code. */
@NullMarked
final class Application implements VirtualTime, Sockets.Listener {
    /** The longest advance of time. The run records leases at this interval. */
    private static final long STEP_NANOS = 20_000_000L;

    /** A test may take this long even if its scenario's horizon is earlier. Our choice. */
    private static final long LIMIT_NANOS = 3_600_000_000_000L;

    /** How long threads may take to end after the test. Our choice. */
    private static final long GRACE_NANOS = 1_000_000_000L;

    /** A chain of causes may be a ring. */
    private static final int CAUSES_MAX = 100;

    private static final String BY_PRIORITY = "this seed orders threads by priority, which holds"
            + " back a thread's statements for up to 100 ms per second";

    private final RunningTest test;
    private final Simulation simulation;
    private final long zeroNanos;
    private final Runnable followLogs = QuietLogs.follower();
    private final Turns turns;
    private final Sockets sockets;
    private final ConnectionReport report;
    private final Instances instances;
    private final ApplicationFaults faults;
    private final Consumers consumers;
    private final ExecutorService threads = newExecutor();
    private final Logins logins = new Logins();
    private Runnable limitCheck = () -> {};

    private Application(RunningTest test) {
        DrivenRun run = test.run();
        this.test = test;
        this.simulation = run.clusters().all().get(0).simulation();
        this.zeroNanos = simulation.nowNanos() - run.nowNanos();
        Border border = new Border(
                run.clusters(),
                LinkSpec.of(run.scenario().environment().network().clients()),
                cluster -> home(test, cluster),
                Optional.empty());
        run.loads().addClientHost(Border.HOST);
        this.turns = new Turns(
                this, simulation::random, Math.max(LIMIT_NANOS, run.scenario().horizonNanos()));
        if (run.scenario().seed() % 2 == 0) {
            turns.use(new Priorities(
                    simulation.random("application.priorities"),
                    () -> test.trace().remark(BY_PRIORITY)));
        }
        this.sockets = Sockets.install(turns, simulation, border, this);
        run.loads().addTaps(sockets.taps());
        this.report = new ConnectionReport(test, sockets.taps());
        this.instances = new Instances(test, simulation, turns, sockets, border);
        this.faults = new ApplicationFaults(test, simulation, turns, sockets.taps(), report);
        this.consumers = new Consumers(test, simulation, turns);
    }

    /** The virtual cluster whose health a cluster's load balancer checks. */
    private static String home(RunningTest test, SimCluster cluster) {
        String main = test.mainVirtualCluster();
        return test.run().clusters().of(main) == cluster
                ? test.run().clusters().addressOf(main)
                : "system";
    }

    /** Runs a test with the calling thread as its first application thread. */
    static Optional<Throwable> run(
            RunningTest test, Class<?> type, Supplier<Optional<Throwable>> body) {
        Application application = new Application(test);
        application.turns.libraries().setTest(type);
        return SeedThread.watched(
                new Watchdog(application.turns)::check, () -> application.run(body));
    }

    /** That of the calling thread, or null if it is not an application thread. */
    static @Nullable Application current() {
        Turns turns = Turns.current();
        return turns != null && turns.time() instanceof Application application
                ? application
                : null;
    }

    /** It starts a thread for each task that finds none idle. */
    static ExecutorService newExecutor() {
        AtomicInteger count = new AtomicInteger();
        return SimThreadPool.cached(task -> {
            Thread thread = new Thread(task, "test-" + count.incrementAndGet());
            thread.setDaemon(false);
            return thread;
        });
    }

    RunningTest test() {
        return test;
    }

    ApplicationFaults faults() {
        return faults;
    }

    Consumers consumers() {
        return consumers;
    }

    Taps taps() {
        return sockets.taps();
    }

    Turns turns() {
        return turns;
    }

    /** Runs a check whenever time is to pass. What it throws ends the run. */
    void setLimit(Runnable check) {
        limitCheck = check;
    }

    void excuseRefusals() {
        sockets.taps().refusals().excuseStart();
    }

    Instances instances() {
        return instances;
    }

    ExecutorService threads() {
        return threads;
    }

    private Optional<Throwable> run(Supplier<Optional<Throwable>> body) {
        Optional<Throwable> thrown;
        List<Throwable> failures = new ArrayList<>();
        try {
            thrown = body.get().filter(one -> !isUnwinding(one));
            threads.shutdown();
            closeInstances();
            if (thrown.isEmpty() && !turns.isEnding()) {
                refuseRunningThreads();
            } else {
                SeedThread.awaitForeignThreads(turns);
            }
        } finally {
            failures.addAll(turns.end());
        }
        faults.end();
        test.trace().noteSql(report.record());
        sockets.closeAll();
        turns.libraries().escaped().forEach(this::noteUncaught);
        // A misuse or a thread's exception is often why the test itself has failed.
        thrown.ifPresentOrElse(failures::add, () -> failures.addAll(turns.unretrieved()));
        return AlsoFailed.firstOf(failures);
    }

    private void closeInstances() {
        if (instances.all().isEmpty()) {
            return;
        }
        faults.expire();
        try {
            instances.close();
        } catch (RunEnded ended) {
            // Turns.end returns the cause.
        }
    }

    private void noteUncaught(AssertionError escaped) {
        // Without the thread's name, which may have a number that differs between runs.
        String line = "uncaught on a library's thread: " + escaped.getCause()
                + Stream.of(escaped.getStackTrace())
                        .findFirst()
                        .map(frame -> " at " + frame)
                        .orElse("");
        test.trace().remark(line);
        test.claims().noteUncaught(test.run().scenario().seed(), line);
    }

    private static boolean isUnwinding(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .anyMatch(RunEnded.class::isInstance);
    }

    private void refuseRunningThreads() {
        try {
            String stacks = turns.awaitOthers(GRACE_NANOS);
            if (!stacks.isEmpty()) {
                misused("the test leaves threads running. Wait for their futures, join them or shut"
                        + " down their executor, in the test or in @AfterEach\n" + stacks);
            }
        } catch (RunEnded ended) {
            // Turns.end returns the cause.
        }
    }

    @Override
    public long nowNanos() {
        return test.nowNanos();
    }

    @Override
    public long epochNanos() {
        return simulation.wallEpochNanos() + zeroNanos;
    }

    @Override
    public void advance(long limitNanos, BooleanSupplier isDone) {
        limitCheck.run();
        followLogs.run();
        long limit = Math.min(limitNanos, (nowNanos() / STEP_NANOS + 1) * STEP_NANOS);
        long last = zeroNanos + Math.min(limit, test.trace().untilNanos());
        test.simulate(() -> {
            while (!isDone.getAsBoolean() && simulation.stepWithin(last)) {
                // All work is in the condition.
            }
        });
        test.passTime(isDone.getAsBoolean() ? simulation.nowNanos() - zeroNanos : limit);
    }

    @Override
    public void answered() {
        test.noteAnswer();
    }

    @Override
    public void prepare(Login login) throws SocketException {
        logins.prepare(login);
    }

    @Override
    public void misused(String message) {
        turns.report(new TestMistake(message));
    }
}
