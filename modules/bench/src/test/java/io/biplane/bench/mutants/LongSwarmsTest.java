package io.biplane.bench.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Main;
import io.biplane.testkit.ChildJvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Swarms of the files that look for bugs find none while none is planted. These are too long for
 * each build, whose gate is in {@code acceptance}.
 */
class LongSwarmsTest {
    private static final String FILES = "src/main/resources/";

    @TempDir
    private Path folder;

    /** What has been wrong of late lay between two mechanisms, each of which held alone. */
    @Test
    @Tag("nightly")
    void faults_amid_an_administrators_work_find_none() throws Exception {
        assertThat(gate(
                        FILES + "crossed.yaml",
                        FILES + "kinds.yaml",
                        "--seeds=1..200",
                        "--class-budget=1",
                        "--floor=lease_transferred=100",
                        "--floor=drained=20",
                        "--floor=replicas_changed=20",
                        "--floor=version_finalized=20"))
                .contains("HELD  400 of 400 runs");
    }

    /**
     * Seen to fail with seed 153 of addresses while a node took what was meant for the one before.
     */
    @Test
    @Tag("nightly")
    void clusters_of_other_shapes_find_none() throws Exception {
        assertThat(gate(
                        FILES + "single.yaml",
                        FILES + "unreplicated.yaml",
                        FILES + "addresses.yaml",
                        FILES + "neighbours.yaml",
                        "--seeds=1..200",
                        "--class-budget=1",
                        "--floor=drained=100",
                        "--floor=replicas_changed=100"))
                .contains("HELD  800 of 800 runs");
    }

    /** What a swarm printed that has ended with 0. */
    private String gate(String... arguments) throws Exception {
        List<String> all = new ArrayList<>(
                List.of("swarm", "--gate", "--repeat=0", "--out=" + folder.resolve("store")));
        all.addAll(List.of(arguments));
        Path printed = folder.resolve("printed.txt");
        int code = ChildJvm.of(Main.class, List.of("-Xmx2g", "-XX:TieredStopAtLevel=1"), all)
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start()
                .waitFor();
        assertThat(code).as(Files.readString(printed)).isZero();
        return Files.readString(printed);
    }
}
