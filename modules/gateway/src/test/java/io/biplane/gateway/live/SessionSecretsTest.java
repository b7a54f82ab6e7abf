package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.biplane.gateway.live.RawClient.Challenge;
import io.biplane.gateway.recording.RecordedSession;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.secret.Entropy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Secrets of real clients do not follow from the seed, and passwords are not recorded. */
@Timeout(300)
class SessionSecretsTest {
    private final Sessions.Typist typist = new Sessions.Typist();

    @TempDir
    Path folder;

    private int port;

    private LiveSession start(Path recording) throws IOException {
        Ports ports = Ports.free(InetAddress.getLoopbackAddress(), 16_000, 3);
        port = ports.first();
        return new LiveSession(Sessions.plan(1), Endpoints.plain(ports), recording, typist);
    }

    /** Fails if the replay's digest differs from the recorded one. */
    private static void replay(Path recording) {
        try (Replay replay = new Replay(RecordedSession.read(recording))) {
            while (replay.hasNext()) {
                replay.step();
            }
        }
    }

    private boolean logsIn(String user, String password) throws Exception {
        try (RawClient client = new RawClient(port, user)) {
            return client.prove(client.challenge(), password);
        }
    }

    private Challenge challenge(String user) throws IOException {
        try (RawClient client = new RawClient(port, user)) {
            return client.challenge();
        }
    }

    /** The cancel secret, a nonce, the salt of a user, and the salt shown for an unknown user. */
    private List<String> secrets(Path recording) throws Exception {
        try (LiveSession unused = start(recording);
                RawClient root = new RawClient(port, "root")) {
            RawClient.Message key = root.untilReady().stream()
                    .filter(message -> message.type() == 'K')
                    .findFirst()
                    .orElseThrow();
            root.query("CREATE USER ada PASSWORD 'secret'");
            Challenge ada = challenge("ada");
            assertThat(logsIn("ada", "secret")).isTrue();
            String mockSalt = challenge("nobody").salt();
            assertThat(challenge("nobody").salt())
                    .as("stable, like a real one")
                    .isEqualTo(mockSalt);
            assertThat(challenge("nobody_else").salt()).isNotEqualTo(mockSalt);
            return List.of(
                    String.valueOf(ByteBuffer.wrap(key.body()).getInt(4)),
                    ada.nonce(),
                    ada.salt(),
                    mockSalt);
        }
    }

    @Test
    void when_twoSessionsHaveOneSeed_then_theirSecretsDifferAndReplayStillWorks() throws Exception {
        List<String> first = secrets(folder.resolve("first"));

        assertThat(secrets(folder.resolve("second"))).doesNotContainAnyElementsOf(first);
        replay(folder.resolve("first"));
    }

    @Test
    void when_passwordsAreSet_then_theyWorkAndTheRecordingHasNone() throws Exception {
        Path recording = folder.resolve("session");
        try (LiveSession session = start(recording);
                RawClient root = new RawClient(port, "root")) {
            // Sent before the login is answered.
            assertThat(root.query("CREATE USER simple PASSWORD 'hush-1'")).isNotEmpty();
            assertThat(root.answers()).contains("CREATE ROLE");
            // Longer than the flow-control window.
            assertThat(root.query(
                            "CREATE USER long /*" + " ".repeat(200_000) + "*/ PASSWORD 'hush-2'"))
                    .contains("CREATE ROLE");
            assertThat(extended(root, "CREATE USER parsed PASSWORD e'hush\\x2d3'", "\0\0"))
                    .contains("CREATE ROLE");
            assertThat(typist.type(session, "CREATE USER typed WITH PASSWORD 'hush-''4'"))
                    .isEqualTo("CREATE ROLE");
            typist.type(
                    session,
                    "\\fault sql: { statement: \"CREATE USER step PASSWORD 'hush-5'\","
                            + " virtual_cluster: demoapp }");
            typist.type(session, "\\time run 1s");
            typist.type(session, "\\time resume");

            assertThat(root.query("ALTER USER simple PASSWORD \"hush-6\"")).contains("42601");
            assertThat(extended(root, "ALTER USER simple PASSWORD $1", "\0\1\0\0\0\6hush-7"))
                    .contains("42601");
            assertThat(extended(root, "SELECT $1::STRING", "\0\1\0\0\0\4kept")).contains("kept");

            assertThat(logsIn("simple", "hush-1")).isTrue();
            assertThat(logsIn("long", "hush-2")).isTrue();
            assertThat(logsIn("parsed", "hush-3")).isTrue();
            assertThat(logsIn("typed", "hush-'4")).isTrue();
            assertThat(logsIn("step", "hush-5")).isTrue();
            assertThat(logsIn("simple", "hush-2")).isFalse();
        }

        assertThat(Files.readString(recording, ISO_8859_1).replace(" ", ""))
                .contains("CREATEUSERsimple")
                .doesNotContain("hush");
        replay(recording);
    }

