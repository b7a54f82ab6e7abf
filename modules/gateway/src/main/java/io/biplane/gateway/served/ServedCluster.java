package io.biplane.gateway.served;

import io.biplane.base.key.Timestamp;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.secret.StandIns;
import io.biplane.gateway.socket.SocketServer;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.pace.WallClock;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.tap.Taps;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The first cluster of a scenario, served to real clients. Methods wait for its boot. */
public final class ServedCluster implements AutoCloseable {
    public static final String HOST = "127.0.0.1";

    /** One node, as in a container: faults of connections need no more. */
    private static final String DEFAULT = """
            scenario: existing tests
            clusters:
              sim:
                nodes: 1
                replication: 1
                virtual_clusters: { main: { ranges: 1 } }
            """;

    private static final String NO_PASSWORDS = "ALTER VIRTUAL CLUSTER ALL SET CLUSTER SETTING"
            + " server.host_based_authentication.configuration = 'host all all all trust'";

    /** The longest stretch that is simulated without a look at the input. */
    private static final long SLICE_NANOS = 10_000_000;

    /** The shortest sleep. Our choice: a statement takes a few of them, and not one per event. */
    private static final long NAP_NANOS = 250_000;

    /** For an administrator's statement, with its retries. */
    private static final long PATIENCE_SECONDS = 60;

    private final Scenario scenario;
    private final WallClock clock = WallClock.system();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final LoginGate logins = new LoginGate(this::submit, this::execute);
    private final SocketServer sockets = new SocketServer(logins, Optional.empty(), new StandIns());
    private final Taps taps = new Taps(() -> simulation().nowNanos() - this.zeroNanos);

    /** Completes when the simulation's thread ends, exceptionally after a failure. */
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private volatile @Nullable LiveRun run;
    private volatile boolean isClosed;
    private long zeroNanos;

    /**
     * Begins the boot, and returns.
     *
     * @param around runs the simulation on the calling thread, such as with its own logging
     */
    public ServedCluster(Scenario scenario, Executor around) {
        this.scenario = scenario;
        Thread.ofPlatform()
                .daemon()
                .name("biplane-simulation")
                .start(() -> around.execute(this::simulate));
    }

    /** Reads a scenario file or the default one, and fits its clusters for this class. */
    public static ScenarioFile load(Optional<Path> file, Overrides overrides)
            throws InvalidScenario, IOException {
        Overrides all = overrides
                .with("storage", "heap", "biplane")
                .with("clusters.*.secure", "false", "biplane");
        return file.isPresent()
                ? ScenarioFile.load(file.get(), all)
                : ScenarioFile.parseAt(Path.of("default"), "default", DEFAULT, all);
    }

    private void simulate() {
        long epochNanos = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        long bootNanos = clock.nanoTime();
        try (sockets;
                LiveRun live = new LiveRun(scenario, new RunObserver() {}, epochNanos)) {
            run = live;
            Simulation simulation = live.simulation();
            new Border(
                            live.clusters(),
                            LinkSpec.of(scenario.environment().network().clients()),
                            any -> any == cluster() ? home() : "system",
                            Optional.of(taps))
                    .onOutput(sockets::take);
            simulation.inbox().recordTo(_ -> {});
            simulation.inbox().onSubmit(clock::wake);
            live.setUp();
            new Statements(cluster()).must("system", NO_PASSWORDS);
            live.start();
            // Time that the simulation loses is made up, so that now() stays the machine's time.
            long originNanos = Math.min(bootNanos, clock.nanoTime() - simulation.nowNanos());
            while (!isClosed) {
                advance(simulation, originNanos);
            }
        } catch (RuntimeException | Error failure) {
            ended.completeExceptionally(failure);
        }
        ended.complete(null);
    }

    private void advance(Simulation simulation, long originNanos) {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        simulation.inbox().drain();
        long due = clock.nanoTime() - originNanos;
        simulation.runUntil(
                Math.clamp(due, simulation.nowNanos(), simulation.nowNanos() + SLICE_NANOS));
        if (simulation.nowNanos() >= due) {
            clock.await(Math.clamp(simulation.nextAtNanos() - due, NAP_NANOS, SLICE_NANOS));
        }
    }

    private void submit(BorderInput input) {
        simulation()
                .inbox()
                .submit(
                        Border.CHANNEL,
                        input
                                        instanceof
                                        BorderInput.Connected(
                                                long number,
                                                var _,
                                                var _,
                                                var secrets)
                                ? new BorderInput.Connected(
                                        number, Border.balancerOf(cluster()), false, secrets)
                                : input);
    }

    /**
     * Runs an action on the simulation's thread, between two events, and waits for it.
     *
     * @throws IllegalStateException if the cluster has failed or was closed
     */
    public <T> T call(Supplier<T> action) {
        return await(CompletableFuture.supplyAsync(action, task -> {
            tasks.add(task);
            clock.wake();
        }));
    }

