package io.biplane.bench.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Main;
import io.biplane.testkit.ChildJvm;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The swarm gate of this project's own build: the two scenarios that look for any bug hold without
 * one, every kind of their faults takes effect, and the canaries are found. A number of seeds and
 * no budget, so that a slow machine comes to the same verdict.
 *
 * <p>Seen to fail with seeds 1 and 5 of the dense scenario while rows were compared with what the
 * replicas of an ended process remembered.
 */
class SwarmGateTest {
    @Test
    void the_scenarios_that_look_for_bugs_find_none(@TempDir Path folder) throws Exception {
        Path printed = folder.resolve("printed.txt");
        int code = ChildJvm.of(
                        Main.class,
                        List.of("-Xmx2g", "-XX:TieredStopAtLevel=1"),
                        List.of(
                                "swarm",
                                "../../scenarios/faults/standard.yaml",
                                "src/main/resources/dense.yaml",
                                "--seeds=1..10",
                                "--gate",
                                "--repeat=0",
                                "--out=" + folder.resolve("store")))
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start()
                .waitFor();
        assertThat(Files.readString(printed)).contains("HELD  20 of 20 runs");
        assertThat(code).isZero();
        assertThat(folder.resolve("store/latest/summary.html"))
                .content()
                .contains("Outages by phase", "<td>during kill</td>");
    }
}
