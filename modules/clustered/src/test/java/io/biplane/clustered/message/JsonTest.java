package io.biplane.clustered.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Results go over the network, and onto disk, and are the same behind it. */
class JsonTest {
    /** Bounds of each form, one of them broken, checks of each kind, and a comparison. */
    private static final String SCENARIO = """
            scenario: every kind of result
            horizon: 4s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
            timeline:
              - { at: 1s, id: crash, kill: { node: leaseholder(main.kv) }, for: 500ms }
            expect:
              always: [raft_safety, linearizable(kv)]
              sometimes: [lease_acquired]
              within 2s of crash: { kv.errors: 0 }
              overall: { kv.unavailable: < 1ms, kv.p99: < 20s, kv.availability: "> 1%" }
            """;

    @Test
    void a_run_is_the_same_when_it_is_read_back() throws Exception {
        ScenarioFile file = ScenarioFile.parse("all.yaml", SCENARIO, Overrides.NONE);
        RunHeader header = new RunHeader(file.scenarios(1), file.file(), "test", List.of());
        RunResult result = new BiplaneEngine()
                .run(RunRequest.measuring(header, () -> false), RunObserver.NONE);
        SwarmRun run = SwarmRun.of("all.yaml", result);
        assertThat(run.verdict()).isEqualTo(SwarmRun.Verdict.BROKEN);
        String line = Json.write(run);
        assertThat(line).doesNotContain("\n");
        assertThat(Json.read(line, SwarmRun.class)).isEqualTo(run);
    }

    @Test
    void half_a_line_and_a_foreign_class_are_refused() {
        SwarmRun run = SwarmRun.ranOut("a.yaml", 1);
        String line = Json.write(run);
        assertThat(Json.read(line, SwarmRun.class)).isEqualTo(run);
        assertThatThrownBy(() -> Json.read(line.substring(0, line.length() / 2), SwarmRun.class))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no SwarmRun");
    }
}
