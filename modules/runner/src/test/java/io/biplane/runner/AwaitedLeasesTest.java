package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.result.Lane;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;

/** Whose descriptor lease a step's statement waits for, and until when, is in a lane. */
class AwaitedLeasesTest {
    private static final String SCENARIO = """
            scenario: two tables are dropped
            horizon: %ds
            clusters:
              east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } }
              west: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } }
            timeline:
              - { at: 0s, sql: { virtual_cluster: east.main, statement: "CREATE TABLE t (k INT8)" } }
              - { at: 1s, sql: { virtual_cluster: east.main, statement: "CREATE TABLE u (k INT8)" } }
              - { at: 3s, sql: { virtual_cluster: east.main, statement: "DROP TABLE t" } }
              - { at: 4s, sql: { virtual_cluster: east.main, statement: "DROP TABLE u" } }
              - { at: 2s, for: %ds, stall_actor: { node: east.n3, actor: virtual-clusters/main } }
              - { at: %ds, kill: east.n1 }
            lockstep: true
            """;

    @TempDir
    private Path folder;

    /**
     * Both statements run on n1, which is killed in the end. Times are whole seconds; n3 has
     * renewed its lease of 40 s when it started, shortly before zero.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            8  |  1 |  7 |
            8  |  4 |  7 | east.n3 for main from 3 to 6: is released
            8  |  5 |  5 | east.n3 for main from 3 to 5:
            44 | 41 | 42 | east.n3 for main from 3 to 38: has run out
            """)
    void when_aServerIsStuck_then_oneStretchLastsAsLongAsAnybodyWaits(
            int horizon, int stuckFor, int killedAt, String stretch) throws Exception {
        List<Lane> lanes = ScenarioRuns.text(
                        SCENARIO.formatted(horizon, stuckFor, killedAt), 1, folder)
                .variants()
                .get(0)
                .course()
                .lanes();

        assertThat(lanes.stream()
                        .filter(lane -> lane.kind() == Lane.Kind.DESCRIPTOR_LEASE)
                        .flatMap(lane -> lane.segments().stream().map(wait -> words(lane, wait))))
                .containsExactlyElementsOf(stretch == null ? List.of() : List.of(stretch));
    }

    private static String words(Lane lane, Lane.Segment wait) {
        return "%s from %d to %d: %s"
                .formatted(
                        lane.subject(),
                        wait.fromNanos() / 1_000_000_000L,
                        wait.untilNanos() / 1_000_000_000L,
                        wait.detail())
                .strip();
    }
}
