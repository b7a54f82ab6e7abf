package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.gateway.recording.RecordedSession;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.testkit.WireClient;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

@Timeout(120)
class LocalSocketTest {
    /** As a demo with passwords has them. */
    private static final String RULES = "SET CLUSTER SETTING"
            + " server.host_based_authentication.configuration ="
            + " 'host all all all scram-sha-256; local all root trust'";

    @TempDir
    Path folder;

    @Test
    void when_rootComesOverAUnixSocket_then_noPasswordIsAsked() throws Exception {
        SessionPlan plan = new SessionPlan(
                "test",
                "",
                Sessions.SCENARIO,
                1,
                "demoapp",
                List.of(new SessionPlan.Statement("demoapp", RULES)));
        InetAddress host = InetAddress.getLoopbackAddress();
        Ports ports = Ports.free(host, 14_000, 3);
        Path sockets = folder.resolve("sockets");
        Endpoints endpoints =
                new Endpoints(ports, Optional::empty, Optional.of(sockets), Optional.empty());
        Path file = sockets.resolve(".s.PGSQL." + ports.of("n2"));
        Path recording = folder.resolve("session");
        try (LiveSession session = new LiveSession(plan, endpoints, recording, Sessions.SILENT)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            try (WireClient local = new WireClient(file)) {
                local.start("demoapp");
                assertThat(local.query("SELECT current_user")).containsExactly("root", "SELECT 1");
            }
            try (WireClient remote = new WireClient(host, ports.of("n2"))) {
                assertThatThrownBy(() -> remote.start("demoapp")).hasMessageContaining("proof");
            }
            assertThat(session.isPaused()).isFalse();
        }
        assertThat(sockets).isEmptyDirectory();
        // The way in is recorded, too, or the replay would be asked for a password.
        try (Replay replay = new Replay(RecordedSession.read(recording))) {
            while (replay.hasNext()) {
                replay.step();
            }
        }
    }
}
