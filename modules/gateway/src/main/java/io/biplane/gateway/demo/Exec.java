package io.biplane.gateway.demo;

import io.biplane.checker.history.Visible;
import io.biplane.gateway.http.WebConsole;
import io.biplane.gateway.live.Endpoints;
import io.biplane.gateway.live.LiveSession;
import io.biplane.gateway.recording.RecordedSession;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.served.ServedCluster;
import io.biplane.gateway.tls.ServerCertificate;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.live.DemoRequest;
import io.biplane.runner.live.DemoRequest.Access;
import io.biplane.runner.live.ExecRequest;
import io.biplane.runner.live.LiveEngine;
import io.biplane.runner.live.LiveEngine.CannotServe;
import io.biplane.runner.live.Terminal;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.ClusterSpec;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** {@code biplane exec}: a live session that lasts as long as one command. */
@NullMarked
final class Exec {
    /**
     * The search for free ports starts at a random place below the ephemeral ports, since a port is
     * bound only after the boot, and parallel runs would choose the same.
     */
    private static final int LOWEST_PORT = 10_000;

    private static final int HIGHEST_PORT = 32_000;
    private static final int FAULTS_NAMED = 5;
    private static final long POLL_MILLIS = 50;

    /** For the console to learn of the user {@code demo}, which takes a poll of the user table. */
    private static final long LOGIN_SECONDS = 30;

    private final ExecRequest request;
    private final Terminal terminal;
    private final Prompt prompt;
    private final DemoScenario scenario;
    private final DemoRequest demo;

    private Exec(ExecRequest request, DemoScenario scenario, Terminal terminal, Path certificates) {
        this.request = request;
        this.terminal = terminal;
        // Standard output is the command's.
        this.prompt = new Prompt(new Terminal(
                terminal.in(), terminal.err(), terminal.err(), false, terminal.interrupted()));
        DemoRequest.Cluster cluster = new DemoRequest.Cluster(
                request.scenario(),
                0,
                DemoRequest.Layout.DEMOAPP,
                List.of(),
                false,
                false,
                request.seed(),
                Optional.empty(),
                Optional.empty(),
                new DemoRequest.Restrictions(false, false));
        this.scenario = scenario;
        boolean isSecure = scenario.clusters().stream().anyMatch(ClusterSpec::secure);
        int port = ThreadLocalRandom.current().nextInt(LOWEST_PORT, HIGHEST_PORT);
        this.demo = new DemoRequest(
                request.build(),
                "exec"
                        + request.scenario()
                                .map(file -> " " + ShellWord.of(file))
                                .orElse("") + " --seed " + request.seed(),
                cluster,
                new Access(
                        "127.0.0.1",
                        Collections.nCopies(2, new DemoRequest.FirstPorts(port, port)),
                        port,
                        Optional.of(request.password()).filter(any -> isSecure),
                        new DemoRequest.Files(
                                Optional.empty(),
                                Optional.of(certificates).filter(any -> isSecure),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty())),
                List.of(),
                Optional.of(request.recording()));
    }

