package io.biplane.gateway.live;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.folder.RealFolder;
import io.biplane.gateway.http.WebConsole;
import io.biplane.gateway.recording.Mark;
import io.biplane.gateway.recording.PasswordMatch;
import io.biplane.gateway.recording.Recorder;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.secret.Passwords;
import io.biplane.gateway.secret.StandIns;
import io.biplane.gateway.socket.SocketServer;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.kernel.pace.WallClock;
import io.biplane.kernel.sim.Simulation;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Simulated clusters that real clients talk to: virtual time on a thread of its own, in step with
 * the clock, and sockets on another. Its methods may be called on any thread.
 */
public final class LiveSession implements AutoCloseable {
    private static final long MARK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Between two looks at the cluster for pages. Our choice: what an eye takes for at once. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Of each cluster, in the scenario's order. */
    private final List<Endpoints> endpoints;

    private final Listener listener;
    private final WallClock clock = WallClock.system();
    private final Exchanges exchanges = new Exchanges();
    private final StandIns standIns = new StandIns();
    private final SessionWorld world;
    private final PacerTempo tempo;
    private final SocketServer sockets;
    private final Recorder recorder;
    private final Optional<SessionLogs> logs;
    private final Thread thread;

    /** Carries out the pending requests for the real external I/O folder. */
    private final Optional<Runnable> serveFiles;

    private final Optional<WebConsole> web;

    /** When what is due next. */
    private final Due due = new Due();

    /** Instants of the clock, on the simulation's thread. */
    private static final class Due {
        private long markAtNanos;
        private long lookAtNanos;
    }

    /** Lines typed; guarded by itself. */
    private final AtomicLong typed = new AtomicLong();

    /** Told of what happens to a session, on threads of its own; must return at once. */
    public interface Listener {
        /** The console says something. */
        void console(ConsoleOutput output);

        /** Something does not work as it should, and the session goes on. */
        void trouble(String text);

        /** The simulation has stopped over a bug of its own; the session is over. */
        void failed(Throwable failure);
    }

    /** A session with one cluster. */
    public LiveSession(SessionPlan plan, Endpoints endpoints, Path recording, Listener listener) {
        this(plan, List.of(endpoints), recording, Optional.empty(), listener);
    }

    /**
     * Boots the clusters, opens their ports and lets time run.
     *
     * @param endpoints of each cluster; all have the same encryption, and all or none have HTTP
     * @param recording where the session is kept
     * @param logFolder takes a log of each node
     */
    public LiveSession(
            SessionPlan plan,
            List<Endpoints> endpoints,
            Path recording,
            Optional<Path> logFolder,
            Listener listener) {
        this.endpoints = List.copyOf(endpoints);
        this.listener = listener;
        this.logs = logFolder.map(folder -> new SessionLogs(folder, listener::trouble));
        List<WebConsole.Address> addresses = endpoints.stream()
                .flatMap(cluster -> cluster
                        .web()
                        .map(own -> new WebConsole.Address(
                                cluster.ports().host(),
                                own.firstPort(),
                                cluster.ports()::of,
                                own.isSecure()))
                        .stream())
                .toList();
        this.web = addresses.isEmpty()
                ? Optional.empty()
                : Optional.of(new WebConsole(addresses, this::type, listener::trouble));
        PacerTempo[] made = new PacerTempo[1];
        List<Integer> firstPorts =
                endpoints.stream().map(cluster -> cluster.ports().first()).toList();
        this.world = new SessionWorld(
                plan,
                new SourceUris(firstPorts, this::isPassword),
                (watch, homes) -> made[0] = tempo(watch, homes));
        this.tempo = made[0];
        this.serveFiles = world.folder()
                .map(boundary -> boundary.serveFrom(
                        new RealFolder(Path.of(plan.externalIoDir().orElseThrow()))));
        this.recorder = new Recorder(recording, plan, listener::trouble);
        recorder.firstPorts(firstPorts);
        Simulation simulation = world.simulation();
        this.sockets = new SocketServer(
                input -> simulation.inbox().submit(Border.CHANNEL, input),
                endpoints.get(0).encryption().get(),
                standIns);
        simulation.inbox().recordTo(this::letIn);
        world.border().onOutput(this::leaves);
        world.console().onOutput(output -> {
            listener.console(output);
            web.ifPresent(console -> console.console(output));
        });
        open();
        recorder.mark(Mark.of(simulation));
        this.thread = new Thread(this::run, "biplane-simulation");
        thread.setDaemon(true);
        thread.start();
    }