    /** The same without a result. */
    public void run(Runnable action) {
        call(() -> {
            action.run();
            return true;
        });
    }

    /** Waits for what the simulation completes. */
    public <T> T await(CompletableFuture<T> result) {
        try {
            // Not anyOf, which would leave a dependent on the long-lived future with each call.
            while (!result.isDone() && !ended.isDone()) {
                result.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
            }
        } catch (CompletionException failure) {
            throw new IllegalStateException(failure.getCause());
        }
        if (!result.isDone()) {
            Throwable cause = failure().orElse(null);
            throw new IllegalStateException(
                    "the simulated cluster has "
                            + (cause == null ? "ended" : "failed: " + cause.getMessage()),
                    cause);
        }
        return result.join();
    }

    /** Why the boot has failed or the simulation has stopped. */
    public Optional<Throwable> failure() {
        return ended.isCompletedExceptionally()
                ? Optional.of(ended.exceptionNow())
                : Optional.empty();
    }

    /** The virtual cluster of clients that have none of their own. */
    public String home() {
        return SessionPlan.homeOf(scenario.clusters().getFirst());
    }

    /** Opens a free port whose clients get to a virtual cluster. */
    public int listen(String virtualCluster) {
        run(() -> {});
        return ((InetSocketAddress)
                        await(sockets.listen(new InetSocketAddress(HOST, 0), virtualCluster)))
                .getPort();
    }

    /** Creates an empty virtual cluster, and returns its port. */
    public int create(String virtualCluster) {
        require(
                "CREATE VIRTUAL CLUSTER " + virtualCluster,
                "ALTER VIRTUAL CLUSTER " + virtualCluster + " START SERVICE SHARED");
        awaitState(() -> cluster().nodes().stream()
                .allMatch(node -> !node.isReady() || node.served().contains(virtualCluster)));
        return listen(virtualCluster);
    }

    /** Undoes {@link #create}. */
    public void drop(String virtualCluster, int port) {
        sockets.refuse(new InetSocketAddress(HOST, port));
        require("ALTER VIRTUAL CLUSTER " + virtualCluster + " STOP SERVICE");
        awaitState(() ->
                cluster().nodes().stream().noneMatch(node -> node.hasSqlServer(virtualCluster)));
        require("DROP VIRTUAL CLUSTER " + virtualCluster + " IMMEDIATE");
        logins.forget(virtualCluster);
    }

    private void require(String... statements) {
        execute("system", List.of(statements)).ifPresent(error -> {
            throw new IllegalStateException(
                    statements[0] + " failed: " + error.message()
                            + ". Each container needs a virtual cluster, so the scenario must allow several");
        });
    }

    /** Runs statements as root until one fails, and returns its error. */
    public Optional<SqlError> execute(String virtualCluster, List<String> statements) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        for (String sql : statements) {
            Optional<SqlError> error;
            do {
                CompletableFuture<StatementResult> result = new CompletableFuture<>();
                awaitState(() ->
                        cluster().runSql(virtualCluster, sql, result::complete).isPresent());
                error = await(result).error();
            } while (error.filter(Statements::isTransient).isPresent()
                    && System.nanoTime() < deadline);
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    private void awaitState(BooleanSupplier isReached) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!call(isReached::getAsBoolean)) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException(
                        "the simulated cluster has not answered for " + PATIENCE_SECONDS + " s");
            }
            pause();
        }
    }

    /** Lets a moment pass, between two looks at the cluster. An interrupt stays set. */
    public void pause() {
        new CompletableFuture<Boolean>()
                .completeOnTimeout(true, 2 * SLICE_NANOS, TimeUnit.NANOSECONDS)
                .join();
    }

    /** Whether a client has tried to log in. */
    public boolean wasReached() {
        return logins.hasSeenAny();
    }

    /** Breaks a connection at both ends. */
    public void reset(long connection) {
        sockets.take(new BorderOutput.Closed(connection, true));
        submit(new BorderInput.HungUp(connection));
    }

    // The next methods are for the actions of call and run.

    public SimClusters clusters() {
        return Objects.requireNonNull(run).clusters();
    }

    public SimCluster cluster() {
        return clusters().all().getFirst();
    }

    public Taps taps() {
        return taps;
    }

    /** Lets the times of the {@link #taps} count from now. */
    public void setZero() {
        zeroNanos = simulation().nowNanos();
    }

    /** What the nodes' clocks show. */
    public Timestamp now() {
        return Timestamp.of(simulation().wallEpochNanos() + simulation().nowNanos());
    }

    private Simulation simulation() {
        return Objects.requireNonNull(run).simulation();
    }

    @Override
    public void close() {
        isClosed = true;
        clock.wake();
        ended.exceptionally(_ -> null).join();
    }
}
