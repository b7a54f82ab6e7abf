package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.live.Endpoints;
import io.biplane.gateway.live.LiveSession;
import io.biplane.gateway.live.Ports;
import io.biplane.gateway.live.Replay;
import io.biplane.gateway.live.Sessions;
import io.biplane.gateway.recording.RecordedSession;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.recording.SessionPlan.Statement;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A session as a browser and a monitor see it; and that looking on leaves no trace in it. */
@Timeout(300)
class WebConsoleTest {
    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    private int port;

    private int sqlPort;

    /** One administrator of everything, as the demo has. */
    private static SessionPlan plan() {
        SessionPlan plain = Sessions.plan(1);
        List<Statement> setUp = new ArrayList<>();
        for (String virtualCluster : List.of("system", "demoapp")) {
            setUp.add(new Statement(virtualCluster, "CREATE USER demo WITH PASSWORD 'se cret'"));
            setUp.add(new Statement(virtualCluster, "GRANT admin TO demo"));
        }
        return new SessionPlan(
                plain.build(), plain.flags(), plain.scenario(), plain.seed(), plain.home(), setUp);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMinutes(1));
    }

    private HttpResponse<String> get(String path, String cookie) throws Exception {
        return client.send(request(path).header("Cookie", cookie).build(), BodyHandlers.ofString());
    }

    private HttpRequest line(String line, String cookie) {
        return request("/api/v1/console")
                .header("Cookie", cookie)
                .header("Content-Type", "application/vnd.biplane.line")
                .POST(HttpRequest.BodyPublishers.ofString(line))
                .build();
    }

    private void type(String line, String cookie) throws Exception {
        HttpResponse<String> answer = client.send(line(line, cookie), BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
    }

    /** Polls the overview until it has that text. */
    private void awaitOverview(String cookie, String content) throws Exception {
        String page = "";
        while (!page.contains(content)) {
            page = get("/api/v1/cluster?view=overview", cookie).body();
        }
    }

    @Test
    void when_aPageIsOpen_then_itSeesTheClusterAndTheSessionIsTheSameWithoutIt() throws Exception {
        InetAddress host = InetAddress.getByName("127.0.0.1");
        port = Ports.freeBlock(host, 15_000, 3);
        Path file = folder.resolve("s");
        Ports ports = Ports.free(host, 13_000, 3);
        sqlPort = ports.first();
        Endpoints endpoints = new Endpoints(
                ports,
                Optional::empty,
                Optional.empty(),
                Optional.of(new Endpoints.Web(port, true)));
        try (LiveSession session = new LiveSession(plan(), endpoints, file, new Silent())) {
            String cookie = login();
            awaitFirstBeats(cookie);
            checkHealth();
            checkMetrics();
            checkWrongPort(host);
            Socket lost = new Socket(host, port);
            lost.getOutputStream().write("GET".getBytes(StandardCharsets.US_ASCII));

            assertThat(get("/", cookie).body()).contains("<title>Biplane</title>");
            assertThat(get("/api/v1/cluster?view=overview", cookie).body())
                    .contains("\"name\":\"n3\"", "\"state\":\"live\"", "\"name\":\"demoapp\"")
                    .containsPattern("\"let_through\":[1-9]\\d*,\"turned_away\":0");
            checkPages(cookie);
            checkUsers(cookie);
            type("SELECT 'looked' || ' on'", cookie);
            checkIsolated(cookie);
            assertThat(client.send(
                                    line("SELECT 1" + " ".repeat(1 << 16) + "+ 1", cookie),
                                    BodyHandlers.ofString())
                            .statusCode())
                    .as("a line is not cut")
                    .isEqualTo(413);
            type("\\fault kill n2", cookie);
            awaitOverview(cookie, "looked on");
            awaitMetric("sql_select_count{node_id=\"1\",tenant=\"demoapp\"} 1.0\n");
            // Two statements of the set-up, four on ann, and the SELECT.
            awaitMetric(
                    "sql_service_latency_bucket{node_id=\"1\",tenant=\"demoapp\",le=\"+Inf\"} 7\n");
            awaitOverview(cookie, "n2 was killed.");
            awaitRefusal(port + 1);
            // A client that does not go on holds no thread for longer than it takes to notice.
            lost.setSoTimeout(60_000);
            assertThat(lost.getInputStream().read()).isEqualTo(-1);
            lost.close();
        }
        try (Replay replay = new Replay(RecordedSession.read(file))) {
            while (replay.hasNext()) {
                replay.step();
            }
            assertThat(replay.simulation().eventCount()).isPositive();
        }
    }

    /**
     * A PostgreSQL client learns where it is and where to go: the platform's HTTP server would have
     * it wait for five seconds and say nothing.
     */
    private void checkWrongPort(InetAddress host) throws Exception {
        try (Socket client = new Socket(host, port)) {
            client.setSoTimeout(60_000);
            DataInputStream answers = new DataInputStream(client.getInputStream());
            client.getOutputStream().write(new byte[] {0, 0, 0, 8, 4, (byte) 0xd2, 0x16, 0x2f});
            assertThat(answers.readByte()).as("no encryption here").isEqualTo((byte) 'N');
            byte[] startup = "\0\0\0\23\0\3\0\0user\0demo\0\0".getBytes(StandardCharsets.US_ASCII);
            client.getOutputStream().write(startup);
            assertThat(new String(answers.readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("E")
                    .contains("SFATAL\0", "C08P01\0", "this is the HTTP port of n1")
                    .contains("HConnect to port " + sqlPort + ".\0");
        }
        try (Socket browser = new Socket(host, port)) {
            browser.setSoTimeout(60_000);
            browser.getOutputStream().write(new byte[] {0x16, 3, 1});
            assertThat(new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("This port speaks HTTP without TLS.");
        }
    }

    @Test
    void when_nobodyLogsIn_then_aPageOfAnotherSiteIsNotAnswered() throws Exception {
        InetAddress host = InetAddress.getByAddress("desk", new byte[] {127, 0, 0, 1});
        port = Ports.freeBlock(host, 15_100, 3);
        Endpoints endpoints = new Endpoints(
                Ports.free(host, 13_100, 3),
                Optional::empty,
                Optional.empty(),
                Optional.of(new Endpoints.Web(port, false)));
        try (LiveSession session =
                new LiveSession(Sessions.plan(1), endpoints, folder.resolve("s"), new Silent())) {
            assertThat(answerAs("localhost", host)).startsWith("HTTP/1.1 200");
            assertThat(answerAs("desk", host)).startsWith("HTTP/1.1 200");
            assertThat(answerAs("127.0.0.1", host)).startsWith("HTTP/1.1 200");
            assertThat(answerAs("localhost.example", host)).startsWith("HTTP/1.1 403");
        }
    }

    private String answerAs(String name, InetAddress host) throws Exception {
        try (Socket page = new Socket(host, port)) {
            page.setSoTimeout(60_000);
            String asked = "GET /api/v1/cluster HTTP/1.1\r\nHost: " + name + ":" + port
                    + "\r\nConnection: close\r\n\r\n";
            page.getOutputStream().write(asked.getBytes(StandardCharsets.US_ASCII));
            return new String(page.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Nodes' health on the system's page only, SQL activity on the others' only. */
    private void checkPages(String cookie) throws Exception {
        assertThat(get("/api/v1/cluster?cluster=system", cookie).body())
                .contains("\"state\":\"live\"")
                .contains("\"names\":[\"system\",\"demoapp\"]");
        assertThat(get("/api/v1/cluster?cluster=system&page=ranges", cookie).body())
                .contains("\"start\":\"/Tenant/3/Table/104\",\"virtual_cluster\":\"demoapp\"");
        assertThat(get("/api/v1/cluster?options=-ccluster%3Ddemoapp", cookie).body())
                .contains("\"series\":[{\"name\":\"demoapp\"")
                .doesNotContain("\"state\"", "\"name\":\"system\"");
        for (String refused : List.of(
                "system&page=sql",
                "system&page=jobs",
                "demoapp&page=nodes",
                "demoapp&page=ranges",
                "demoapp&page=network",
                "demoapp&page=overview")) {
            HttpResponse<String> page = get("/api/v1/cluster?cluster=" + refused, cookie);
            assertThat(page.statusCode()).as(refused).isEqualTo(403);
            assertThat(page.body()).contains("\"error\":").doesNotContain("\"data\":");
        }
        assertThat(get("/web/vendor/preact.js", "").statusCode()).isEqualTo(200);
        assertThat(get("/web/../Json.class", "").statusCode()).isEqualTo(404);
        HttpResponse<String> absent = get("/api/v1/cluster?cluster=absent&nofallback=true", cookie);
        assertThat(absent.statusCode()).isEqualTo(503);
        assertThat(absent.body()).contains("No virtual cluster named absent is running");
    }

    /**
     * Whom SQL has made may look on, at once and no longer than he is there; an administrator of
     * demoapp has no right on system.
     */
    private void checkUsers(String operator) throws Exception {
        type("CREATE USER ann WITH PASSWORD 'first'", operator);
        type("GRANT admin TO ann", operator);
        String cookie = awaitLogin("ann", "first");
        assertThat(get("/api/v1/cluster", cookie).body())
                .contains(
                        "\"cluster\":\"demoapp\"", "\"operator\":false", "\"names\":[\"demoapp\"]")
                .doesNotContain("\"state\"");
        assertThat(get("/api/v1/cluster?cluster=system", cookie).statusCode()).isEqualTo(403);
        assertThat(get("/api/v1/cluster?view=overview", cookie).statusCode()).isEqualTo(403);
        assertThat(client.send(line("\\time pause", cookie), BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(403);
        type("ALTER USER ann WITH PASSWORD 'second'", operator);
        while (get("/api/v1/cluster", cookie).statusCode() != 401) {
            assertThat(logIn("ann", "first").statusCode()).isIn(303, 401);
        }
        String again = awaitLogin("ann", "second");
        type("DROP USER ann", operator);
        while (get("/api/v1/cluster", again).statusCode() != 401) {
            assertThat(get("/", again).statusCode()).isIn(200, 401);
        }
        assertThat(get("/", again).body()).contains("<form id=\"login\"");
    }

    private HttpResponse<String> logIn(String user, String password) throws Exception {
        HttpRequest form = request("/login")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "username=" + user + "&password=" + password))
                .build();
        return client.send(form, BodyHandlers.ofString());
    }

    /** The statement that lets him in may be on its way. */
    private String awaitLogin(String user, String password) throws Exception {
        HttpResponse<String> answer = logIn(user, password);
        while (answer.statusCode() == 401) {
            answer = logIn(user, password);
        }
        assertThat(answer.headers().firstValue("Location")).contains("/");
        return answer.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
    }

    /** Its process is up, yet its liveness record runs out: no client is to be sent there. */
    private void checkIsolated(String cookie) throws Exception {
        type("\\fault partition: { between: [[n3], [others]] }", cookie);
        awaitReadiness(port + 2, 503);
        assertThat(get("/_status/vars?cluster=system", "").body())
                .contains("liveness_livenodes{node_id=\"1\",tenant=\"system\"} 2.0\n");
        assertThat(get("/api/v1/cluster?cluster=system", cookie).body())
                .contains("\"state\":\"unavailable\"");
        type("\\fault heal", cookie);
        awaitReadiness(port + 2, 200);
    }

    private void checkHealth() throws Exception {
        assertThat(get("/health?ready=1", "").statusCode()).isEqualTo(200);
        assertThat(get("/health?ready=1&cluster=demoapp&nofallback=true", "").statusCode())
                .isEqualTo(200);
        assertThat(get("/health?ready=1&cluster=other", "").statusCode())
                .as("falls back")
                .isEqualTo(200);
        HttpResponse<String> unserved = get("/health?ready=1&cluster=other&nofallback=true", "");
        assertThat(unserved.statusCode()).isEqualTo(503);
        assertThat(unserved.body()).contains("service unavailable for target tenant (other)");
    }

    /** Nodes are not live before them, which come within a second. */
    private void awaitFirstBeats(String cookie) throws Exception {
        String page = "";
        while (page.isEmpty() || page.startsWith("{\"time\":0.")) {
            page = get("/api/v1/cluster", cookie).body();
        }
    }

    private void checkMetrics() throws Exception {
        for (String path : List.of(
                "/_status/vars",
                "/_status/vars?cluster=demoapp",
                "/metrics",
                "/metrics?cluster=none")) {
            assertThat(get(path, "").body().lines().filter(line -> !line.startsWith("#")))
                    .as(path)
                    .isNotEmpty()
                    .allMatch(line ->
                            line.contains("node_id=\"1\"") && line.contains("tenant=\"demoapp\""));
        }
        assertThat(get("/_status/vars?cluster=system", "").body())
                .contains("liveness_livenodes{node_id=\"1\",tenant=\"system\"} 3.0\n")
                .contains("sql_conns{node_id=\"1\",tenant=\"system\"} ")
                .contains("sql_conns{node_id=\"1\",tenant=\"demoapp\"} ");
        assertThat(get("/metrics?cluster=none&nofallback=true", "").statusCode())
                .isEqualTo(503);
    }

    private void awaitMetric(String line) throws Exception {
        String metrics = "";
        while (!metrics.contains(line)) {
            metrics = get("/_status/vars", "").body();
        }
    }

    private void awaitReadiness(int at, int code) throws Exception {
        HttpRequest ready = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + at + "/health?ready=1"))
                .build();
        int answered = 0;
        while (answered != code) {
            answered = client.send(ready, BodyHandlers.discarding()).statusCode();
        }
    }

    private String login() throws Exception {
        assertThat(get("/api/v1/cluster", "").statusCode()).isEqualTo(401);
        assertThat(get("/demologin?username=demo&password=wrong", "").statusCode())
                .isEqualTo(401);
        HttpResponse<String> in = get("/demologin?username=demo&password=se%20cret", "");
        assertThat(in.statusCode()).isEqualTo(303);
        return in.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
    }

    /** A port closes soon after its node's process is gone, with no word of it. */
    private void awaitRefusal(int closing) throws Exception {
        HttpRequest health = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + closing + "/health"))
                .build();
        boolean isRefused = false;
        while (!isRefused) {
            try {
                HttpClient.newHttpClient().send(health, BodyHandlers.ofString());
            } catch (ConnectException refused) {
                isRefused = true;
            } catch (IOException cutOff) {
                isRefused = false;
            }
        }
    }

    /** Nobody sits at the prompt. */
    private static final class Silent implements LiveSession.Listener {
        @Override
        public void console(ConsoleOutput output) {}

        @Override
        public void trouble(String text) {
            throw new AssertionError(text);
        }

        @Override
        public void failed(Throwable failure) {
            throw new AssertionError(failure);
        }
    }
}
