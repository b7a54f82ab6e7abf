package io.biplane.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** JBang itself, by the line that the documents give, from the root of the clone. */
@Tag("slow")
class CatalogTest {
    private static final Path ROOT = Path.of("../..");
    private static final Path JBANG = Path.of(System.getProperty("biplane.jbang"));
    /** JBang's jar ends with this after it has printed the command that its script is to run. */
    private static final int RUN_WHAT_WAS_PRINTED = 255;

    private static final String SCENARIO = """
            scenario: next to nothing
            clusters: { east: { nodes: 1, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { virtual_cluster: main, workload: kv, clients: 1, rate: 1/s, keys: 1 } }
            horizon: 1s
            """;

    @TempDir
    private Path folder;

    /** What follows {@code jbang run} in the documents, up to Biplane's own arguments. */
    private static List<String> documented() throws Exception {
        List<String> words =
                Files.readAllLines(ROOT.resolve("docs/reference/installation.md")).stream()
                        .filter(line -> line.startsWith("    jbang run "))
                        .map(line -> List.of(line.strip().split(" ")))
                        .findFirst()
                        .orElseThrow();
        return words.subList(2, words.indexOf("--version"));
    }

    private Unpacked.Ended jbang(String... arguments) throws Exception {
        String javaHome = System.getProperty("java.home");
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                javaHome,
                "JBANG_DIR",
                folder.resolve("jbang").toString(),
                "JBANG_REPO",
                JBANG.resolve("repository").toString(),
                "JBANG_NO_VERSION_CHECK",
                "true");
        List<String> command = new ArrayList<>(List.of(
                javaHome + "/bin/java", "-jar", JBANG.resolve("jbang.jar").toString(), "--quiet"));
        // What others have published is taken from what this build has downloaded.
        Path downloads = Path.of(System.getProperty("biplane.downloads"));
        command.addAll(List.of("run", "--repos", "downloads=" + downloads.toUri()));
        command.addAll(documented());
        command.addAll(List.of(arguments));
        Unpacked.Ended printed = Unpacked.run(ROOT, environment, command.toArray(String[]::new));
        assertThat(printed.code()).as(printed.text()).isEqualTo(RUN_WHAT_WAS_PRINTED);
        return Unpacked.run(ROOT, environment, "sh", "-c", printed.text());
    }

    @Test
    void when_jbangIsCalledAsDocumented_then_aScenarioRuns() throws Exception {
        Path scenario = Files.writeString(folder.resolve("small.yaml"), SCENARIO);
        Unpacked.Ended ended = jbang("run", "" + scenario, "--out", "" + folder.resolve("store"));
        assertThat(ended.text()).contains("PASSED").doesNotContain("WARNING");
        assertThat(ended.code()).isZero();
    }
}
