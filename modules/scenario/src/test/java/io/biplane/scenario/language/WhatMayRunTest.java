package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.scenario.model.Scenario;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** A file is refused for what is certainly wrong in a run of it, and for nothing else. */
class WhatMayRunTest {
    private static final String FILE = """
            scenario: it may run
            clusters: { east: { version: "24.3" } }
            load: { kv: { workload: kv } }
            horizon: 30s
            timeline: [%s]
            %s
            """;

    private static ScenarioFile read(String timeline, String more) throws InvalidScenario {
        return ScenarioFile.parse("may.yaml", FILE.formatted(timeline, more), Overrides.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            { at: 5s, kill: n5 } | compare: { clusters.east.nodes: [5, 7] }
            { at: 5s, partition_ring: all_nodes } | compare: { clusters.east.nodes: [5, 7] }
            { at: 5s, upgrade_binary: { node: n1, version: 24.3 } } | compare: { clusters.east.version: ['24.2'] }
            { at: 2s, id: k, kill: n1, for: 25s }, { at: 5s, heal: k } | expect: { within 5s of k: { kv.errors: 0 } }
            { at: 5s, stop: n1 }, { at: 6s, kill: n1 } | seed: 1
            { at: 5s, stop: n1 }, { at: 6s, pause: n1 }, { at: 7s, resume: n1 } | seed: 1
            { at: 5s, pause: n1 }, { at: 6s, drain: n1 }, { at: 7s, resume: n1 } | seed: 1
            { at: 5s, restart: { node: n1, version: 25.1 } }, { at: 20s, kill: n1 } | seed: 1
            { at: 5s, id: k, kill: n1 }, { at: 8s, pause: n2 } | expect: { within 2s of k: { kv.errors: 0 } }
            { at: 5s, id: k, kill: n1 }, { at: 6s, mark: m } | expect: { within 2s of k: { kv.errors: 0 } }
            { at: 5s, id: k, drain: n1 }, { at: 6s, pause: n2 } | expect: { within 2s of k: { kv.errors: 0 } }
            { at: 3s, id: k, kill: n1 }, { at: 4s, pause: n2 } | "budget: { max_unavailable: 1 }\nexpect: { within 2s of k: { kv.errors: 0 } }"
            { at: 3s, id: k, kill: n1 }, { at: 4s, id: p, pause: n2 } | "omit: [p]\nexpect: { within 2s of k: { kv.errors: 0 } }"
            { at: 5s, id: k, kill: n1 } | expect: { after: { kv.p99: < 2x before } }
            """)
    void it_is_taken_without_a_note(String timeline, String more) throws InvalidScenario {
        assertThat(read(timeline, more).notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            { at: 5s, id: k, isolate: n1 } | after k | 'k' lasts until the horizon
            { at: 5s, id: k, pause: n1, for: 25s } | after | 'k' lasts until the horizon
            { at: 0s, id: k, kill: n1 } | before | 'k' fires at 0s
            { at: 5s, id: k, kill: n1 }, { at: 7s, id: p, pause: n2 } | within 2s of k | 'p' fires no later than 2s after 'k' is over
            { at: 5s, id: k, isolate: n1, for: 3s }, { at: 9s, id: p, pause: n2 } | within 2s of k | 'p' fires no later than 2s
            { at: 5s, id: k, drain: n1 }, { after: k, id: p, pause: n2 } | within 2s of k | 'p' fires no later than 2s
            """)
    void a_scope_without_time_is_noted(String timeline, String scope, String note)
            throws InvalidScenario {
        assertThat(read(timeline, "expect: { " + scope + ": { kv.errors: 0 } }").notes())
                .singleElement()
                .asString()
                .contains(note);
    }

    @Test
    void a_ratio_without_a_time_before_is_noted() throws InvalidScenario {
        String file = FILE.formatted(
                "{ at: 2s, id: k, kill: n1 }", "expect: { after: { kv.p99: < 2x before } }");

        assertThat(ScenarioFile.parse(
                                "may.yaml", file.replace("kv }", "kv, from: 3s }"), Overrides.NONE)
                        .notes())
                .singleElement()
                .asString()
                .contains(
                        "nothing to compare this with: 'k' fires at 2s, and load 'kv' begins at 3s");
        assertThat(ScenarioFile.parse("may.yaml", file.replace("at: 2s", "at: 0s"), Overrides.NONE)
                        .notes())
                .singleElement()
                .asString()
                .contains("'k' fires at 0s; make the step later");
    }

    @Test
    void a_role_that_no_dead_node_has_cannot_be_down() {
        assertThatThrownBy(() -> read("{ when: down(leader(main.kv)), mark: m }", ""))
                .hasMessageContaining("is no leader or follower");
    }

    /** Both were left out of the one variant that they are written for. */
    @Test
    void what_is_written_for_an_omission_is_judged_or_refused() throws InvalidScenario {
        String timeline = "{ at: 5s, id: k, kill: n1, for: 1s }, { at: 9s, pause: n2, for: 1s }";
        String compared = "compare: { faults: [pause, kill] }\n";

        List<Scenario> variants = read(
                        timeline,
                        compared + "expect: { sometimes: [snapshot_sent with faults=kill] }")
                .scenarios(1);

        assertThat(variants)
                .extracting(variant -> variant.expectations().sometimes().size())
                .containsExactly(0, 1);
        assertThatThrownBy(() -> read(
                        timeline,
                        compared + "expect: { during k with faults=pause: { kv.errors: 0 } }"))
                .hasMessageContaining(
                        "no variant checks this: with faults=pause its step is left out");
        // Neither another variant nor what else is left out, as by a swarm, makes it a mistake.
        String fitting = compared + "expect: { during k with faults=kill: { kv.errors: 0 } }";
        assertThat(read(timeline, fitting).scenarios(1)).hasSize(2);
        String several =
                "compare: { faults: [none, 'kill,isolate'] }\nexpect: { 'during k with faults=kill,isolate': { kv.errors: 0 } }";
        assertThat(read(timeline, several).scenarios(1)).hasSize(2);
        assertThat(read(timeline, fitting + "\nomit: k").scenarios(1)).hasSize(2);
    }

    @Test
    void a_virtual_cluster_that_no_binary_serves_is_noted() throws InvalidScenario {
        String text = """
                scenario: too old
                clusters: { east: { version: "25.2", virtual_clusters: { main: {}, old: { version: "23.2" } } } }
                """;

        assertThat(ScenarioFile.parse("old.yaml", text, Overrides.NONE).notes())
                .singleElement()
                .asString()
                .contains("no node serves virtual cluster 'old'");
    }
}
