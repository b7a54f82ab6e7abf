package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.gateway.recording.RecordedSession;
import io.biplane.gateway.recording.SessionPlan;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A rewind undoes what came after its target, and leaves a recording of the new history. */
@Timeout(120)
class RewindTest {
    private final Sessions.Typist typist = new Sessions.Typist();
    private final Ports ports = Ports.free(InetAddress.getLoopbackAddress(), 24_700, 3);

    @TempDir
    private Path folder;

    RewindTest() throws IOException {}

    private Path recording() {
        return folder.resolve("session");
    }

    private LiveSession start() throws IOException {
        SessionPlan plan = new SessionPlan(
                "test",
                "",
                Sessions.SCENARIO,
                1,
                "demoapp",
                List.of(),
                Optional.of(
                        Files.createDirectory(folder.resolve("io")).toRealPath().toString()),
                Optional.empty());
        return new LiveSession(
                plan,
                List.of(Endpoints.plain(ports)),
                recording(),
                Optional.of(folder.resolve("logs")),
                typist);
    }

    /** Skips ahead and returns a moment in the skipped time, such as {@code 1.25s}. */
    private String moment(LiveSession session) throws InterruptedException {
        String moment = typist.type(session, "\\time run 100ms").split(",", -1)[0];
        typist.type(session, "\\time run 100ms");
        return moment;
    }

    /** Replays to the end, which checks every digest, and returns the prompt's answers. */
    private List<String> replay() {
        List<String> answers = new ArrayList<>();
        try (Replay replay = new Replay(RecordedSession.read(recording()))) {
            replay.onConsole(output -> answers.add(output.text()));
            while (replay.hasNext()) {
                replay.step();
            }
        }
        return answers;
    }

    @Test
    void when_aSessionIsRewound_then_aKillAndAnInsertAreUndone_and_theRecordingReplays()
            throws Exception {
        try (LiveSession session = start();
                RawClient early = new RawClient(ports.of("n1"), "root")) {
            early.untilReady();
            early.query("CREATE TABLE t (k INT PRIMARY KEY, v TEXT)");
            early.query("INSERT INTO t VALUES (1, 'kept')");
            typist.type(session, "CREATE USER ada WITH PASSWORD 'lovelace'");
            typist.type(
                    session,
                    "SET CLUSTER SETTING server.host_based_authentication.configuration"
                            + " = 'host all ada all scram-sha-256; host all root all trust'");
            typist.type(session, "\\time run 3s");
            early.query("BEGIN");
            early.query("INSERT INTO t VALUES (3, 'open')");
            String moment = moment(session);
            early.query("INSERT INTO t VALUES (2, 'abandoned')");
            assertThat(early.query("COMMIT")).contains("COMMIT");
            typist.type(session, "\\fault kill n3");
            typist.type(session, "\\time x2");
            moment(session);

            assertThat(typist.type(session, "\\time rewind to " + moment))
                    .matches(
                            "rewound to [\\d.]+s; closed 1 client connection; time is running at x2");

            moment(session);
            assertThatThrownBy(() -> early.query("SELECT 1")).isInstanceOf(IOException.class);
            try (RawClient late = new RawClient(ports.of("n3"), "root");
                    RawClient ada = new RawClient(ports.balanced(), "ada")) {
                assertThat(ada.prove(ada.challenge(), "lovelace")).isTrue();
                late.untilReady();
                // The transaction that was open at the target has released its lock.
                assertThat(late.query("INSERT INTO t VALUES (3, 'different')"))
                        .contains("INSERT 0 1");
                assertThat(late.query("SELECT v FROM t"))
                        .contains("kept", "different")
                        .doesNotContain("abandoned", "open");
            }

            typist.type(session, "\\fault kill n2");
            moment = moment(session);
            typist.type(session, "\\fault restart n2");
            typist.type(session, "\\time run 3s");
            typist.type(session, "\\time pause");
            assertThat(typist.type(session, "\\time rewind to " + moment))
                    .contains("time is paused");
            assertThat(typist.type(session, "\\time")).isEqualTo(moment + ", paused");
            assertThatThrownBy(() -> new RawClient(ports.of("n2"), "root"))
                    .isInstanceOf(ConnectException.class);
        }

        assertThat(replay())
                .anyMatch(text -> text.contains("kill n2"))
                .noneMatch(text -> text.contains("kill n3") || text.contains("restart n2"));
        assertThat(Files.readString(recording(), StandardCharsets.ISO_8859_1))
                .contains("different")
                .doesNotContain("abandoned", "lovelace");
        assertThat(Files.getPosixFilePermissions(recording()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void when_aRewindReplaysABackup_then_noRealFileIsWrittenAgain() throws Exception {
        Path io = folder.resolve("io");
        try (LiveSession session = start()) {
            typist.type(session, "\\time x20");
            assertThat(typist.type(
                            session,
                            "\\vc in system BACKUP VIRTUAL CLUSTER demoapp INTO 'nodelocal://1/b'"))
                    .contains("succeeded");
            String moment = moment(session);
            Files.move(io.resolve("b"), io.resolve("moved"));
            assertThat(typist.type(session, "\\time rewind to " + moment)).startsWith("rewound");
            moment(session);
            assertThat(io.resolve("b")).doesNotExist();
            assertThat(typist.type(session, "\\vc in system SHOW BACKUPS IN 'nodelocal://1/moved'"))
                    .contains("(1 row)");
        }
        assertThat(Files.readString(folder.resolve("logs/n1.log")))
                .containsOnlyOnce("node.booted")
                .containsOnlyOnce("job.started")
                .doesNotContain("host.kill")
                .containsSubsequence("session rewound", "session.opened");
        assertThat(replay()).anyMatch(text -> text.contains("(1 row)"));
    }

    @Test
    void when_aRewindIsRefusedOrFails_then_theSessionGoesOnUnchanged() throws Exception {
        try (LiveSession session = start();
                RawClient client = new RawClient(ports.of("n1"), "root")) {
            client.untilReady();
            client.query("CREATE TABLE t (k INT PRIMARY KEY)");
            assertThat(typist.type(session, "\\time rewind")).contains("the target is missing");
            assertThat(typist.type(session, "\\time rewind 30")).contains("'30' is not a target");
            assertThat(typist.type(session, "\\time rewind 2h")).contains("has run for only");
            assertThat(typist.type(session, "\\time rewind to 2h")).contains("is not in the past");

            // The new recording cannot be written, which shows only after the replay.
            Path obstacle = folder.resolve(".session." + ProcessHandle.current().pid());
            Files.createDirectories(obstacle.resolve("in the way"));
            assertThat(typist.type(session, "\\time rewind to 0s"))
                    .startsWith("not rewound: cannot replace");

            assertThat(client.query("INSERT INTO t VALUES (7)")).contains("INSERT 0 1");
            assertThat(typist.type(session, "SELECT k + 1 AS eight FROM t")).contains("8");
        }
        assertThat(replay()).anyMatch(text -> text.contains("eight"));
    }
}
