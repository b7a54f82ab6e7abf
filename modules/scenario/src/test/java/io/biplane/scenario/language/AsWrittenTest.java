package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.model.Expectations;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is expected of a file as it is written, and of a swarm's seed. */
final class AsWrittenTest {
    private static final String HEAD = """
            scenario: s
            clusters: { e: { nodes: 3 } }
            load: { kv: { workload: kv } }
            timeline: [{ at: 5s, pause: n1, for: 1s }]
            """;
    private static final String EXPECT = """
            expect:
              always: no_lost_writes(kv)
              before: { kv.errors: 0 }
              as_written:
                always: [not single_leaseholder, linearizable(kv)]
                before: { kv.p99: < 20ms }
            """;

    private static ScenarioFile file(String expect) throws InvalidScenario {
        return ScenarioFile.parse("test.yaml", HEAD + expect, Overrides.NONE);
    }

    private static Expectations of(ScenarioFile file) throws InvalidScenario {
        return file.scenarios(1).get(0).expectations();
    }

    @Test
    void a_run_judges_all() throws Exception {
        Expectations all = of(file(EXPECT));

        assertThat(all.always())
                .extracting(Check::label)
                .containsExactly(
                        "raft_safety",
                        "not single_leaseholder",
                        "tenant_isolation",
                        "no_lost_writes(kv)",
                        "linearizable(kv)");
        assertThat(all.thresholds())
                .extracting(Threshold::text)
                .containsExactly("kv.errors = 0 before", "kv.p99 < 20ms before");
    }

    @Test
    void a_seed_of_a_swarm_judges_the_rest_and_may_show_the_anomaly() throws Exception {
        Expectations rest = of(file(EXPECT).swarming());

        assertThat(rest.always())
                .extracting(Check::label)
                .containsExactly(
                        "raft_safety",
                        "maybe not single_leaseholder",
                        "tenant_isolation",
                        "no_lost_writes(kv)");
        assertThat(rest.thresholds())
                .extracting(Threshold::text)
                .containsExactly("kv.errors = 0 before");
    }

    @Test
    void nothing_need_be_left() throws Exception {
        ScenarioFile file = file("expect: { as_written: { overall: { kv.errors: 0 } } }");

        assertThat(of(file.swarming()).thresholds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            { sometimes: lease_acquired }      | 'sometimes' cannot stand under 'as_written'
            { as_written: {} }                 | 'as_written' cannot stand under 'as_written'
            { during nothing: { kv.max: 1s } } | nothing
            { always: [raft_safety, not raft_safety] } | 'not raft_safety' contradicts 'raft_safety'
            true                               | expected a mapping with always, and scopes
            """)
    void a_mistake_is_told_with_its_place(String written, String words) {
        assertThatThrownBy(() -> file("expect: { as_written: " + written + " }"))
                .isInstanceOf(InvalidScenario.class)
                .hasMessageContaining("test.yaml:5:")
                .hasMessageContaining(words);
    }
}
