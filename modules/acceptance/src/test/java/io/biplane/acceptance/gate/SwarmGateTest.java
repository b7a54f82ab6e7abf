package io.biplane.acceptance.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.bench.mutants.Batches;
import io.biplane.cli.command.BiplaneCommand;
import io.biplane.runner.BiplaneEngine;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;
import io.biplane.testkit.Slice;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The swarm gate of this project's own build. Every kind of fault takes effect, every step fires,
 * the canaries are found, and no check fails. It has a number of seeds and no budget, so that a
 * slow machine comes to the same verdict.
 */
@Tag("slow")
class SwarmGateTest {
    private static final String FILES = "../bench/src/main/resources/";
    private static final String SCENARIOS = "../../scenarios/";
    private static final String DENSE = FILES + "dense.yaml";
    private static final String MIXED = FILES + "mixed.yaml";
    private static final String RECORDS = FILES + "records.yaml";
    private static final List<String> GATED = List.of(DENSE, MIXED, RECORDS);
    private static final List<String> TOGETHER = Stream.of("backups", "failback", "upgrade")
            .map(name -> SCENARIOS + "together/" + name + ".yaml")
            .toList();

    @TempDir
    private Path folder;

    /**
     * Seen to fail with seeds 1 and 5 of the dense scenario while rows were compared with what the
     * replicas of an ended process remembered.
     */
    @Test
    void the_scenarios_that_look_for_bugs_find_none() {
        String printed = gate(
                SCENARIOS + "faults/standard.yaml",
                DENSE,
                MIXED,
                RECORDS,
                "--seeds=1..7",
                "--floor=snapshot_sent=1",
                "--floor=log.cut_early=1",
                "--floor=journal.snapshot_early=1",
                "--floor=lease_transferred=1",
                "--floor=drained=1",
                "--floor=version_finalized=1");

        assertThat(printed).contains("HELD  28 of 28 runs");
        assertThat(folder.resolve("latest/summary.html"))
                .content()
                .contains("Outages by phase", "<td>during kill</td>");
    }

    @Test
    void backups_replication_splits_and_schema_changes_hold_under_faults() {
        String printed = gate(
                Stream.concat(TOGETHER.stream(), Stream.of("--seeds=1..3", "--floor=range_split=1"))
                        .toArray(String[]::new));

        assertThat(printed).contains("HELD  9 of 9 runs");
    }

    /** A file that fails by itself finds no mutant, and a change of the product may make it so. */
    @Test
    void no_file_for_mutants_is_broken_by_its_first_seed_without_one() throws IOException {
        assertNoFailure(filesForMutants(), "1", "runs", "served");
        Batches.run(1);
    }

    /** A few seeds need not reach every fault, so the fixed seeds above hold those minimums. */
    @Test
    @ExtendWith(Slice.class)
    void the_seeds_of_the_slice_find_no_bug() throws IOException {
        int seed = Slice.number();
        List<String> gated = new ArrayList<>(GATED);
        gated.add(SCENARIOS + "faults/standard.yaml");
        assertNoFailure(gated, seed + ".." + (seed + 2));
        assertNoFailure(Slice.sample(TOGETHER, 1), String.valueOf(seed));
        assertNoFailure(
                Slice.sample(filesForMutants(), 10), String.valueOf(seed), "runs", "served");
    }

    private static List<String> filesForMutants() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(FILES))) {
            return files.map(Path::toString)
                    .filter(file -> file.endsWith(".yaml") && !GATED.contains(file))
                    .sorted()
                    .toList();
        }
    }

    /** Each file must still have acknowledged operations. */
    private void assertNoFailure(List<String> files, String seeds, String... waivedFloors) {
        List<String> arguments = new ArrayList<>(files);
        arguments.add("--seeds=" + seeds);
        Stream.concat(Stream.of("faults", "sometimes", "canary"), Stream.of(waivedFloors))
                .forEach(floor -> arguments.add("--floor=" + floor + "=0"));

        assertThat(gate(arguments.toArray(String[]::new))).doesNotContain("BROKEN");
    }

    /** Runs in this process, whose simulator is compiled already. Returns the output. */
    private String gate(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        List<String> all =
                new ArrayList<>(List.of("swarm", "--gate", "--repeat=0", "--out=" + folder));
        all.addAll(List.of(arguments));

        int code = BiplaneCommand.execute(
                environment(new PrintStream(bytes, true, StandardCharsets.UTF_8)),
                all.toArray(String[]::new));

        String printed = bytes.toString(StandardCharsets.UTF_8);
        assertThat(code).as(printed).isZero();
        return printed;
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
