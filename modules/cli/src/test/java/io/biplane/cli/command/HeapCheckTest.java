package io.biplane.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** The tests' own heap is a few gigabytes. */
class HeapCheckTest {
    @TempDir
    private Path folder;

    private final Session session = new Session();

    private int lint(int ranges) throws Exception {
        Path file = Files.writeString(folder.resolve("many.yaml"), """
                scenario: many ranges
                clusters:
                  e:
                    nodes: 3
                    virtual_clusters:
                      idle: {}
                      main: { ranges: %d }
                load: { a: { workload: kv }, b: { workload: kv } }
                horizon: 1s
                """.formatted(ranges));
        return session.run("lint", file.toString());
    }

    @Test
    void lint_rejects_ranges_that_cannot_fit_and_names_the_option() throws Exception {
        assertThat(lint(100_000)).isEqualTo(4);
        assertThat(session.err())
                .contains("many.yaml:7:7", "600003 replicas", "BIPLANE_JAVA_OPTS=-Xmx43g");
    }

    private int lint(String load, String horizon) throws Exception {
        Path file = Files.writeString(folder.resolve("big.yaml"), """
                scenario: a large load
                clusters: { e: {} }
                load: { a: { workload: kv, read_percent: 0, %s } }
                horizon: %s
                """.formatted(load, horizon));
        return session.run("lint", file.toString());
    }

    @Test
    void lint_rejects_real_values_that_cannot_fit_and_accepts_declared_ones() throws Exception {
        assertThat(lint("rate: 5/s, value_size: 1MB", "3h")).isEqualTo(4);
        assertThat(session.err()).contains("big.yaml:3:9", "GB of heap", "'declared: true'");
        assertThat(lint("rate: 5/s, value_size: 1MB, declared: true", "3h")).isZero();
        assertThat(session.out()).containsPattern("ok, 1 variant\\(s\\), about .* MB of heap");
    }

    @Test
    void lint_warns_of_a_run_above_ten_minutes() throws Exception {
        assertThat(lint("rate: 500/s", "80m")).isZero();
        assertThat(session.err()).contains("CPU minutes", "background");
    }

    @Test
    void lint_accepts_ranges_that_fit() throws Exception {
        assertThat(lint(1_000)).isZero();
    }
}
