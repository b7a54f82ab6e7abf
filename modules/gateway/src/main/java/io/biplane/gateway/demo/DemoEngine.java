package io.biplane.gateway.demo;

import io.biplane.checker.history.Visible;
import io.biplane.gateway.live.Endpoints;
import io.biplane.gateway.live.HeadlessLesson;
import io.biplane.gateway.live.LiveSession;
import io.biplane.gateway.live.Ports;
import io.biplane.gateway.live.Replay;
import io.biplane.gateway.recording.RecordedSession;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.recording.UnreadableRecording;
import io.biplane.gateway.secret.Passwords;
import io.biplane.gateway.secret.StandIns;
import io.biplane.gateway.tls.ServerCertificate;
import io.biplane.kernel.pace.WallClock;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.ReplayDiverged;
import io.biplane.runner.live.DemoRequest;
import io.biplane.runner.live.ExecRequest;
import io.biplane.runner.live.LiveEngine;
import io.biplane.runner.live.ReplayView;
import io.biplane.runner.live.Terminal;
import io.biplane.scenario.lesson.LessonFile;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.observe.TraceReading;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

import javax.net.ssl.SSLContext;

/** The engine behind {@code biplane demo}, and behind the replay of what it recorded. */
public final class DemoEngine implements LiveEngine {
    /** How often a slow replay looks whether the user wants to end. */
    private static final long LOOK_NANOS = 50_000_000;

    private static final String URL_SCHEME = "postgres";

    @Override
    public boolean demo(DemoRequest request, Terminal terminal) {
        return demo(
                request,
                DemoScenario.of(request.cluster(), request.access().password().isPresent()),
                terminal);
    }

    @Override
    public void lesson(LessonFile lesson, DemoRequest request, Terminal terminal) {
        demo(request, DemoScenario.of(lesson), terminal);
    }

    @Override
    public boolean playLesson(LessonFile lesson, DemoRequest request, Terminal terminal) {
        try (HeadlessLesson player = new HeadlessLesson(
                plan(request, DemoScenario.of(lesson)),
                page -> {
                    terminal.out().print(Visible.lines(page) + "\n");
                    terminal.out().flush();
                },
                terminal.interrupted())) {
            return player.play();
        }
    }

    private static boolean demo(DemoRequest request, DemoScenario scenario, Terminal terminal) {
        request.recording()
                .ifPresent(file -> check("--record", file, RecordedSession.mayReplace(file)));
        request.access()
                .files()
                .url()
                .ifPresent(file -> check(
                        "--listening-url-file",
                        file,
                        mayTakeUrl(file) && !request.recording().equals(Optional.of(file))));
        SessionPlan plan = plan(request, scenario);
        try (OwnFolder own = new OwnFolder()) {
            Path recording = request.recording().orElse(own.path().resolve("session"));
            Optional<Path> certificate = request.access()
                    .password()
                    .map(password -> request.access()
                            .files()
                            .certificates()
                            .orElse(own.path().resolve("certs")));
            List<Endpoints> endpoints = endpoints(request, scenario, certificate);
            return serve(
                    request,
                    new Served(
                            plan,
                            scenario,
                            endpoints,
                            recording,
                            certificate.map(ServerCertificate::fileIn)),
                    terminal);
        } catch (IOException failure) {
            throw new CannotServe(failure.getMessage());
        }
    }

    static SessionPlan plan(DemoRequest request, DemoScenario scenario) {
        return new SessionPlan(
                request.build(),
                recordableFlags(request),
                scenario.text(),
                request.cluster().seed(),
                scenario.home(),
                Accounts.of(request.access().password(), scenario),
                request.access()
                        .files()
                        .externalIo()
                        .map(io -> folder("--external-io-dir", io).toString()),
                request.startsAt().map(Instant::getEpochSecond));
    }

    /** Creates the folder if it is missing. It may be read-only, which is enough to restore. */
    private static Path folder(String flag, Path folder) {
        try {
            return (Files.isDirectory(folder) ? folder : Files.createDirectories(folder))
                    .toRealPath();
        } catch (IOException failure) {
            throw new CannotServe(flag + ": " + folder
                    + " is not a folder and cannot be created; name another folder");
        }
    }

    /** The command line has each {@code -e} line as it was typed. */
    private static String recordableFlags(DemoRequest request) {
        String flags = request.flags();
        for (String line : request.statements().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList()) {
            // Longest first: replacing a line inside a longer one would hide the longer one.
            flags = flags.replace(line, Passwords.replaceInLine(line, new StandIns()));
        }
        return flags;
    }

    /** Before anything is begun or replaced. */
    static void check(String flag, Path file, boolean mayBeReplaced) {
        if (!mayBeReplaced) {
            throw new CannotServe(flag + " " + file
                    + " would replace something else; name a new file, or leave the flag out");
        }
        WholeFile.obstacle(file).ifPresent(why -> {
            throw new CannotServe(
                    flag + ": cannot write " + file + ": " + why + "; name another file");
        });
    }