    @Test
    void when_secretsAreMistypedOrInTheScenario_then_theRecordingHasNone() throws Exception {
        Path recording = folder.resolve("session");
        Ports ports = Ports.free(InetAddress.getLoopbackAddress(), 16_000, 3);
        port = ports.first();
        SessionPlan plan = Sessions.plan(1, """
                timeline:
                  - { at: 0s, sql: { virtual_cluster: demoapp, statement: "CREATE USER file PASSWORD 'hush-1'" } }
                """);
        try (LiveSession session =
                        new LiveSession(plan, Endpoints.plain(ports), recording, typist);
                RawClient root = new RawClient(port, "root")) {
            root.untilReady();
            String backup = "BACKUP INTO 's3://b' WITH encryption_passphrase = 'hush-2'";
            assertThat(root.query(backup)).contains("0A000");
            assertThat(root.query("CRATE USER u PASSWORD 'hush-3'")).contains("42601");
            assertThat(extended(root, "ALTR USER u PASSWORD $1", "\0\1\0\0\0\6hush-4"))
                    .contains("42601");
            assertThat(typist.type(session, "CREATE USER u PASSWRD 'hush-5'")).contains("42601");
            typist.type(
                    session,
                    "\\fault sql: { virtual_cluster: demoapp,"
                            + " statement: 'CREATE USER step PASSWORD ''hush-6''' }");
            typist.type(session, "\\time run 1s");

            assertThat(root.query("COPY (SELECT 'kept', 2) TO STDOUT WITH DELIMITER '|'"))
                    .contains("kept|2");
            assertThat(logsIn("file", "hush-1")).isTrue();
            assertThat(logsIn("step", "hush-6")).isTrue();
        }

        assertThat(Files.readString(recording, ISO_8859_1)).doesNotContain("hush");
        replay(recording);
    }

    /** Creating an external connection logs in to its cluster, here the session's own. */
    @Test
    void when_aReplicationUriHasAPassword_then_itIsCheckedAndReplayedButNotRecorded()
            throws Exception {
        Path recording = folder.resolve("session");
        String create = "CREATE EXTERNAL CONNECTION IF NOT EXISTS c AS 'postgresql://%s'";
        String right = "u:hush%201+%40@";
        String created = "CREATE EXTERNAL CONNECTION";
        try (LiveSession session = start(recording);
                RawClient root = new RawClient(port, "root", "system")) {
            root.untilReady();
            root.query("CREATE USER u PASSWORD '" + Entropy.verifier("hush 1+@") + "'");
            typist.type(session, "\\vc use system");

            assertThat(root.query(create.formatted(right + "127.0.0.1:" + port)))
                    .contains(created);
            assertThat(extended(root, create.formatted(right + "localhost:" + (port - 1)), "\0\0"))
                    .contains(created);
            assertThat(typist.type(session, create.formatted(right + "[::1]:" + (port + 2))))
                    .isEqualTo(created);
            assertThat(root.query(create.formatted("u@localhost:" + port + "?password=hush+1%2B@")))
                    .contains(created);

            assertThat(root.query(create.formatted("u:hush-wrong@127.0.0.1:" + port)))
                    .contains("28P01");
            assertThat(root.query(create.formatted("u:hush%zz@127.0.0.1:" + port)))
                    .contains("invalid replication URI");
            assertThat(extended(root, "CREATE EXTERNAL CONNECTION c AS $1", "\0\1\0\0\0\4hush"))
                    .contains("42601");
            for (String elsewhere :
                    List.of("127.0.0.1:" + (port + 3), "n1", "source.invalid:" + port)) {
                assertThat(root.query(create.formatted(right + elsewhere)))
                        .contains("no such host");
            }
        }

        assertThat(Files.readString(recording, ISO_8859_1))
                .contains("u:stand-in-")
                .doesNotContain("hush");
        replay(recording);
    }

    /** @param parameters their count, then the length and the bytes of each */
    private static String extended(RawClient client, String sql, String parameters)
            throws IOException {
        client.send(RawClient.message('P', "\0" + sql + "\0\0\0"));
        client.send(RawClient.message('B', "\0\0\0\0" + parameters + "\0\0"));
        client.send(RawClient.message('E', "\0\0\0\0\0"));
        client.send(RawClient.message('S', ""));
        return client.answers();
    }
}
