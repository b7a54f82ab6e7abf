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
 * The swarm gate of this project's own build: the four scenarios that look for any bug hold without
 * one, every kind of their faults takes effect, logs are cut, snapshots of Raft and of the journal
 * are made, leases move, a node drains, a version is finalized, and the canaries are found. A
 * number of seeds and no budget, so that a slow machine comes to the same verdict.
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
                                "src/main/resources/mixed.yaml",
                                "src/main/resources/records.yaml",
                                "--seeds=1..7",
                                "--gate",
                                "--floor=snapshot_sent=1",
                                "--floor=log.cut_early=1",
                                "--floor=journal.snapshot_early=1",
                                "--floor=lease_transferred=1",
                                "--floor=drained=1",
                                "--floor=version_finalized=1",
                                "--repeat=0",
                                "--out=" + folder.resolve("store")))
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start()
                .waitFor();
        assertThat(Files.readString(printed)).contains("HELD  28 of 28 runs");
        assertThat(code).isZero();
        assertThat(folder.resolve("store/latest/summary.html"))
                .content()
                .contains("Outages by phase", "<td>during kill</td>");
    }
}
