package io.biplane.bench.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testkit.ChildJvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What {@code biplane shrink} makes of failing runs with bugs of different kinds, each within a
 * minute of one processor. One after another; about twenty minutes:
 *
 * <pre>
 * mvn test -Pnightly -pl modules/bench -am -Dtest=ShrunkMutantsTest \
 *     -Dsurefire.failIfNoSpecifiedTests=false
 * </pre>
 *
 * <p>{@code -Dbiplane.mutants=REGULAR-EXPRESSION} takes those only in whose scenario and
 * description it is found. What was printed, and each result, stands in
 * {@code target/shrunk-mutants}.
 */
class ShrunkMutantsTest {
    private static final Path REPORT = Path.of("target", "shrunk-mutants");

    /** Of each kind one: invariants, checks, bounds; many faults, few, none. */
    private static final List<String> CHOSEN = List.of(
            "faults/random-faults version=24.1: `Leasing.advise`",
            "faults/partition-leaseholder version=24.1: `Leasing.maySatisfy`",
            "operations/lease-moves: `Leasing.handOver`",
            "faults/power-off-leaseholder: `LogActor`",
            "faults/kill-leaseholder version=24.1: `NodeLiveness.onBumpEpoch`",
            "outages/stalled-disk: `StoreLiveness.onTick`",
            "outages/two-of-three-apart: `Features.DEFAULT`",
            "operations/drain virtualized=true: `LeafReads.read`");

    @TempDir
    private Path folder;

    @Test
    @Tag("nightly")
    void a_failing_run_becomes_a_small_file_that_replays() throws Exception {
        Pattern only = Pattern.compile(System.getProperty("biplane.mutants", ""));
        List<String> failures = new ArrayList<>();
        Files.createDirectories(REPORT);
        for (String name : CHOSEN) {
            ScenarioMutant mutant = ScenarioMutant.all().stream()
                    .filter(one -> one.toString().startsWith(name))
                    .findFirst()
                    .orElseThrow();
            if (!only.matcher(mutant.toString()).find()) {
                continue;
            }
            List<String> printed = shrink(mutant, CHOSEN.indexOf(name));
            System.out.println(mutant + "\n    " + String.join("\n    ", printed));
            if (!printed.contains("replays " + MutantShrink.REPLAYS)) {
                failures.add(mutant + ": " + printed);
            }
        }
        assertThat(failures).isEmpty();
    }

    private List<String> shrink(ScenarioMutant mutant, int number) throws Exception {
        String classPath = ChildJvm.classPath();
        Path own = Files.createDirectories(folder.resolve(String.valueOf(number)));
        List<String> errors =
                Sources.compile(ScenarioMutant.sources().changed(mutant.changes()), own, classPath);
        if (!errors.isEmpty()) {
            return errors;
        }
        Path printed = REPORT.resolve(number + ".txt");
        ChildJvm.of(
                        own.resolve("classes") + File.pathSeparator + classPath,
                        MutantShrink.class,
                        List.of("-Xmx2g", "-XX:TieredStopAtLevel=1"),
                        List.of(
                                ScenarioMutant.ROOT
                                        .resolve("scenarios")
                                        .resolve(mutant.scenario() + ".yaml")
                                        .toString(),
                                String.valueOf(mutant.seed()),
                                mutant.variant(),
                                REPORT.resolve(number + ".yaml").toString()))
                .redirectOutput(printed.toFile())
                .redirectError(REPORT.resolve(number + ".progress.txt").toFile())
                .start()
                .waitFor();
        return Files.readAllLines(printed);
    }
}
