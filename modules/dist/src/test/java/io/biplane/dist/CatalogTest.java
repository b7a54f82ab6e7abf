package io.biplane.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** JBang's catalog: its alias names an artifact that is built, and starts it as it has to be. */
@Tag("slow")
class CatalogTest {
    private static final String SCENARIO = """
            scenario: next to nothing
            clusters: { east: { nodes: 1, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { virtual_cluster: main, workload: kv, clients: 1, rate: 1/s, keys: 1 } }
            horizon: 1s
            """;

    @TempDir
    private Path folder;

    private static Map<?, ?> map(Object value) {
        return (Map<?, ?>) value;
    }

    /** JBang puts an artifact and what it needs on the class path and runs the class it is told. */
    @Test
    void when_theAliasIsRunAsJBangDoes_then_aScenarioRuns() throws Exception {
        Object catalog = new Load(LoadSettings.builder().build())
                .loadFromString(Files.readString(Path.of("jbang-catalog.json")));
        Map<?, ?> alias = map(map(map(catalog).get("aliases")).get("biplane"));
        Unpacked archive = Unpacked.into(
                Files.createDirectory(folder.resolve("unpacked")),
                Path.of(System.getProperty("biplane.archive")));
        String[] artifact = alias.get("script-ref").toString().split(":");
        Path lib = archive.root().resolve("lib");
        assertThat(artifact[0]).isEqualTo("io.biplane");
        assertThat(lib.resolve(artifact[1] + "-" + artifact[2] + ".jar")).isRegularFile();
        // It comes with the archive, not with the artifact.
        Files.delete(lib.resolve("start/generated.jar"));
        Path scenario = Files.writeString(folder.resolve("small.yaml"), SCENARIO);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ((List<?>) alias.get("java-options")).forEach(option -> command.add(option.toString()));
        command.addAll(List.of("-cp", lib + "/*", alias.get("main").toString()));
        command.addAll(List.of("run", scenario.toString()));
        Unpacked.Ended ended = Unpacked.run(folder, Map.of(), command.toArray(String[]::new));
        assertThat(ended.text()).contains("PASSED").doesNotContain("WARNING");
        assertThat(ended.code()).isZero();
    }
}
