package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testkit.ChildJvm;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What only a JVM of its own shows: the default locale, and the real standard error. */
@Tag("slow")
class MainTest {
    private static final String SCENARIO = """
            scenario: a sync fails on Chronicle Map
            horizon: 2s
            clusters: { e: { nodes: 1, storage: chronicle, virtual_clusters: { main: { ranges: 2 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5, read_percent: 50 } }
            timeline: [{ at: 1s, sync_error: n1, for: 500ms }]
            """;

    /** Turkish has an i of its own in upper case, and the extension selects Arabic digits. */
    private static final List<String> FLAGS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-Xmx1g",
            "-Duser.language=tr",
            "-Duser.country=TR",
            "-Duser.extensions=u-nu-arab");

    @TempDir
    private static Path folder;

    private static String printed;
    private static String errors;

    @BeforeAll
    static void runInAnotherJvm() throws Exception {
        Files.writeString(folder.resolve("one.yaml"), SCENARIO);
        Path errorFile = folder.resolve("errors.txt");
        ProcessBuilder builder = ChildJvm.of(Main.class, FLAGS, arguments("child"));
        builder.environment().clear();
        Process child = builder.redirectError(errorFile.toFile()).start();
        printed = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = child.waitFor();
        errors = Files.readString(errorFile);
        assertThat(code).as(printed + errors).isZero();
    }

    private static List<String> arguments(String store) {
        return List.of(
                "run",
                "" + folder.resolve("one.yaml"),
                "--seed=7",
                "--out=" + folder.resolve(store));
    }

    /** Without wall time and the folders of results. */
    private static String masked(String output) {
        return output.replaceAll(" in [0-9.]+s wall", "")
                .replaceAll("\\Q" + folder + "\\E/(child|here)/\\S+", "STORE");
    }

    @Test
    void when_theLocaleIsTurkishWithArabicDigits_then_aRunOnChronicleMapSaysTheSame() {
        Session here = new Session();
        here.run(arguments("here").toArray(String[]::new));

        assertThat(here.out()).contains("PASSED  one  seed=7");
        assertThat(masked(printed)).isEqualTo(masked(here.out()));
    }

    /** Two hundred seeds of a rotten log printed 80,000 lines of stack traces. */
    @Test
    void a_node_that_fails_as_it_should_says_so_in_its_log_alone() {
        assertThat(errors).doesNotContain("ERROR");
        assertThat(folder.resolve("child/latest/nodes/n1.log"))
                .content()
                .contains("the log failed");
    }
}
