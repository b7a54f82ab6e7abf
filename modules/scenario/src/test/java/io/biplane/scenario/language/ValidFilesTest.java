package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.TimelineStep;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** Files without mistakes that look like some, and what flags and swarms make of them. */
final class ValidFilesTest {
    private static final String HEAD = """
            scenario: s
            clusters: { east: { nodes: 3, spare_nodes: 1 } }
            load: { kv: { workload: kv }, other: { workload: kv } }
            horizon: 60s
            """;

    private static ScenarioFile file(String rest) throws InvalidScenario {
        return ScenarioFile.parse("test.yaml", HEAD + rest, Overrides.NONE);
    }

    private static ScenarioFile file(String rest, String path, String value)
            throws InvalidScenario {
        return ScenarioFile.parse(
                "test.yaml", HEAD + rest, Overrides.NONE.with(path, value, "--set"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timeline: [{at: 5s, add_node: n4}, {at: 20s, kill: n4}]",
                "timeline: [{at: 5s, pause: n1}, {at: 6s, pause: n1, for: 1s}, {at: 9s, resume: n1}]",
                "timeline: [{at: 5s, kill: leaseholder(east.r7)}]",
                """
        budget: {quiet: [[20s, 30s]]}
        timeline: [{at: 5s, id: p, isolate: n1}, {after: p, wait: 15s, kill: n2}]
        """,
                """
        timeline: [{at: 5s, id: p, pause: n1}, {at: 9s, restart: n1}]
        expect: {within 5s of p: {kv.errors: 0}}
        """,
                """
        compare: {load.kv.workload: [kv, bank]}
        expect:
          always: [bank_total(kv) with workload=bank, linearizable(kv) with workload=kv]
          overall with workload=kv: {kv.span.errors: 0}
        """,
                """
        timeline: [{at: 5s, id: k, kill: n1, for: 5s}]
        compare: {timeline.k.for: [5s, 50s]}
        expect: {within 10s of k with for=5s: {kv.errors: 0}}
        """,
                "expect:",
                "network:\nclocks:\ndisk:",
                "description: \"a\\e[1m\""
            })
    void it_is_taken_and_so_are_its_copy_and_the_draws_of_a_swarm(String rest) throws Exception {
        ScenarioFile file = file(rest);
        for (long seed = 1; seed <= 4; seed++) {
            String copy = file.swarming().expanded(seed);
            assertThat(ScenarioFile.parse("copy.yaml", copy, Overrides.NONE).scenarios(seed))
                    .hasSameSizeAs(file.scenarios(seed));
        }
    }

    @Test
    void the_copy_of_a_file_that_compares_how_often_has_the_firings_of_each_variant()
            throws Exception {
        ScenarioFile file = file("""
                timeline: [{every: 9s, between: [5s, 40s], id: p, pause: n1, for: 1s..2s}]
                compare: {timeline.p.every: [5s..7s, 20s]}
                """);
        ScenarioFile copy = ScenarioFile.parse("copy.yaml", file.expanded(3), Overrides.NONE);

        assertThat(firings(copy)).isEqualTo(firings(file)).hasSizeGreaterThan(6);
    }

    private static List<String> firings(ScenarioFile file) throws InvalidScenario {
        return file.scenarios(3).stream()
                .flatMap(one -> one.timeline().stream())
                .map(step -> step.id() + step.trigger() + step.forNanos())
                .toList();
    }

    @Test
    void omit_takes_an_id_before_a_verb() throws Exception {
        Scenario scenario = file("""
                timeline: [{at: 5s, id: kill, kill: n1}, {at: 20s, id: second, kill: n2}]
                omit: kill
                expect: {after kill: {kv.errors: 0}}
                """).scenarios(1).get(0);

        assertThat(scenario.timeline()).extracting(TimelineStep::id).containsExactly("second");
        assertThat(scenario.expectations().thresholds()).isEmpty();
    }

    @Test
    void drift_is_plus_or_minus_whatever_its_sign() throws Exception {
        assertThat(file("clocks: {drift: -50ppm}")
                        .scenarios(1)
                        .get(0)
                        .environment()
                        .clocks())
                .isEqualTo(file("clocks: {drift: 50ppm}")
                        .scenarios(1)
                        .get(0)
                        .environment()
                        .clocks());
    }

    @Test
    void a_flag_for_a_compared_key_is_one_value_for_all_its_places() throws Exception {
        String rates = "compare: {load.*.rate: [20/s, 30/s]}";
        String nodes =
                "timeline: [{at: 5s, id: k, pause: n1}]\ncompare: {timeline.k.pause: [n1, n2]}";

        assertThatThrownBy(() -> file(rates, "load.kv.rate", "5/s"))
                .hasMessageContaining("'load.*.rate' is compared");
        assertThatThrownBy(() -> file(nodes, "timeline.k.pause", "[n2, n3]"))
                .hasMessageContaining("'timeline.k.pause' is compared");
        assertThatThrownBy(() -> file(rates, "load.kv", "{workload: kv, rate: 7/s}"))
                .hasMessageContaining("'load.*.rate' is compared");
        assertThat(file(rates, "load.kv", "{workload: kv, clients: 7}").scenarios(1))
                .hasSize(2);
        List<Scenario> left =
                file("compare: {nodes: [3, 5]}", "clusters.east.nodes", "4").scenarios(1);
        assertThat(left).extracting(one -> one.variant().label()).containsExactly("nodes=4");
    }

    @Test
    void a_star_makes_no_section_without_entries() {
        assertThatThrownBy(() -> file("", "virtual_clusters.*.ranges", "8"))
                .hasMessageContaining("there is nothing to set in clusters.*.virtual_clusters");
    }

    @Test
    void a_star_passes_over_what_has_no_entries() throws Exception {
        String text = "scenario: s\nclusters: {a: {virtual_clusters: {x: {}}}, b: {}}";
        Overrides ranges = Overrides.NONE.with("virtual_clusters.*.ranges", "7", "--set");

        assertThat(ScenarioFile.parse("test.yaml", text, ranges).expanded(1))
                .containsOnlyOnce("ranges: 7")
                .containsOnlyOnce("virtual_clusters");
    }

    @Test
    void lists_too_deep_for_the_parser_are_a_mistake() {
        assertThatThrownBy(() -> file("description: " + "[".repeat(20_000) + "]".repeat(20_000)))
                .isInstanceOf(InvalidScenario.class)
                .hasMessageContaining("levels deep");
    }
}
