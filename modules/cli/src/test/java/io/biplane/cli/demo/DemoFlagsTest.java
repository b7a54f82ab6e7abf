package io.biplane.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;
import io.biplane.search.process.Interruption;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

class DemoFlagsTest {
    @TempDir
    Path folder;

    private static void assertRefused(String reason, String... arguments) {
        Session session = new Session();
        assertThat(session.run(arguments)).isEqualTo(2);
        assertThat(session.err()).contains(reason);
    }

    @Test
    void when_aFlagAsksForWhatCannotBe_then_itSaysWhy() {
        assertRefused("--nodes 0", "demo", "--nodes", "0");
        assertRefused("is no locality", "demo", "--demo-locality", "here", "-e", "SELECT 1");
        assertRefused("there is no such file", "demo", "--scenario", "none.yaml");
        assertRefused("--sql-port has to be 2 or more", "demo", "--sql-port", "0");
        assertRefused(
                "192.0.2.1 is no address of this machine", "demo", "--listen-host", "192.0.2.1");
        assertRefused("add --standby", "demo", "--standby-release", "25.2");
        assertRefused(
                "--scenario defines the clusters", "demo", "--standby", "--scenario", "a.yaml");
        assertRefused(
                "--standby-sql-port has to be 2", "demo", "--standby", "--standby-sql-port", "1");
        assertRefused(
                "--release 22.1 is not a simulated release; choose one of 23.2, ",
                "demo",
                "--release",
                "22.1");
    }

    @Test
    void when_nothingIsVirtualized_then_statementsGoToTheSystem() {
        Session session = new Session();
        int code = session.run(
                "demo",
                "--insecure",
                "--nodes",
                "1",
                "--no-virtualized",
                "-e",
                "\\vc ls",
                "-e",
                "\\q");
        assertThat(code).as(session.err()).isZero();
        assertThat(session.out()).contains("system").contains("(1 row)");
    }

    @Test
    void a_global_demo_has_the_vendors_zones_and_clients_in_each_region() {
        Session session = new Session();
        int code = session.run(
                "demo",
                "--insecure",
                "--global",
                "--nodes",
                "3",
                "--with-load",
                "-e",
                "\\time max",
                "-e",
                "\\demo ls",
                "-e",
                "\\load start");
        assertThat(code).as(session.err()).isZero();
        assertThat(session.out())
                .containsSubsequence("us-east1-b", "us-west1-a", "europe-west1-b")
                .contains("18 clients send 30 operations a second");
    }

    /** The timeline runs while one watches, and the recording of it all is replayed. */
    @Test
    @Tag("slow")
    void when_aScenarioIsServed_then_itsStepsHappenAndAreReplayed() throws IOException {
        Path scenario = Files.writeString(folder.resolve("story.yaml"), """
                scenario: a short story
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 20/s } }
                timeline: [ { at: 2s, drain: n3 } ]
                """);
        Path recording = folder.resolve("story.session");
        Session session = new Session();
        int code = session.run(
                "demo",
                "--scenario",
                scenario.toString(),
                "--record",
                recording.toString(),
                "-e",
                "\\time run 8s",
                "-e",
                "\\demo ls");
        assertThat(code).as(session.err()).isZero();
        assertThat(session.out()).contains("--- 2.0s drain n3 ---").contains("drained");

        Session replay = new Session();
        assertThat(replay.run("replay", recording.toString())).as(replay.err()).isZero();
        assertThat(replay.out()).contains("--- 2.0s drain n3 ---").contains("drained");
        assertThat(replay.err()).contains("equal to the recorded one");

        Session early = new Session();
        assertThat(early.run("replay", recording.toString(), "--until", "1s")).isZero();
        assertThat(early.out()).doesNotContain("drain n3 ---");

        Session stepped = new Session();
        int steppedCode = stepped.run(
                "replay", recording.toString(), "--step", "--from", "1.9999s", "--until", "2s");
        assertThat(steppedCode).as(stepped.err()).isZero();
        assertThat(stepped.out()).containsPattern("output +console .*drain n3 ---");

        Session back = new Session().with("BIPLANE_TTY", "01").withInput("\nb\nq\n");
        assertThat(back.run("replay", recording.toString(), "--step")).isZero();
        List<String> events = back.out()
                .lines()
                .filter(line -> line.matches(".*\\.\\d{9}s .*"))
                .toList();
        assertThat(events).hasSize(3).endsWith(events.get(0));
    }

    /** Whoever has stopped time can still type, above all that it shall go on. */
    @Test
    void when_aStatementIsTypedWhileTimeIsPaused_then_thePromptComesBack() {
        Session session = new Session()
                .withInput(
                        "\\time pause\nSELECT 42 AS answer\n\\time resume\nSELECT 43 AS answer\n");
        assertThat(session.run("demo")).as(session.err()).isZero();
        assertThat(session.out())
                .containsSubsequence("paused", "\\time resume", "42", "(1 row)", "43", "(1 row)");
    }

