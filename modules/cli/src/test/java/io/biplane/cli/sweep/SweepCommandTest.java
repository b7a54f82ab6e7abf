package io.biplane.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Background;
import io.biplane.cli.Session;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

final class SweepCommandTest {
    private static final String PAUSE = """
            scenario: a <pause>
            clusters: { e: { nodes: 1, storage: heap } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s } }
            timeline: [{ at: 1s, id: still, pause: n1, for: 100ms }]
            horizon: 3s
            expect:
              during still: { kv.max: < 500ms }
            """;

    @TempDir
    private Path folder;

    private final Session session = new Session();

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(folder.resolve("pause.yaml"), PAUSE);
    }

    private int sweep(String out, String values, String... more) {
        return session.run(Stream.concat(
                        Stream.of(
                                "sweep",
                                folder.resolve("pause.yaml").toString(),
                                "--seeds",
                                "1..2",
                                "--vary",
                                "timeline.still.for=" + values,
                                "--out",
                                folder.resolve(out).toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private String read(String path) throws IOException {
        return Files.readString(folder.resolve(path));
    }

    @Test
    void each_value_keeps_the_sql_files_that_it_ran() throws IOException {
        Files.writeString(folder.resolve("a.sql"), "SELECT 11");
        Files.writeString(folder.resolve("b.sql"), "SELECT 22");

        assertThat(session.run(
                        "sweep",
                        folder.resolve("pause.yaml").toString(),
                        "--seeds=1",
                        "--vary=setup=a.sql,b.sql",
                        "--out=" + folder.resolve("a")))
                .as(session.err())
                .isZero();

        assertThat(read("a/latest/value-1/source.yaml")).contains("SELECT 11");
        assertThat(read("a/latest/value-2/source.yaml")).contains("SELECT 22");
    }

    @Test
    void the_values_that_pass_are_named_and_the_metric_grows_with_the_value() throws IOException {
        assertThat(sweep("a", "200ms..800ms:200ms")).as(session.err()).isZero();

        assertThat(session.out())
                .containsIgnoringWhitespaces(
                        "2 of 4 values of timeline.still.for pass with every seed: 200ms, 400ms. The smallest that passes is 200ms, the largest 400ms. With 600ms, 800ms, this fails: kv.max < 500ms during still.")
                .containsPattern("800ms +0 of 2 +.*kv.max < 500ms during still")
                .contains("--set timeline.still.for=600ms");
        List<List<String>> rows = read("a/latest/sweep.csv")
                .lines()
                .map(line -> List.of(line.split(",")))
                .toList();
        int median = rows.getFirst().indexOf("kv.max < 500ms during still median");
        for (int i = 1; i <= 4; i++) {
            assertThat(Double.parseDouble(rows.get(i).get(median)))
                    .isBetween(0.2 * i - 0.11, 0.2 * i + 0.02);
        }
        assertThat(read("a/latest/sweep.html"))
                .contains("a &lt;pause&gt;", "<svg", "value-4/summary.html");
        assertThat(folder.resolve("a/latest/value-4/summary.html")).exists();
        assertThat(read("a/index.html")).contains("sweep.html");
    }

    @Test
    void a_sweep_fails_if_no_value_passes() {
        assertThat(sweep("a", "1s", "--format", "json")).as(session.err()).isEqualTo(1);
        assertThat(session.out()).startsWith("{").contains("\"verdict\" : \"failed\"");
    }

    @Test
    void one_invalid_value_stops_the_sweep_before_any_run() {
        assertThat(sweep("a", "1s,soon")).isEqualTo(4);
        assertThat(session.err()).contains("timeline.still.for=soon");
        assertThat(folder.resolve("a")).doesNotExist();
    }

    @Test
    @Tag("slow")
    @Timeout(600)
    void a_worker_makes_the_same_runs() throws Exception {
        String address;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        String[] worker = {"worker", "--join", address, "--jobs=1", "--out=" + folder.resolve("w")};
        try (Background _ = new Background(new Session(), worker)) {
            assertThat(sweep("remote", "200ms,800ms", "--jobs", "0", "--bind", address))
                    .as(session.err())
                    .isZero();
        }
        sweep("local", "200ms,800ms");

        assertThat(read("remote/latest/value-2/seeds.tsv"))
                .isEqualTo(read("local/latest/value-2/seeds.tsv"));
        assertThat(read("remote/latest/sweep.csv")).isEqualTo(read("local/latest/sweep.csv"));
    }
}
