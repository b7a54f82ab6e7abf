package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** Bounds on {@code unavailable} where an outage outlasts the load or the window. */
class OutageBoundsTest {
    private static List<ThresholdResult> bounds(String load, String rest) throws Exception {
        String text = """
                scenario: an outage
                clusters: { e: { nodes: 1, storage: heap } }
                warmup: 0s
                horizon: 7s
                load: { kv: { workload: kv, read_percent: 0, %s } }
                """.formatted(load) + rest;
        ScenarioFile file = ScenarioFile.parse("test.yaml", text, Overrides.NONE);
        return ScenarioRuns.driven(file, 1, Driver.TO_HORIZON).findings().thresholds();
    }

    @Test
    void an_outage_that_begins_just_before_the_load_ends_and_never_ends_is_inconclusive()
            throws Exception {
        ThresholdResult bound = ScenarioRuns.boundOfCase("outage-at-load-end.yaml", 1);
        assertThat(bound.outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(bound.measured()).endsWith("the load ends amid an outage");
    }

    /** Two closed clients give up after one operation each, long before the horizon. */
    @Test
    void an_outage_in_which_all_clients_give_up_is_inconclusive() throws Exception {
        assertThat(bounds("model: closed, rate: 20/s, clients: 2, until: 2s, timeout: 2s", """
                        timeline: [{ at: 1500ms, disk_stall: n1 }]
                        expect: { overall: { kv.unavailable: < 5s } }
                        """))
                .extracting(ThresholdResult::outcome)
                .containsExactly(Outcome.UNKNOWN);
    }

    @Test
    void an_outage_that_begins_late_in_a_window_counts_in_full() throws Exception {
        ThresholdResult bound = ScenarioRuns.boundOfCase("outage-late-in-window.yaml", 1);
        assertThat(bound.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(bound.value().orElseThrow()).as("nodes are down for 3 s").isGreaterThan(3e9);
    }

    /** Closed clients always have an operation under way, which a later step catches. */
    @ParameterizedTest
    @CsvSource({"1800ms, BROKEN", "2s, HELD", "2001ms, HELD"})
    void an_outage_belongs_to_the_window_in_which_its_step_fires(String at, Outcome expected)
            throws Exception {
        assertThat(bounds("model: closed, clients: 1, until: 5s", """
                        timeline:
                          - { at: 1500ms, id: slow, slow_cpu: { node: n1, factor: 1.1 }, for: 500ms }
                          - { at: %s, pause: n1, for: 2800ms }
                        expect: { during slow: { kv.unavailable: < 400ms } }
                        """.formatted(at)))
                .extracting(ThresholdResult::outcome)
                .containsExactly(expected);
    }
}