    /** See {@link LiveEngine#exec}. */
    static OptionalInt run(ExecRequest request, Terminal terminal) {
        try (OwnFolder own = new OwnFolder()) {
            ScenarioFile file = load(request);
            if (request.everyCommit().isPresent()) {
                return new StruckExec(request, request.everyCommit().get(), file, terminal).run();
            }
            DemoEngine.check(
                    "--record",
                    request.recording(),
                    RecordedSession.mayReplace(request.recording()));
            return new Exec(
                            request,
                            DemoScenario.of(file, request.seed()),
                            terminal,
                            own.path().resolve("certs"))
                    .run();
        } catch (IOException | InvalidScenario failure) {
            throw new CannotServe(String.valueOf(failure.getMessage()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        }
    }

    private static ScenarioFile load(ExecRequest request) throws IOException, InvalidScenario {
        Overrides overrides = Overrides.NONE.withSeed(request.seed());
        for (Path path : request.setUp()) {
            if (!Files.exists(path)) {
                throw new CannotServe("--setup " + path
                        + " does not exist; name a SQL file or a folder of migrations");
            }
        }
        if (!request.setUp().isEmpty()) {
            overrides = overrides.with(
                    "setup",
                    request.setUp().stream()
                            .map(path ->
                                    "'" + path.toAbsolutePath().toString().replace("'", "''") + "'")
                            .collect(Collectors.joining(", ", "[", "]")),
                    "--setup");
        }
        return request.scenario().isPresent() && request.everyCommit().isEmpty()
                ? ScenarioFile.load(request.scenario().get(), overrides)
                : ServedCluster.load(request.scenario(), overrides);
    }

    private OptionalInt run() throws IOException, InterruptedException {
        List<Endpoints> endpoints =
                DemoEngine.endpoints(demo, scenario, demo.access().files().certificates());
        SessionPlan plan = DemoEngine.plan(demo, scenario);
        LiveSession session =
                new LiveSession(plan, endpoints, request.recording(), Optional.empty(), prompt);
        OptionalInt code;
        try (session) {
            if (prompt.hasReportedTrouble()) {
                throw new CannotServe("the command was not started, because of the error above");
            }
            Map<String, String> variables = variables(session, endpoints.get(0));
            code = prompt.isOver() ? OptionalInt.empty() : runCommand(variables);
        }
        if (code.isPresent()) {
            reportUnfired(session.unfiredFaults());
        }
        if (session.isRecorded()) {
            print("to repeat this session: " + ShellWord.biplane("replay", request.recording()));
        }
        prompt.rethrow();
        return code;
    }

    private Map<String, String> variables(LiveSession session, Endpoints first)
            throws InterruptedException {
        Urls urls = new Urls(demo.access());
        int consolePort = first.web().orElseThrow().consolePort().orElseThrow();
        // Without sslmode node-postgres uses no TLS, and with "require" it rejects the certificate.
        String tls = demo.access()
                .files()
                .certificates()
                .map(folder -> "&sslmode=verify-full&sslrootcert="
                        + Urls.encode(ServerCertificate.fileIn(folder).toString()))
                .orElse("");
        Map<String, String> variables = new TreeMap<>();
        variables.put("DATABASE_URL", urls.balanced(first.ports(), scenario.home()) + tls);
        variables.put("BIPLANE_CONSOLE_URL", urls.http(consolePort));
        variables.put(
                "BIPLANE_CONSOLE_COOKIE",
                demo.access().password().isPresent() ? logIn(session.web().orElseThrow()) : "");
        print("seed " + request.seed() + ", console at " + urls.http(consolePort));
        return variables;
    }

    private String logIn(WebConsole web) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LOGIN_SECONDS);
        while (!prompt.isOver() && System.nanoTime() < deadline) {
            Optional<String> cookie = web.logInOperator("demo", request.password());
            if (cookie.isPresent()) {
                return cookie.get();
            }
            Thread.sleep(POLL_MILLIS);
        }
        print("BIPLANE_CONSOLE_COOKIE is empty, because the user demo could not log in");
        return "";
    }

    private OptionalInt runCommand(Map<String, String> variables) throws InterruptedException {
        try (ChildProcess child =
                new ChildProcess(request.command(), variables, Optional.empty())) {
            OptionalInt code = OptionalInt.empty();
            while (code.isEmpty() && !prompt.isOver()) {
                code = child.await(POLL_MILLIS);
            }
            return code;
        }
    }

    private void reportUnfired(List<String> steps) {
        if (!steps.isEmpty()) {
            int more = steps.size() - FAULTS_NAMED;
            print("warning: the command ended before the timeline had fired "
                    + String.join(", ", steps.stream().limit(FAULTS_NAMED).toList())
                    + (more > 0 ? " and " + more + " more" : "")
                    + "; let it run longer, or move the faults earlier");
        }
    }

    private void print(String text) {
        terminal.err().print("biplane: " + Visible.line(text) + "\n");
        terminal.err().flush();
    }
}
