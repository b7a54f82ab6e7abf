package io.biplane.gateway.live;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.folder.RealFolder;
import io.biplane.gateway.http.Pace;
import io.biplane.gateway.http.WebConsole;
import io.biplane.gateway.lesson.LessonCommand;
import io.biplane.gateway.recording.Mark;
import io.biplane.gateway.recording.PasswordMatch;
import io.biplane.gateway.recording.RecordedSession;
import io.biplane.gateway.recording.Recorder;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.secret.Passwords;
import io.biplane.gateway.secret.StandIns;
import io.biplane.gateway.socket.SocketServer;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.kernel.pace.WallClock;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;
import io.biplane.testbed.cluster.SimCluster;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Simulated clusters that real clients talk to: virtual time on a thread of its own, in step with
 * the clock, and sockets on another. Its methods may be called on any thread.
 */
public final class LiveSession implements AutoCloseable {
    private static final long MARK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Between two looks at the cluster for pages. Our choice: what an eye takes for at once. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Between two lines about the progress of a rewind. */
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final SessionPlan plan;
    private final SourceUris uris;
    private final Listener listener;
    private final WallClock clock = WallClock.system();
    private final StandIns standIns = new StandIns();
    private final TypedLines lines = new TypedLines(this::submit, this::stopPacer);
    private final SocketServer sockets;
    private final SessionPorts ports;
    private final Recorder recorder;
    private final Optional<SessionLogs> logs;
    private final Optional<WebConsole> web;
    private final Thread thread;

    /** A rewind replaces it. */
    private volatile LiveWorld current;

    private volatile boolean isClosed;

    /** How far a rewind is, for pages; empty while none runs. */
    private volatile OptionalInt rewindPercent = OptionalInt.empty();

    /** Carries out the pending requests for the real external I/O folder. */
    private Runnable serveFiles = () -> {};

    /** When what is due next. */
    private final Due due = new Due();