    /** A pipe does, and what an earlier demo has left. */
    private static boolean mayTakeUrl(Path file) {
        if (!Files.isRegularFile(file)) {
            return !Files.isDirectory(file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            return URL_SCHEME.startsWith(
                    new String(in.readNBytes(URL_SCHEME.length()), StandardCharsets.US_ASCII));
        } catch (IOException unreadable) {
            return false;
        }
    }

    static List<Endpoints> endpoints(
            DemoRequest request, DemoScenario scenario, Optional<Path> certificates)
            throws IOException {
        DemoRequest.Access access = request.access();
        InetAddress host = InetAddress.getByName(access.host());
        boolean isOurs = host.isLoopbackAddress()
                || host.isAnyLocalAddress()
                || NetworkInterface.getByInetAddress(host) != null;
        if (!isOurs) {
            throw new CannotServe(
                    "--listen-host " + access.host()
                            + " is no address of this machine; leave it out to serve on this machine alone");
        }
        Optional<FutureTask<ServerCertificate>> made =
                certificates.map(folder -> ServerCertificate.prepare(folder, host));
        boolean isServing = request.statements().isEmpty();
        BitSet reserved = new BitSet();
        List<Endpoints> endpoints = new ArrayList<>();
        for (int i = 0; i < scenario.clusters().size(); i++) {
            int nodes = scenario.clusters().get(i).nodes().size();
            DemoRequest.FirstPorts wanted = access.ports().get(i);
            Ports ports = Ports.free(host, wanted.sql(), nodes, reserved);
            Optional<Endpoints.Web> web = isServing
                    ? Optional.of(new Endpoints.Web(
                            Ports.freeBlock(host, wanted.http(), nodes, reserved),
                            access.password().isPresent()))
                    : Optional.empty();
            endpoints.add(new Endpoints(
                    ports, () -> made.map(DemoEngine::await), access.files().sockets(), web));
        }
        if (isServing) {
            // Last, so that it takes no port of a node.
            Endpoints first = endpoints.get(0);
            Endpoints.Web web = first.web().orElseThrow();
            int console = Ports.freeBlock(host, access.consolePort(), 1, reserved);
            endpoints.set(
                    0,
                    new Endpoints(
                            first.ports(),
                            first.encryption(),
                            first.sockets(),
                            Optional.of(new Endpoints.Web(
                                    web.firstPort(), web.isSecure(), OptionalInt.of(console)))));
        }
        return endpoints;
    }

    private static SSLContext await(FutureTask<ServerCertificate> certificate) {
        try {
            return certificate.get().context();
        } catch (ExecutionException failure) {
            throw new CannotServe(failure.getCause().getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CannotServe("interrupted");
        }
    }

    /**
     * What a session is made of.
     *
     * @param certificate file that clients check the server by; empty without encryption
     */
    private record Served(
            SessionPlan plan,
            DemoScenario scenario,
            List<Endpoints> endpoints,
            Path recording,
            Optional<Path> certificate) {}

    private static boolean serve(DemoRequest request, Served served, Terminal terminal)
            throws IOException {
        Prompt prompt = new Prompt(terminal);
        boolean hasSucceeded = true;
        try (LiveSession session = new LiveSession(
                served.plan(),
                served.endpoints(),
                served.recording(),
                request.access().files().logs().map(logs -> folder("--log-dir", logs)),
                prompt)) {
            Banner banner = new Banner(
                    request, served.scenario(), served.endpoints(), served.certificate());
            if (request.access().files().url().isPresent()) {
                Files.writeString(request.access().files().url().get(), banner.url() + "\n");
            }
            if (request.statements().isEmpty()) {
                terminal.err().print(banner.text());
                terminal.err().flush();
                prompt.read(session);
            } else {
                hasSucceeded = prompt.perform(session, request.statements());
            }
        }
        prompt.rethrow();
        return hasSucceeded;
    }

    @Override
    public OptionalInt exec(ExecRequest request, Terminal terminal) {
        return Exec.run(request, terminal);
    }

    @Override
    public boolean isRecording(Path file) {
        return RecordedSession.isAt(file);
    }

    @Override
    public void replay(Path file, String build, ReplayView view, Terminal terminal) {
        RecordedSession session;
        try {
            session = RecordedSession.read(file);
        } catch (UnreadableRecording unreadable) {
            throw new CannotServe(file + " cannot be replayed: " + unreadable.getMessage());
        }
        String recorder = session.plan().build();
        if (!recorder.equals(build)) {
            terminal.err().print("biplane: recorded by " + recorder + ", this is " + build + "\n");
        }
        try (Replay replay = new Replay(session)) {
            Transcript.of(replay, terminal.out());
            play(replay, view, terminal);
            terminal.out().flush();
            terminal.err().print(ending(replay, session));
        } catch (ReplayDiverged diverged) {
            throw recorder.equals(build)
                    ? diverged
                    : new ReplayDiverged(
                            diverged.getMessage() + "; the builds differ, which may be why");
        }
        terminal.err().flush();
    }

    private static void play(Replay replay, ReplayView view, Terminal terminal) {
        Simulation simulation = replay.simulation();
        long zero = replay.zeroNanos();
        TraceReading reading = new TraceReading(view.inspection(), simulation, zero);
        long end = reading.end(Long.MAX_VALUE - zero) + zero;
        WallClock clock = WallClock.system();
        long beganAtNanos = clock.nanoTime();
        while (replay.hasNext()
                && simulation.nextAtNanos() <= end
                && !terminal.interrupted().getAsBoolean()) {
            long due = (long) ((simulation.nextAtNanos() - zero) / view.speed());
            long early = due - (clock.nanoTime() - beganAtNanos);
            if (early > 0) {
                terminal.out().flush();
                clock.await(Math.min(early, LOOK_NANOS));
            } else {
                reading.nextStop(simulation.nextAtNanos() - zero, Long.MAX_VALUE);
                replay.step();
            }
        }
        reading.close();
    }

    private static String ending(Replay replay, RecordedSession session) {
        double seconds = (replay.simulation().nowNanos() - replay.zeroNanos()) / 1e9;
        return String.format(
                Locale.ROOT,
                "biplane: %d inputs, %.3f virtual seconds, trace %016x%s%n",
                session.inputs().size(),
                seconds,
                replay.simulation().trace().digest(),
                replay.hasNext() ? "" : ", equal to the recorded one");
    }
}
