package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunVerdict;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** A load's client sends ROLLBACK behind a refused COMMIT, and does not wait for the answer. */
class RefusedCommitTest {
    /** Before 25.1, that ROLLBACK gives 25P01. */
    @Test
    void the_error_of_the_rollback_is_not_that_of_the_next_operation(@TempDir Path folder)
            throws Exception {
        String text = """
                scenario: commits that conflict
                horizon: 3s
                warmup: 0s
                clusters: { e: { nodes: 1, storage: heap, version: "24.1" } }
                load:
                  lists: { workload: append, model: closed, clients: 6, lists: 4, max_txn_length: 8, think: 20ms..40ms }
                expect:
                  overall: { lists.retries: "> 0" }
                """;
        RunVerdict verdict = ScenarioRuns.text(text, 1, folder).verdict();
        assertThat(folder.resolve("history.jsonl")).content().doesNotContain("25P01", "42P05");
        assertThat(verdict).isEqualTo(RunVerdict.PASSED);
    }
}
