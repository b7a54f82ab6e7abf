package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** The history of a run does not show lost writes that clients overwrote after the failover. */
class CheckFailoverTest {
    @Test
    void when_lostWritesWereOverwritten_then_checkDoesNotPassTheFolder(@TempDir Path folder)
            throws Exception {
        Path file = Files.writeString(folder.resolve("overwritten.yaml"), """
                scenario: overwritten
                clusters: { east: { nodes: 1, storage: heap }, west: { nodes: 1, storage: heap } }
                streams: { dr: { from: east.main, to: west.main } }
                load:
                  kv: { cluster: east, workload: kv, clients: 2, rate: 5/s, read_percent: 0, keys: 2 }
                timeline:
                  - { at: 8s, power_off: east.all_nodes }
                  - { at: 9s, failover: dr }
                horizon: 22s
                expect: { always: [no_lost_writes(kv)] }
                """);
        Path out = folder.resolve("runs");
        assertThat(new Session()
                        .run("run", file.toString(), "--seed", "1", "--out", out.toString()))
                .isEqualTo(1);
        Path run = out.resolve("latest");

        Session check = new Session();
        assertThat(check.run("check", run.toString())).as(check.out()).isEqualTo(1);
        assertThat(check.out()).contains("a failover lost");

        Files.delete(run.resolve("results.json"));
        Session withoutResults = new Session();
        assertThat(withoutResults.run("check", run.toString()))
                .as(withoutResults.out())
                .isEqualTo(3);
    }
}
