package io.biplane.cli;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import java.util.List;

/** An engine for tests of flags, folders and wording: every run has the result of one real run. */
final class Canned implements ScenarioEngine {
    /** Its fault takes effect, and it passes. */
    private static final String TEXT = """
            scenario: canned
            horizon: 1s
            clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 1, rate: 20/s, keys: 5 } }
            timeline: [{ at: 300ms, id: still, pause: n1, for: 50ms }]
            warmup: 0s
            """;

    static final Canned PASSING = new Canned();

    private final RunResult result;

    private Canned() {
        try {
            ScenarioFile file = ScenarioFile.parse("canned.yaml", TEXT, Overrides.NONE);
            RunHeader header = new RunHeader(file.scenarios(1), file.file(), "", List.of());
            result = ScenarioEngine.installed()
                    .orElseThrow()
                    .run(RunRequest.measuring(header, () -> false), RunObserver.NONE);
        } catch (InvalidScenario invalid) {
            throw new IllegalStateException(invalid);
        }
    }

    @Override
    public RunResult run(RunRequest request, RunObserver observer) {
        return request.interrupted().getAsBoolean()
                ? new RunResult(request.header(), List.of(), RunVerdict.INTERRUPTED)
                : new RunResult(request.header(), result.variants(), result.verdict());
    }
}