    /** Instants of the clock, on the simulation's thread. */
    private static final class Due {
        private long markAtNanos;
        private long lookAtNanos;
        private long progressAtNanos;
    }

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
        this.plan = plan.withScenario(Passwords.replaceInScenario(plan.scenario(), standIns));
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
                : Optional.of(
                        new WebConsole(addresses, this::type, this::isWorking, listener::trouble));
        web.ifPresent(console -> console.share("rewind", () -> rewindPercent));
        List<Integer> firstPorts =
                endpoints.stream().map(cluster -> cluster.ports().first()).toList();
        this.uris = new SourceUris(firstPorts, this::isPassword);
        LiveWorld first = boot();
        this.current = first;
        web.ifPresent(console ->
                console.share("lesson", () -> current.world().lesson().map(LessonCommand::page)));
        web.ifPresent(console ->
                console.share("move", () -> current.world().watch().failovers().lastMove()));
        this.recorder = new Recorder(recording, this.plan, listener::trouble);
        recorder.firstPorts(firstPorts);
        this.sockets =
                new SocketServer(inboxOf(first), endpoints.get(0).encryption().get(), standIns);
        this.ports = new SessionPorts(endpoints, sockets, web, listener::trouble);
        recorder.mark(Mark.of(first.simulation()));
        connect(first, Collections.emptyMap());
        this.thread = new Thread(this::run, "biplane-simulation");
        thread.setDaemon(true);
        thread.start();
    }

    private LiveWorld boot() {
        return new LiveWorld(plan, uris, this::observe, () -> {
            serveFiles.run();
            markIfDue();
            lookIfDue();
        });
    }

    private Runnable observe(SessionWatch watch, Map<SimCluster, String> homes) {
        logs.ifPresent(files -> files.watch(watch.clusters().all()));
        return web.map(console -> console.watch(watch, homes)).orElse(() -> {});
    }

    private static Consumer<BorderInput> inboxOf(LiveWorld live) {
        return input -> live.simulation().inbox().submit(Border.CHANNEL, input);
    }

    /**
     * Connects the current world to the recorder, the sockets, the folder and the pages.
     *
     * @param fileReplies see {@link FolderBoundary#serveFrom}
     */
    private void connect(LiveWorld live, Map<Long, FileReply> fileReplies) {
        SessionWorld world = live.world();
        world.folder()
                .ifPresent(boundary -> serveFiles = boundary.serveFrom(
                        new RealFolder(Path.of(plan.externalIoDir().orElseThrow())), fileReplies));
        live.simulation().inbox().recordTo(this::letIn);
        world.border().onOutput(this::leaves);
        world.console().onOutput(output -> print(lines.renumber(output)));
        live.showInPages();
        look();
        ports.follow(live);
    }

    private void print(ConsoleOutput output) {
        listener.console(output);
        web.ifPresent(console -> console.console(output));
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
            current.exchanges().input(border, input.atNanos());
        }
    }

    private void leaves(BorderOutput output) {
        current.exchanges().output(output);
        sockets.take(output);
    }

    private void markIfDue() {
        if (clock.nanoTime() >= due.markAtNanos) {
            due.markAtNanos = clock.nanoTime() + MARK_NANOS;
            recorder.mark(Mark.of(current.simulation()));
        }
    }

    private void lookIfDue() {
        if (clock.nanoTime() >= due.lookAtNanos) {
            look();
        }
    }

    private void look() {
        due.lookAtNanos = clock.nanoTime() + LOOK_NANOS;
        logs.ifPresent(SessionLogs::flush);
        web.ifPresent(console -> console.look(current.tempo().pace()));
    }

    private void run() {
        try {
            logs.ifPresent(files -> files.begin(current.world().zeroNanos()));
            while (!isClosed) {
                current.tempo().pacer().runUntil(Long.MAX_VALUE);
                lines.rewind().ifPresent(this::rewind);
            }
        } catch (RuntimeException | Error failure) {
            listener.failed(failure);
        }
    }

    private void submit(String line) {
        current.simulation().inbox().submit(Console.CHANNEL, line);
    }

    private void stopPacer() {
        current.tempo().pacer().stop();
    }

    // ------------------------------------------------------------------ rewind

    /** The old world and its recording stay untouched until the new ones are complete. */
    private void rewind(RewindLine line) {
        serveFiles.run();
        current.letIn();
        logs.ifPresent(SessionLogs::mute);
        Optional<Rewound> rewound = prepare(line);
        if (rewound.isPresent()) {
            current.close();
        }
        logs.ifPresent(SessionLogs::unmute);
        rewound.ifPresent(next -> adopt(next, line));
        lines.endRewind();
    }

    private record Rewound(LiveWorld live, Map<Long, FileReply> fileReplies) {}

    /** Builds the new world and replaces the recording, or answers the line with an error. */
    private Optional<Rewound> prepare(RewindLine line) {
        SessionWorld old = current.world();
        LiveWorld next = null;
        try {
            long targetNanos = old.zeroNanos() + line.targetNanos(old.watch().nowNanos());
            rewindPercent = OptionalInt.of(0);
            due.progressAtNanos = clock.nanoTime() + PROGRESS_NANOS;
            recorder.mark(Mark.of(old.simulation()));
            Rewind rewind = new Rewind(recorder.read(), targetNanos);
            next = boot();
            RecordedSession history = rewind.apply(
                    next, old.console().paceLines(), percent -> onProgress(line, percent));
            onProgress(line, 100);
            recorder.replace(history);
            return Optional.of(new Rewound(next, rewind.fileReplies()));
        } catch (RuntimeException | OutOfMemoryError failure) {
            if (next != null) {
                next.close();
            }
            print(new ConsoleOutput(
                    line.number(), "not rewound: " + failure.getMessage(), true, true));
            return Optional.empty();
        } finally {
            rewindPercent = OptionalInt.empty();
        }
    }

    private void onProgress(RewindLine line, int percent) {
        if (isClosed) {
            throw new CancellationException("the session has ended");
        }
        if (lines.isRewindCancelled()) {
            throw new CancellationException("cancelled");
        }
        rewindPercent = OptionalInt.of(percent);
        lookIfDue();
        if (clock.nanoTime() >= due.progressAtNanos) {
            due.progressAtNanos = clock.nanoTime() + PROGRESS_NANOS;
            print(new ConsoleOutput(line.number(), "rewinding: " + percent + "%", false, false));
        }
    }

    private void adopt(Rewound rewound, RewindLine line) {
        LiveWorld next = rewound.live();
        current = next;
        int closed = sockets.resetAll(inboxOf(next));
        logs.ifPresent(files -> files.rewound(next.world().clusters()));
        connect(next, rewound.fileReplies());
        for (long abandoned : lines.restart(next.world().console().lineCount())) {
            print(new ConsoleOutput(abandoned, "a rewind came before the answer", true, true));
        }
        Pace pace = next.tempo().pace();
        String text = "rewound to " + RewindLine.seconds(next.world().watch().nowNanos())
                + (closed == 0 ? "" : "; closed " + closed + " client connection")
                + (closed > 1 ? "s" : "")
                + (pace.isPaused()
                        ? "; time is paused (\\time resume)"
                        : "; time is running at " + pace.speed());
        // Pages drop their own lines at a rewind, and all of them show news.
        web.ifPresent(console -> console.console(new ConsoleOutput(0, text, false, false)));
        print(new ConsoleOutput(line.number(), text, true, false));
    }

    // ------------------------------------------------------------------ any thread

    /**
     * Types a line at the session's console; answers come to the listener.
     *
     * @return the line's number: from 1, in the order they are typed, whoever types
     */
    public long type(String line) {
        if (RewindLine.parse(0, line).filter(RewindLine::cancels).isPresent()) {
            ConsoleOutput answer = lines.cancelRewind();
            // The caller learns the line's number before its answer.
            Thread.startVirtualThread(() -> print(answer));
            return answer.line();
        }
        return lines.type(Passwords.replaceInLine(line, standIns));
    }

    private boolean isWorking() {
        return lines.rewind().isPresent() || current.tempo().isSkippingAhead();
    }

    /** The HTTP side, for adding routes; empty without HTTP ports. */
    public Optional<WebConsole> web() {
        return web;
    }

    /** Whether virtual time stands still, so that no answer comes that needs some. */
    public boolean isPaused() {
        return current.tempo().isPaused();
    }

    /** Keeps the whole session in another file from now on. */
    public void recordAt(Path file) {
        recorder.goOnAt(file);
    }

    /** False once the recording could not be written. */
    public boolean isRecorded() {
        return !recorder.hasFailed();
    }

    /** The ids of the timeline's faults that have not fired; for a session that is closed. */
    public List<String> unfiredFaults() {
        return current.unfiredFaults();
    }

    /** Ends the session: clients are cut off, the recording is complete. */
    @Override
    public void close() {
        isClosed = true;
        stopPacer();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        sockets.close();
        recorder.mark(Mark.of(current.simulation()));
        recorder.close();
        logs.ifPresent(SessionLogs::close);
        current.close();
        web.ifPresent(WebConsole::close);
    }
}