    @Test
    void when_aTransactionIsBegunAtThePrompt_then_nothingBehindItIsCarriedOut() {
        Session session = new Session();
        assertThat(session.run("demo", "--nodes", "1", "-e", "BEGIN", "-e", "SELECT 41 + 1"))
                .isEqualTo(1);
        assertThat(session.out()).contains("BEGIN does nothing here").doesNotContain("(1 row)");
    }

    @Test
    @Tag("slow")
    void when_linesAreTypedWhileTimeIsPaused_then_eachKnowsOfThoseBefore() {
        Session session = new Session().withInput("""
                \\fault move_node: { node: n1, to: n4 }
                \\time run 15s
                \\time pause
                CREATE TABLE t (k INT PRIMARY KEY)
                INSERT INTO t VALUES (7)
                \\demo add
                \\demo add
                \\time run 5s
                \\fault pause n2
                \\time run 10ms
                \\q
                """);
        assertThat(session.run("demo", "--nodes", "3")).as(session.err()).isZero();
        assertThat(session.out())
                .contains("INSERT 0 1", "over: add_node n5", "no machine is left", "pause n2")
                .doesNotContain("over: pause");
    }

    @Test
    void when_theUserPressesCtrlC_then_theDemoEndsThoughNothingWasTyped() throws Exception {
        CountDownLatch asked = new CountDownLatch(1);
        try (PipedOutputStream keyboard = new PipedOutputStream()) {
            InputStream in = new PipedInputStream(keyboard) {
                @Override
                public synchronized int read(byte[] bytes, int from, int length)
                        throws IOException {
                    asked.countDown();
                    return super.read(bytes, from, length);
                }
            };
            Session session = new Session().withInput(in);
            FutureTask<Integer> demo = new FutureTask<>(() -> session.run("demo"));
            new Thread(demo).start();
            assertThat(asked.await(120, TimeUnit.SECONDS)).isTrue();
            assertThat(session.interruption().signal()).isEqualTo(Interruption.Effect.WILL_END);
            assertThat(demo.get(60, TimeUnit.SECONDS)).isEqualTo(130);
        }
    }

    /** No first heartbeat has landed by then. */
    @Test
    void nodes_are_live_from_the_first_command_on_and_help_is_a_command() {
        Session session = new Session();

        assertThat(session.run("demo", "-e", "\\demo ls", "-e", "\\?"))
                .as(session.err())
                .isZero();
        assertThat(session.out())
                .containsPattern("n1 .* live ")
                .contains("\\fault")
                .doesNotContain("unavailable");
    }

    @Test
    @Timeout(60)
    void when_aLineNeedsTimeThatIsPaused_then_theCommandSaysSoAndEnds() {
        Session session = new Session();

        int code = session.run("demo", "--nodes", "1", "-e", "\\time pause", "-e", "SELECT 1");

        assertThat(code).isEqualTo(1);

        assertThat(session.out()).contains("time is paused");
    }

    @Test
    void when_theLoadOfAFileEnds_then_thatIsTold() throws IOException {
        Path scenario = Files.writeString(folder.resolve("brief.yaml"), """
                scenario: brief
                clusters: { east: { nodes: 1, replication: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                horizon: 1s
                """);
        Session session = new Session();

        session.run("demo", "--scenario", scenario.toString(), "-e", "\\time run 2s");

        assertThat(session.out()).contains("load kv has ended");
    }

    @Test
    @Tag("slow")
    void when_aDemoHasALoad_then_itOutlastsAScenariosMinute() {
        Session session = new Session();

        int code = session.run("demo", "--nodes", "1", "--with-load", "-e", "\\time run 61s");

        assertThat(code).as(session.err()).isZero();
        assertThat(session.out()).doesNotContain("has ended");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT nonsense", "\\fault kill: n9"})
    void when_aLineFails_then_theRestIsLeftOutAndTheCodeSaysSo(String line) {
        Session session = new Session();

        int code = session.run("demo", "--nodes", "1", "-e", line, "-e", "SELECT 'behind'");

        assertThat(code).as(session.err()).isEqualTo(1);
        assertThat(session.out()).isNotBlank().doesNotContain("behind");
    }

    @Test
    void when_aFileIsInTheWay_then_itStaysAsItWas() throws IOException {
        String mine = Files.writeString(folder.resolve("mine.yaml"), "scenario: mine\n")
                .toString();
        String nowhere = folder.resolve("no/such").toString();
        for (String flag : new String[] {"--record", "--listening-url-file"}) {
            assertRefused(
                    "would replace something else",
                    "demo",
                    "--insecure",
                    flag,
                    mine,
                    "-e",
                    "SELECT 1");
            assertRefused(
                    flag + ": cannot write " + nowhere,
                    "demo",
                    "--insecure",
                    flag,
                    nowhere,
                    "-e",
                    "SELECT 1");
        }
        Session session = new Session();

        session.run("demo", "--insecure", "--nodes", "1", "-e", "\\record " + mine);

        assertThat(session.err()).contains("it is there already, and no recording");
        assertThat(Path.of(mine)).hasContent("scenario: mine");
    }
}