    private PacerTempo tempo(SessionWatch watch, Map<SimCluster, String> homes) {
        List<SimCluster> clusters = List.copyOf(homes.keySet());
        Simulation simulation = clusters.get(0).simulation();
        web.ifPresent(console -> console.watch(watch, homes));
        logs.ifPresent(files -> files.watch(clusters));
        return new PacerTempo(
                simulation, clock, () -> exchanges.isAnyDue(simulation.nowNanos()), () -> {
                    serveFiles.ifPresent(Runnable::run);
                    markIfDue();
                    lookIfDue();
                });
    }

    private void open() {
        List<CompletableFuture<Void>> opened = new ArrayList<>();
        for (SimCluster cluster : world.clusters().all()) {
            opened.addAll(listen(Border.balancerOf(cluster)));
        }
        for (SimNode node : world.clusters().nodes()) {
            opened.addAll(listen(node.name()));
            onProcess(node.name(), true);
        }
        opened.forEach(CompletableFuture::join);
        lookIfDue();
        web.ifPresent(console -> {
            endpoints.get(0).web().orElseThrow().consolePort().ifPresent(console::openConsole);
            console.awaitPorts();
        });
        world.border().onProcess((node, isUp) -> {
            onProcess(node, isUp);
            if (isUp) {
                listen(node);
            } else {
                endpoints.get(clusterIndex(node)).addresses(node).forEach(sockets::refuse);
            }
        });
    }

    private void onProcess(String node, boolean isUp) {
        web.ifPresent(console -> console.onProcess(clusterIndex(node), node, isUp));
    }

    private int clusterIndex(String node) {
        return world.clusters().all().indexOf(world.clusters().of(node));
    }

    /** Done when clients may connect, or somebody was told why not. */
    private List<CompletableFuture<Void>> listen(String node) {
        return endpoints.get(clusterIndex(node)).addresses(node).stream()
                .map(address -> sockets.listen(address, node).exceptionally(taken -> {
                    listener.trouble(
                            "nobody can connect at " + address + ": " + taken.getMessage());
                    return null;
                }))
                .toList();
    }

    private boolean isPassword(ScramVerifier verifier, String given) {
        return standIns.matches(
                verifier,
                given,
                (standIn, text) -> recorder.match(new PasswordMatch(standIn, text)));
    }

    private void letIn(RecordedInput input) {
        recorder.input(input);
        if (input.payload() instanceof BorderInput border) {
            exchanges.input(border, input.atNanos());
        }
    }

    private void leaves(BorderOutput output) {
        exchanges.output(output);
        sockets.take(output);
    }

    private void markIfDue() {
        if (clock.nanoTime() >= due.markAtNanos) {
            due.markAtNanos = clock.nanoTime() + MARK_NANOS;
            recorder.mark(Mark.of(world.simulation()));
        }
    }

    private void lookIfDue() {
        if (clock.nanoTime() >= due.lookAtNanos) {
            due.lookAtNanos = clock.nanoTime() + LOOK_NANOS;
            logs.ifPresent(SessionLogs::flush);
            web.ifPresent(console -> console.look(tempo.pace()));
        }
    }

    private void run() {
        try {
            logs.ifPresent(files -> files.begin(world.zeroNanos()));
            tempo.pacer().runUntil(Long.MAX_VALUE);
        } catch (RuntimeException | Error failure) {
            listener.failed(failure);
        }
    }

    /**
     * Types a line at the session's console; answers come to the listener.
     *
     * @return the line's number: from 1, in the order they are typed, whoever types
     */
    public long type(String line) {
        String recordable = Passwords.replaceInLine(line, standIns);
        synchronized (typed) {
            world.simulation().inbox().submit(Console.CHANNEL, recordable);
            return typed.incrementAndGet();
        }
    }

    /** The HTTP side, for adding routes; empty without HTTP ports. */
    public Optional<WebConsole> web() {
        return web;
    }

    /** Whether virtual time stands still, so that no answer comes that needs some. */
    public boolean isPaused() {
        return tempo.isPaused();
    }

    /** Keeps the whole session in another file from now on. */
    public void recordAt(Path file) {
        recorder.goOnAt(file);
    }

    /** Ends the session: clients are cut off, the recording is complete. */
    @Override
    public void close() {
        tempo.pacer().stop();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        sockets.close();
        recorder.mark(Mark.of(world.simulation()));
        recorder.close();
        logs.ifPresent(SessionLogs::close);
        world.close();
        web.ifPresent(WebConsole::close);
    }
}
