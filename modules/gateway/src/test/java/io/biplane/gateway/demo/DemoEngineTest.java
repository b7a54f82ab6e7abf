package io.biplane.gateway.demo;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;

import io.biplane.gateway.recording.RecordedSession;
import io.biplane.runner.live.DemoRequest;
import io.biplane.runner.live.Terminal;
import io.biplane.sqlserver.session.SessionActor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What {@code biplane demo -e} prints and records. */
@Timeout(300)
class DemoEngineTest {
    @TempDir
    Path folder;

    /** Runs a demo of one node with seed 1 and returns what it printed. */
    private String demo(String recording, String... lines) {
        DemoRequest request = new DemoRequest(
                "test",
                "demo --nodes 1 -e " + String.join(" -e ", lines),
                new DemoRequest.Cluster(
                        Optional.empty(),
                        1,
                        DemoRequest.Layout.DEMOAPP,
                        List.of(),
                        false,
                        false,
                        1,
                        Optional.empty(),
                        Optional.empty(),
                        new DemoRequest.Restrictions(false, false)),
                new DemoRequest.Access(
                        "127.0.0.1",
                        List.of(new DemoRequest.FirstPorts(17_000, 17_100)),
                        17_099,
                        Optional.of("demo"),
                        new DemoRequest.Files(
                                Optional.empty(),
                                Optional.of(folder),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(folder.resolve("logs")))),
                List.of(lines),
                Optional.of(folder.resolve(recording)));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        new DemoEngine()
                .demo(
                        request,
                        new Terminal(InputStream.nullInputStream(), out, out, false, () -> false));
        return printed.toString(UTF_8);
    }

    @Test
    void when_resultsHaveControlCharacters_then_thePromptEscapesThem() {
        String printed = demo(
                "session",
                "SELECT e'\\x1b[2J\\r\\n\\u009b' AS \"a\u0007\", 1 AS b",
                "SELECT e'\\x1b[2J'::INT");

        assertThat(printed.lines().limit(4))
                .containsExactly(
                        "a\\u0007        b", "----------------", "\\u001b[2J\\r +  1", "\\u009b");
        assertThat(printed.lines().skip(5)).anyMatch(error -> error.contains("\\u001b[2J"));
        assertThat(printed.replace("\n", "")).doesNotContainPattern("\\p{Cc}");
    }

    @Test
    void when_theCommandLineHasAPassword_then_theRecordingHasNot() throws Exception {
        assertThat(demo("session", "CREATE USER ada PASSWORD 'hush'")).contains("CREATE ROLE");

        assertThat(Files.readString(folder.resolve("session"), ISO_8859_1))
                .contains("-e CREATE USER ada")
                .doesNotContain("hush");
    }

    @Test
    void when_logsAreAskedFor_then_eachLineIsTaggedOnce_andEarlierLogsAreKept() throws Exception {
        Logger statements = (Logger) LoggerFactory.getLogger(SessionActor.class);
        Level before = statements.getLevel();
        statements.setLevel(Level.INFO);
        try {
            demo(
                    "first",
                    "SET CLUSTER SETTING sql.log.all_statements.enabled = true",
                    "SELECT 'one\ntwo'");
        } finally {
            statements.setLevel(before);
        }
        demo("second", "SELECT 1");

        List<String> lines = Files.readAllLines(folder.resolve("logs/n1.log"));
        assertThat(lines)
                .allMatch(line ->
                        line.matches(" *[\\d.]+ [IWE] \\[(T1,system|T3,demoapp),n1] [^\\[].*"))
                .anyMatch(line -> line.contains("[T3,demoapp,n1] query_execute")
                        && line.contains("'one\\ntwo'"))
                .filteredOn(line -> line.contains("node.booted"))
                .hasSize(2);
    }

    @Test
    void when_twoDemosHaveOneSeedAndPassword_then_theirVerifiersDiffer() {
        demo("first", "SELECT 1");
        demo("second", "SELECT 1");

        assertThat(RecordedSession.read(folder.resolve("first")).plan().setUp())
                .isNotEqualTo(
                        RecordedSession.read(folder.resolve("second")).plan().setUp());
    }
}
