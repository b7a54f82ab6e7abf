package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.ScenarioEngine;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/** What a command has found is told when its files cannot be written, and earlier ones stay. */
class FullDiskTest {
    private static final Path FULL = Path.of("/dev/full");
    private static final String NO_ROOM = ": No space left on device; make room, or ";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeScenario() throws IOException {
        Assumptions.assumeTrue(Files.exists(FULL), "Linux has a device that is always full");
        Files.writeString(folder.resolve("still.yaml"), """
                scenario: still
                horizon: 3s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 5 } }
                timeline: [{ at: 1s, pause: n1, for: 1500ms }]
                expect: { overall: { kv.unavailable: < 1s } }
                """);
    }

    /** The file that takes this one's place when it is whole finds no room. */
    private void leaveNoRoomFor(String name) {
        Path file = folder.resolve(name);
        try {
            Files.createSymbolicLink(file.resolveSibling("." + file.getFileName() + ".new"), FULL);
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
    }

    /** The disk fills up with the first run. */
    private Session withoutRoomFor(String name) {
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        AtomicBoolean isFull = new AtomicBoolean();
        return new Session().with((request, observer) -> {
            if (!isFull.getAndSet(true)) {
                leaveNoRoomFor(name);
            }
            return real.run(request, observer);
        });
    }

    @Test
    void a_run_tells_its_verdict() {
        Session session = withoutRoomFor("store/current/report.html");

        assertThat(session.runIn(folder, "run ./still.yaml -q -o ./store")).isEqualTo(2);

        assertThat(session.out())
                .contains("FAILED", "biplane replay")
                .doesNotContain("report.html");
        assertThat(session.err()).contains("report.html" + NO_ROOM);
        assertThat(folder.resolve("store/current/results.json")).exists();
    }

    @Test
    void a_sweep_tells_its_summary() {
        Session session = withoutRoomFor("store/current/summary.json");

        assertThat(session.runIn(folder, "run ./still.yaml -q --seeds 1..2 -o ./store"))
                .isEqualTo(2);

        assertThat(session.out()).contains("2 seeds in", "worst   seed");
        assertThat(session.err()).contains("summary.json" + NO_ROOM);
        assertThat(folder.resolve("store/current/seeds.tsv")).exists();
    }

    @Test
    void a_past_run_keeps_its_report_and_is_explained() throws IOException {
        new Session().runIn(folder, "run ./still.yaml -q -o ./store");
        String before = Files.readString(folder.resolve("store/latest/report.html"));
        leaveNoRoomFor("store/latest/report.html");
        leaveNoRoomFor("store/latest/explained.html");
        Session report = new Session();
        Session explain = new Session();

        assertThat(report.runIn(folder, "report ./store/latest")).isEqualTo(2);
        assertThat(explain.runIn(folder, "explain ./store/latest")).isZero();

        assertThat(report.err()).contains("report.html" + NO_ROOM);
        assertThat(folder.resolve("store/latest/report.html")).hasContent(before);
        assertThat(explain.err()).contains("explained.html" + NO_ROOM);
        assertThat(explain.out()).contains("stood still").doesNotContain("explained.html");
    }

    @Test
    void blame_tells_its_table() {
        Session session = new Session();

        assertThat(session.runIn(folder, "blame ./still.yaml --moments 1 --futures 1 -o " + FULL))
                .isEqualTo(2);

        assertThat(session.out()).contains("1 of 1", "events ").doesNotContain("picture ");
        assertThat(session.err()).contains(FULL + NO_ROOM);
    }

    @Test
    void shrink_prints_its_scenario_and_leaves_the_last_one() throws IOException {
        Path earlier =
                Files.writeString(folder.resolve("small.yaml"), "# Shrunk by biplane: earlier");
        Session session = withoutRoomFor("small.yaml");

        assertThat(
                        session.runIn(
                                folder,
                                "shrink ./still.yaml --jobs 1 -o ./small.yaml --set explore_interleavings=true --set network.loss=0.1%"))
                .isEqualTo(2);

        assertThat(session.out())
                .startsWith("# Shrunk by biplane: kv.unavailable < 1s")
                .contains("pause")
                .as("a bound needs no chance")
                .doesNotContain("explore_interleavings", "loss");
        assertThat(session.err()).contains("small.yaml" + NO_ROOM);
        assertThat(earlier).hasContent("# Shrunk by biplane: earlier");
    }

    @Test
    void a_table_that_is_interrupted_at_once_leaves_the_last_one() throws IOException {
        Path earlier = Files.writeString(folder.resolve("table.csv"), "earlier");
        Session session = new Session();
        session.interruption().signal();

        assertThat(session.runIn(folder, "failover --csv ./table.csv")).isEqualTo(130);

        assertThat(earlier).hasContent("earlier");
    }

    @Test
    @Tag("slow")
    void output_that_is_lost_is_an_error() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "version")
                .redirectOutput(FULL.toFile())
                .start();

        assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("cannot write to standard output");
        assertThat(process.waitFor()).isEqualTo(2);
    }
}
