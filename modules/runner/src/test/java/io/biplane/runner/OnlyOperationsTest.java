package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.history.HistoryEvent;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Operations that a load's {@code only} leaves out take nothing from the others: what is asked and
 * when it is due. Seen to fail: with operations that are passed over without being drawn.
 */
class OnlyOperationsTest {
    private static final String SCENARIO = """
            scenario: a load of which some operations are sent
            clusters: { east: { nodes: 3, storage: heap } }
            load:
              kv: { workload: kv, clients: 4, rate: 20/s, read_percent: 50, keys: 30%s }
            horizon: 4s
            """;

    @TempDir
    private Path folder;

    /** Who asks for what, and when it was due: no answers, which may differ. */
    private List<String> asked(String keys) throws Exception {
        ScenarioFile file =
                ScenarioFile.parse("some.yaml", String.format(SCENARIO, keys), Overrides.NONE);
        Path own = Files.createTempDirectory(folder, "run");
        RunResult result = new BiplaneEngine()
                .run(
                        new RunRequest(
                                new RunHeader(file.scenarios(1), "some.yaml", "test", List.of()),
                                own,
                                1_000_000_000L,
                                () -> false),
                        RunObserver.NONE);
        return result.variants().get(0).details().history().stream()
                .filter(event -> event.type() == HistoryEvent.Type.INVOKE)
                .filter(event -> !event.f().equals("read-final"))
                .map(event -> event.dueAtNanos() + " " + event.f() + " " + event.value())
                .toList();
    }

    @Test
    void what_is_left_is_asked_as_in_the_whole_run() throws Exception {
        List<String> all = asked("");
        List<String> some = asked(", only: [2/3, 4/5-7]");

        assertThat(all).hasSize(80);
        // Client c's operation k is the load's (k - 1) * 4 + c, 50 ms apart.
        assertThat(some)
                .containsExactly(all.get(9), all.get(19), all.get(23), all.get(27))
                .allMatch(asked -> all.stream().filter(asked::equals).count() == 1);
    }
}
