package io.biplane.bench.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testkit.ChildJvm;
import io.biplane.testkit.Golden;
import io.biplane.testkit.Slice;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code biplane mutants} as its user meets it. */
class MutantsCommandTest {
    private static final Path GOLDEN = Path.of("src/test/resources/mutants");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(String... arguments) {
        return runIn(ScenarioMutant.ROOT, arguments);
    }

    private int runIn(Path root, String... arguments) {
        return new MutantsCommand(
                        root,
                        ChildJvm.classPath(),
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(arguments);
    }

    @Test
    void help_says_what_there_is() throws Exception {
        assertThat(run("--help")).isZero();
        Golden.check(GOLDEN.resolve("help.txt"), out.toString(StandardCharsets.UTF_8));
    }

    /**
     * From the change of a source to the table, for the mutants of the slice. One of the first
     * three seeds found each when it was marked {@code quick}. If a hundred do not, its check or
     * its scenario has lost something.
     */
    @Test
    @Tag("slow")
    @ExtendWith(Slice.class)
    void the_mutants_of_the_slice_are_found_and_what_was_known_of_others_stays(@TempDir Path folder)
            throws Exception {
        Files.writeString(
                folder.resolve("findings.tsv"),
                Finding.HEAD + "\nraft-longer-log-wins\tstorm\t60\t60\t9\t9\t0\t\n");
        List<String> names = Slice.sample(
                Catalogue.read(ScenarioMutant.ROOT).stream()
                        .filter(PlantedBug::isQuick)
                        .map(PlantedBug::name)
                        .toList(),
                8);
        List<String> arguments = new ArrayList<>(names);
        arguments.addAll(List.of(
                "--seeds=1..100", "--budget=1h", "--jobs=1", "--no-shrink", "--out=" + folder));

        int code = run(arguments.toArray(String[]::new));

        assertThat(code).as("%s%s", out, err).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("8 of 8 found");
        assertThat(Files.readString(folder.resolve("findings.tsv")))
                .contains("raft-longer-log-wins\tstorm\t60", names.getFirst() + "\t");
        assertThat(Files.readString(folder.resolve("table.md")))
                .contains("| `" + names.getFirst() + "` | ");
    }

    /** One write that waits for the slow disk is all it takes. */
    @Test
    @Tag("slow")
    void the_run_that_found_a_bug_is_shrunk_and_told(@TempDir Path folder) throws Exception {
        assertThat(run("raft-quorum-of-all", "--out", folder.toString())).isZero();
        assertThat(folder.resolve("table.md"))
                .content()
                .contains("[120 → 1 operations, 1 → 1 steps](stories.md#raft-quorum-of-all)")
                .contains("| faults among them | 1 | 0.0 % |")
                .contains("1 of the results fail alike in 20 of 20 replays")
                .contains("| p99 | 1 | `raft-quorum-of-all` |", "| errors | 0 | **none** |");
        assertThat(folder.resolve("stories.md")).content().contains("slow: slow_disk n3");
    }

    /** A seed that breaks anyway proves nothing of a bug, and is a fault of its own. */
    @Test
    @Tag("slow")
    void when_aSeedBreaksWithoutTheBug_then_thatIsToldAndNothingIsFound(@TempDir Path folder)
            throws Exception {
        Path tight = Files.writeString(
                folder.resolve("tight.yaml"),
                Files.readString(Path.of("src/main/resources/laggard.yaml"))
                        .replace("80ms", "1ms"));
        int code = run("raft-quorum-of-all", "--with=" + tight, "--seeds=1..2", "--out=" + folder);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("0 of 1 found")
                .contains("failed without any mutant: " + tight + " --seed 2 --swarm: ");
        assertThat(code).isEqualTo(1);
    }

    @Test
    void when_theFileOfWithHasMistakes_then_theyAreTold(@TempDir Path folder) throws Exception {
        Path bad = Files.writeString(folder.resolve("bad.yaml"), "scenario: bad\nhorizn: 1s\n");
        assertThat(run("raft-quorum-of-all", "--with=" + bad, "--list")).isEqualTo(4);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("bad.yaml:2:", "horizon");
    }

    @Test
    void when_theListNamesNoProperty_then_itsLineIsTold(@TempDir Path root) throws Exception {
        Path list = root.resolve(Catalogue.FILE);
        Files.createDirectories(list.getParent());
        Files.writeString(list, "area raft\n\nbug one\nfor p98\n");
        assertThat(runIn(root, "--list")).isEqualTo(4);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("planted-bugs.txt:4: there is no property 'p98'", "; p99;");
    }

    @Test
    void when_aFolderHasFiguresOfAnotherBuild_then_theyStayAndTheRemedyIsTold(@TempDir Path folder)
            throws Exception {
        String figures = "bug\toperations\nraft-quorum-of-all\t120\n";
        Path file = Files.writeString(folder.resolve("shrunk.tsv"), figures);
        assertThat(run("raft-quorum-of-all", "--out=" + folder)).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains(file + " has the columns of another build; remove it");
        assertThat(file).hasContent(figures);
    }

    @Test
    void when_somethingIsMistyped_then_theRemedyIsTold() {
        assertThat(run("raft-no-such-bug")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("there is no mutant 'raft-no-such-bug'; --list prints the names");
        assertThat(run("--seeds", "10..1")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("runs backwards; write 1..10");
        assertThat(run("--jobs", "0")).isEqualTo(2);
        assertThat(run("raft-vote-before-write", "--with", "nope.yaml", "--list"))
                .isEqualTo(2);
        assertThat(run("Raft", "raft-vote-before-write", "--list")).isZero();
        assertThat(run("--shrink-budget", "60")).isEqualTo(2);
        assertThat(run("--budget", "0s")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("--budget has to be more than 0");
    }
}
