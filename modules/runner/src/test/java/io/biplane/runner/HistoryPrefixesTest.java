package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.CheckResult;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.HistoryChecker;
import io.biplane.testbed.verdict.Isolation;
import io.biplane.testbed.verdict.records.RecordsCheck;
import io.biplane.testbed.workload.RecordsWorkload;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;

/**
 * The first violation is sought among a history's prefixes. It would be a false one if a check took
 * the prefix of a good history, in which operations have no end yet, for a bad one.
 */
public final class HistoryPrefixesTest {
    private static final String SCENARIO = """
            scenario: operations are under way at any moment
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            network: { between_zones: 20ms ± 10ms }
            warmup: 0s
            horizon: 3s
            load:
              lists: { workload: append, clients: 6, rate: 25/s, lists: 3, think: 5ms..50ms }
              rows: { workload: records, clients: 6, rate: 30/s, rows: 4, schema_change_percent: 3 }
            timeline: [{ at: 1s, pause: any_node, for: 400ms }]
            expect: { always: [%1$s$Serializable(lists), %1$s$Linearizable(lists), %1$s$Rows(rows)] }
            """.formatted(HistoryPrefixesTest.class.getName());

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void no_prefix_of_a_good_history_is_broken(long seed, @TempDir Path folder) throws Exception {
        List<CheckResult> checks = ScenarioRuns.text(SCENARIO, seed, folder)
                .variants()
                .get(0)
                .findings()
                .checks();

        assertThat(checks)
                .filteredOn(check -> check.name().matches(".*\\((lists|rows)\\)"))
                .hasSize(3)
                .allSatisfy(check ->
                        assertThat(check.outcome()).as(check.detail()).isEqualTo(Outcome.HELD));
    }

    /** The first that is broken, else what is found of all of the history. */
    private static Finding ofPrefixes(List<HistoryEvent> history, HistoryChecker checker) {
        for (int length = 0; length < history.size(); length++) {
            Finding found = checker.check(history.subList(0, length));
            if (found.outcome() == Outcome.BROKEN) {
                return found.reworded(length + " events: " + found.detail());
            }
        }
        return checker.check(history);
    }

    /** Of all lists together. */
    public static final class Serializable implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return ofPrefixes(history, Isolation::serializable);
        }
    }

    /** Of each list. */
    public static final class Linearizable implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return ofPrefixes(history, Isolation::linearizable);
        }
    }

    /** Of the four rows. */
    public static final class Rows implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            List<Long> keys =
                    new RecordsWorkload("rows", new RecordsWorkload.Options(4, 0, 0, true)).keys();
            return ofPrefixes(history, events -> RecordsCheck.check(events, keys));
        }
    }
}
