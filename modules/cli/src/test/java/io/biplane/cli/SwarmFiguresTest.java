package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** A swarm's summary counts what has happened, under the name of what made it happen. */
class SwarmFiguresTest {
    @TempDir
    private Path folder;

    private String summary(String timeline) throws Exception {
        Files.writeString(folder.resolve("a.yaml"), """
                scenario: one node under a light load
                horizon: 6s
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
                timeline: [%s]
                """.formatted(timeline));
        Session session =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        assertThat(session.runIn(folder, "swarm ./a.yaml --seeds 1..1 --repeat 0 --jobs 1"))
                .as(session.err())
                .isZero();
        return Files.readString(folder.resolve("store/latest/summary.json"));
    }

    @Test
    void an_outage_by_a_restart_is_none_before_the_first_fault() throws Exception {
        assertThat(summary("{ at: 1s, restart: n1 }")).contains("during restart");
    }

    /** No power is lost, so nothing tears. */
    @Test
    void no_change_counts_as_seen_during_a_fault_without_effect() throws Exception {
        assertThat(
                        summary(
                                "{ at: 0s, torn_tail: n1, for: 5s }, { at: 0s, pause: n1, for: 4s }, { at: 5500ms, mark: end }"))
                .contains("\"torn_tail\" : 0")
                .doesNotContain("\"torn_tail\" : 1");
    }
}
