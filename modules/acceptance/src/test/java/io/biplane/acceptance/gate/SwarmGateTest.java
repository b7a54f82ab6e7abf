package io.biplane.acceptance.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.command.BiplaneCommand;
import io.biplane.runner.BiplaneEngine;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.TreeMap;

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
    private static final String FILES = "../bench/src/main/resources/";

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void the_scenarios_that_look_for_bugs_find_none() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();

        // In this process, which compiles the simulator anyway.
        int code = BiplaneCommand.execute(
                environment(new PrintStream(printed, true, StandardCharsets.UTF_8)),
                "swarm",
                "--gate",
                "--repeat=0",
                "--out=" + folder,
                "../../scenarios/faults/standard.yaml",
                FILES + "dense.yaml",
                FILES + "mixed.yaml",
                FILES + "records.yaml",
                "--seeds=1..7",
                "--floor=snapshot_sent=1",
                "--floor=log.cut_early=1",
                "--floor=journal.snapshot_early=1",
                "--floor=lease_transferred=1",
                "--floor=drained=1",
                "--floor=version_finalized=1");

        String told = printed.toString(StandardCharsets.UTF_8);
        assertThat(code).as(told).isZero();
        assertThat(told).contains("HELD  28 of 28 runs");
        assertThat(folder.resolve("latest/summary.html"))
                .content()
                .contains("Outages by phase", "<td>during kill</td>");
    }

    private static CliEnvironment environment(PrintStream printed) {
        return new CliEnvironment(
                InputStream.nullInputStream(),
                printed,
                printed,
                new TreeMap<>(),
                new Interruption(),
                Instant::now,
                System::nanoTime,
                BiplaneEngine::new,
                new Timings(System::nanoTime, () -> 0));
    }
}
