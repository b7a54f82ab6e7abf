package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.model.Lineage;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Which faults and conditions the seeds of a swarm have. */
final class SwarmDrawTest {
    private static final String TEXT = """
            scenario: s
            clusters: { e: { nodes: 5 } }
            load: { kv: { workload: kv } }
            timeline:
              - { every: 4s..8s, between: [5s, 30s], id: dies, kill: any_node, for: 1s..9s }
              - { at: 10s, id: cut, partition: { between: [n1, others] }, for: 5s }
              - { after: cut, id: then, pause: n2, for: 1s }
              - { at: 12s, id: work, sql: SELECT 1 }
              - { at: 40s, id: calm, heal: {} }
            network: { loss: 1% }
            expect:
              during cut: { kv.errors: 0 }
              within 5s of calm: { kv.errors: 0 }
            """;

    private static ScenarioFile file(String more) throws InvalidScenario {
        return ScenarioFile.parse("test.yaml", TEXT + more, Overrides.NONE).swarming();
    }

    private static String groups(Scenario scenario) {
        Set<String> groups = new TreeSet<>();
        scenario.timeline().stream().map(TimelineStep::group).forEach(groups::add);
        return String.join(" ", groups);
    }

    static List<Path> files() {
        return SampleScenarios.files();
    }

    /** Seen to fail with a stream that all steps share, and with {@code mayGo} always true. */
    @Test
    void each_seed_has_some_of_the_faults_and_all_of_the_work() throws Exception {
        Map<String, Integer> subsets = new TreeMap<>();
        ScenarioFile file = file("");
        for (long seed = 1; seed <= 200; seed++) {
            subsets.merge(groups(file.scenarios(seed).get(0)), 1, Integer::sum);
        }

        assertThat(subsets.keySet())
                .as("what waits for 'cut' goes with it; a statement and a heal are no faults")
                .containsExactlyInAnyOrder(
                        "calm cut dies then work",
                        "calm cut dies work",
                        "calm cut then work",
                        "calm cut work",
                        "calm dies work");
        assertThat(subsets.values()).allMatch(count -> count >= 10);
    }

    /** Seen to fail when compared values are drawn over, and when written ones are. */
    @Test
    void what_the_file_says_stays() throws Exception {
        Set<String> versions = new TreeSet<>();
        Set<Double> losses = new TreeSet<>();
        Set<Long> offsets = new TreeSet<>();
        ScenarioFile file = file("compare: { clocks.offset: [5ms, 7ms] }");
        for (long seed = 1; seed <= 50; seed++) {
            for (Scenario scenario : file.scenarios(seed)) {
                versions.add(scenario.clusters().get(0).version().toString());
                losses.add(scenario.environment().network().lossFraction());
                offsets.add(scenario.environment().clocks().offsetNanosMax());
            }
        }

        assertThat(versions).hasSize(2);
        assertThat(losses).containsExactly(0.01);
        assertThat(offsets).containsExactly(5_000_000L, 7_000_000L);
    }

    @Test
    void no_offset_is_drawn_beside_a_limit_of_the_file() throws Exception {
        for (String limit : List.of(
                "clocks: { max_offset: 50ms }", "compare: { clocks.max_offset: [50ms, 1s] }")) {
            Set<Long> offsets = new TreeSet<>();
            for (long seed = 1; seed <= 10; seed++) {
                offsets.add(file(limit)
                        .scenarios(seed)
                        .get(0)
                        .environment()
                        .clocks()
                        .offsetNanosMax());
            }
            assertThat(offsets).as(limit).hasSize(1);
        }
    }

    /**
     * What one run had can be had again with a small change, whatever the run's own seed is. Seen
     * to fail when the run's own seed decides what is drawn anew, and with no later seed asked.
     */
    @Test
    @Tag("slow")
    void a_later_seed_draws_a_part_anew() throws Exception {
        int anew = 0;
        int differing = 0;
        ScenarioFile file = file("");
        for (long seed = 1; seed <= 100; seed++) {
            List<String> first = conditions(file, List.of(seed), 1);
            List<String> later = conditions(file, List.of(seed + 100), 1);
            List<String> both = conditions(file, List.of(seed, seed + 100), 1);
            assertThat(conditions(file, List.of(seed, seed + 100), 2)).isEqualTo(both);
            for (int i = 0; i < both.size(); i++) {
                assertThat(both.get(i)).isIn(first.get(i), later.get(i));
                differing += first.get(i).equals(later.get(i)) ? 0 : 1;
                anew += first.get(i).equals(both.get(i)) ? 0 : 1;
            }
        }
        assertThat((double) anew / differing).isBetween(0.06, 0.2);
    }

    /** Each is a draw of its own. */
    private static List<String> conditions(ScenarioFile file, List<Long> drawsOf, long seed)
            throws InvalidScenario {
        Scenario scenario = file.swarming(Lineage.of(drawsOf)).scenarios(seed).get(0);
        return List.of(
                "" + scenario.environment().network().betweenZones(),
                "" + scenario.environment().clocks().offsetNanosMax(),
                "" + scenario.environment().clocks().driftPpmMax(),
                "" + scenario.environment().disk().sync(),
                "" + scenario.clusters().get(0).version());
    }

    /** The copy lies beside a failure that a swarm found, and has to fail the same way. */
    @ParameterizedTest
    @Tag("slow")
    @MethodSource("files")
    void the_expanded_copy_is_the_same_scenario_without_drawing(Path path) throws Exception {
        copiesAreTheSame(path, 1 + Math.floorMod(path.getFileName().toString().hashCode(), 40));
    }

    @ParameterizedTest
    @MethodSource("files")
    @Tag("nightly")
    void the_expanded_copy_is_the_same_with_many_seeds(Path path) throws Exception {
        copiesAreTheSame(path, LongStream.rangeClosed(1, 40).toArray());
    }

    private static void copiesAreTheSame(Path path, long... seeds) throws Exception {
        ScenarioFile original = ScenarioFile.load(path, Overrides.NONE).swarming();
        for (long seed : seeds) {
            ScenarioFile copy =
                    ScenarioFile.parse(path.toString(), original.expanded(seed), Overrides.NONE);

            assertThat(withoutMarks(copy.scenarios(seed)))
                    .isEqualTo(withoutMarks(original.scenarios(seed)));
        }
    }

    private static String withoutMarks(List<Scenario> scenarios) {
        return scenarios.toString().replaceAll("position=[^\\s,\\]]*", "");
    }

    @Test
    void behind_a_mark_each_seed_draws_the_steps_that_wait_for_it_or_have_a_range_of_times()
            throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", """
                scenario: s
                clusters: { e: { nodes: 5 } }
                from: m
                timeline:
                  - { at: 2s, id: m, mark: m }
                  - { after: m, id: first, pause: n1, for: 1s..2s }
                  - { after: first, id: second, pause: n2, for: 1s..2s }
                  - { at: 3s..4s, id: ranged, pause: n3, for: 1s }
                  - { at: { one_of: [5s, 6s] }, id: chosen, pause: n5, for: 1s }
                  - { at: 9s, id: fixed, pause: n4, for: 1s }
                """, Overrides.NONE).swarming();
        List<String> subsets = new ArrayList<>();
        for (long seed = 1; seed <= 40; seed++) {
            subsets.add(groups(file.scenarios(seed).get(0)));
        }

        for (String step : List.of("first", "second", "ranged", "chosen")) {
            assertThat(subsets)
                    .as(step)
                    .anyMatch(steps -> steps.contains(step))
                    .anyMatch(steps -> !steps.contains(step));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "heal: {} }\n  - { at: 7s, id: fault, isolate: n2 }",
                "resume: n2 }\n  - { at: 7s, id: fault, pause: n2 }",
                "resume: n2 }\n  - { after: m, wait: 2s, id: fault, pause: n2 }"
            })
    void a_remedy_across_the_mark_is_that_of_the_marks_seed_and_no_fault_lacks_it(String steps)
            throws Exception {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline:
                  - { at: 1s, id: early, slow_cpu: { node: n3, factor: 2 }, for: 3s }
                  - { at: 5s, id: m, mark: m }
                  - { at: 6s, id: other, kill: n3, for: 200ms }
                  - { every: 2s, between: [2s, 10s], id: mend, %s
                """.formatted(steps);
        ScenarioFile plain =
                ScenarioFile.parse("test.yaml", text, Overrides.NONE).swarming();
        Set<String> futures = new TreeSet<>();
        for (long ofMark = 1; ofMark <= 12; ofMark++) {
            String from = "from: { mark: m, seed: " + ofMark + " }\n";
            ScenarioFile file =
                    ScenarioFile.parse("test.yaml", text + from, Overrides.NONE).swarming();
            List<String> past = before(5, plain.scenarios(ofMark).get(0));
            for (long seed = 1; seed <= 6; seed++) {
                Scenario run = file.scenarios(seed).get(0);
                assertThat(before(5, run)).as("seed %d %s", seed, from).isEqualTo(past);
                assertThat(groups(run))
                        .as("seed %d %s", seed, from)
                        .matches(has -> has.contains("mend") || !has.contains("fault"))
                        .containsAnyOf("fault", "other");
                futures.add(groups(run));
            }
        }

        assertThat(futures)
                .anyMatch(has -> has.contains("fault"))
                .anyMatch(has -> !has.contains("mend"));
    }

    @Test
    void a_resume_stays_for_a_pause_that_waits_for_it() throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", """
                scenario: s
                clusters: { e: { nodes: 3 } }
                omit: first
                timeline:
                  - { at: 1s, id: first, pause: n2 }
                  - { at: 3s, id: woken, resume: n2 }
                  - { after: woken, wait: 2s, id: second, pause: n2 }
                """, Overrides.NONE);

        assertThat(groups(file.scenarios(1).get(0))).contains("second");
    }

    private static List<String> before(long seconds, Scenario scenario) {
        return scenario.timeline().stream()
                .filter(step -> step.trigger() instanceof StepTrigger.At at
                        && at.atNanos() < seconds * 1_000_000_000L)
                .map(TimelineStep::id)
                .toList();
    }

    @Test
    void each_seed_keeps_a_fault_also_where_all_wait_for_a_mark() throws Exception {
        ScenarioFile file =
                ScenarioFile.parse("after.yaml", """
                scenario: a fault behind a mark
                clusters: { e: { nodes: 3 } }
                timeline: [{ at: 2s, id: behind, mark: behind }, { after: behind, pause: n1, for: 1s }]
                horizon: 9s
                """, Overrides.NONE).swarming();
        for (long seed = 1; seed <= 10; seed++) {
            assertThat(file.scenarios(seed).get(0).timeline()).hasSize(2);
        }
    }

    @Test
    void the_seed_of_the_mark_keeps_a_fault_behind_it_too() throws Exception {
        for (long seed = 1; seed <= 20; seed++) {
            ScenarioFile file =
                    ScenarioFile.parse("test.yaml", """
                    scenario: s
                    clusters: { e: { nodes: 3 } }
                    from: { mark: m, seed: %d }
                    timeline:
                      - { every: 500ms, between: [500ms, 1500ms], id: early, pause: n3, for: 100ms }
                      - { at: 2s, mark: m }
                      - { at: 3s, id: late, pause: n2, for: 100ms }
                    """.formatted(seed), Overrides.NONE);

            assertThat(file.swarming().scenarios(seed).get(0).steps("late")).hasSize(1);
        }
    }

    @Test
    void a_search_from_a_run_with_the_draws_of_others_has_its_past() throws Exception {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline:
                  - { every: 200ms..500ms, between: [500ms, 1500ms], id: early, pause: n3, for: 100ms }
                  - { at: 2s, mark: m }
                  - { at: 1s, id: below, isolate: n1, for: 100ms..900ms }
                """;
        for (long seed = 1; seed <= 10; seed++) {
            String from = "from: { mark: m, seed: 731, draws_of: [%d, 402] }".formatted(seed);
            String original = ScenarioFile.parse("test.yaml", text, Overrides.NONE)
                    .swarming(Lineage.of(List.of(seed, 402L)))
                    .expanded(731);
            String search = ScenarioFile.parse("test.yaml", text + from, Overrides.NONE)
                    .swarming()
                    .expanded(5);

            assertThat(past(search)).isEqualTo(past(original));
        }
    }

    private static List<String> past(String expanded) {
        return expanded.lines()
                .filter(line -> !line.matches("(from|  mark|  seed|  draws_of|seed):.*"))
                .toList();
    }

    @Test
    void a_later_run_has_the_points_of_the_one_that_it_learns_from() throws Exception {
        int withPoints = 0;
        for (long seed = 1; seed <= 8; seed++) {
            String own = points(file("").expanded(seed));
            withPoints += own.contains(".") ? 1 : 0;
            assertThat(points(ScenarioFile.parse("test.yaml", TEXT, Overrides.NONE)
                            .swarming(Lineage.of(List.of(seed)))
                            .expanded(600)))
                    .isEqualTo(own);
        }
        assertThat(withPoints).isPositive();
    }

    private static String points(String expanded) {
        return expanded.lines()
                .filter(line -> line.startsWith("buggify:"))
                .findFirst()
                .orElse("");
    }

    @Test
    void no_version_is_drawn_beside_a_setting_that_is_compared() throws Exception {
        ScenarioFile file = file("""
                compare:
                  'clusters.e.settings."server.time_until_store_dead"': [2m, 3m]
                """);
        for (long seed = 1; seed <= 8; seed++) {
            assertThat(file.scenarios(seed).get(0).clusters().get(0).version())
                    .asString()
                    .doesNotContain("24.1");
        }
    }

    @Test
    void a_resume_goes_with_its_pause() throws Exception {
        assertThat(subsets("""
                timeline:
                  - { at: 1s, id: one, pause: n1 }
                  - { at: 2s, id: one-on, resume: n1 }
                  - { at: 3s, id: two, pause: n2 }
                  - { at: 4s, id: two-on, resume: n2 }
                """))
                .containsExactly("one one-on", "one one-on two two-on", "two two-on");
    }

    @Test
    void a_resume_goes_with_its_own_pause_of_a_node_that_is_paused_twice() throws Exception {
        assertThat(subsets("""
                timeline:
                  - { at: 1s, id: one, pause: n1 }
                  - { at: 2s, id: one-on, resume: n1 }
                  - { at: 3s, id: two, pause: n1 }
                  - { at: 4s, id: two-on, resume: n1 }
                """))
                .containsExactly("one one-on", "one one-on two two-on", "two two-on");
    }

    @Test
    void a_fault_stays_that_waits_for_no_remedy() throws Exception {
        assertThat(subsets("""
                timeline:
                  - { at: 500ms, id: go, mark: m }
                  - { after: go, id: one, pause: n1 }
                  - { at: 1s, id: one-on, resume: n1 }
                  - { after: one-on, id: two, kill: n2, for: 1s }
                """)).containsExactly("go one one-on", "go one one-on two");
    }

    @Test
    void a_fault_stays_behind_a_remedy_that_always_stays() throws Exception {
        assertThat(subsets("""
                timeline:
                  - { at: 500ms, id: cut, isolate: n1 }
                  - { at: 1s, id: go, mark: m }
                  - { at: 2s, id: healed, heal: cut }
                  - { after: healed, id: two, pause: n2, for: 1s }
                from: m
                """)).containsExactly("cut go healed two");
    }

    @Test
    void the_side_of_a_step_is_that_of_its_compared_times() throws Exception {
        assertThat(subsets("""
                timeline:
                  - { at: 3s, id: one, pause: n1, for: 100ms }
                  - { at: 2s, id: go, mark: m }
                  - { at: 1s, id: two, pause: n2, for: 100ms }
                  - { at: 4s, id: three, pause: n3, for: 100ms }
                from: m
                compare: { timeline.two.at: [3s, 3500ms] }
                """)).containsExactly("go one three", "go one three two", "go one two");
    }

    /** The steps that the first twenty seeds leave of a file, in its first variant. */
    private static Set<String> subsets(String rest) throws Exception {
        ScenarioFile file = ScenarioFile.parse(
                        "test.yaml",
                        "scenario: s\nclusters: { e: { nodes: 3 } }\n" + rest,
                        Overrides.NONE)
                .swarming();
        Set<String> subsets = new TreeSet<>();
        for (long seed = 1; seed <= 20; seed++) {
            subsets.add(groups(file.scenarios(seed).get(0)));
        }
        return subsets;
    }

    @Test
    void each_compared_kind_of_fault_keeps_one() throws Exception {
        ScenarioFile file = file("compare: { faults: [kill, partition] }");
        for (long seed = 1; seed <= 30; seed++) {
            assertThat(file.scenarios(seed))
                    .map(SwarmDrawTest::groups)
                    .containsExactly("dies", "cut");
        }
    }

    /** How many of 200 seeds have each set of steps. */
    private static Map<String, Integer> countedSubsets(String timeline) throws InvalidScenario {
        ScenarioFile file = ScenarioFile.parse(
                        "test.yaml",
                        "scenario: s\nclusters: { e: { nodes: 5 } }\nhorizon: 60s\ntimeline:\n"
                                + timeline.indent(2),
                        Overrides.NONE)
                .swarming();
        Map<String, Integer> subsets = new TreeMap<>();
        for (long seed = 1; seed <= 200; seed++) {
            subsets.merge(groups(file.scenarios(seed).get(0)), 1, Integer::sum);
        }
        return subsets;
    }

    @Test
    void a_restart_goes_with_what_took_its_node_down() throws Exception {
        Map<String, Integer> subsets = countedSubsets("""
                - { at: 3s, id: a, stop: n1 }
                - { at: 10s, id: b, kill: n2 }
                - { at: 18s, id: a2, restart: n1 }
                - { at: 20s, id: b2, restart: { node: n2 } }
                - { at: 28s, id: c, drain: n1 }
                - { at: 43s, id: c2, restart: n1 }
                - { at: 50s, id: own, restart: n3 }
                """);

        assertThat(subsets.keySet())
                .containsExactlyInAnyOrder(
                        "a a2 own",
                        "b b2 own",
                        "c c2 own",
                        "a a2 b b2 own",
                        "a a2 c c2 own",
                        "b b2 c c2 own",
                        "a a2 b b2 c c2 own");
    }

    @Test
    void a_fault_that_stays_keeps_what_ends_it() throws Exception {
        assertThat(countedSubsets("""
                        - { every: 10s, between: [3s, 25s], id: cut, isolate: any_node }
                        - { every: 10s, between: [7s, 29s], id: mend, heal: {} }
                        """)).containsOnlyKeys("cut mend");
        assertThat(countedSubsets("""
                        - { at: 3s, id: cut, isolate: n1 }
                        - { at: 5s, id: slow, slow_cpu: { node: n2, factor: 2 }, for: 3s }
                        - { after: slow, id: mend, heal: cut }
                        """)).containsOnlyKeys("cut mend slow", "slow");
    }

    @Test
    void a_quarter_of_the_seeds_have_the_end_of_a_long_chain() throws Exception {
        StringBuilder chain = new StringBuilder("""
                - { at: 1s, id: other, pause: n2, for: 1s }
                - { at: 1s, id: p0, pause: n1, for: 1s }
                """);
        for (int i = 1; i < 8; i++) {
            chain.append("- { after: p" + (i - 1) + ", id: p" + i + ", pause: n1, for: 1s }\n");
        }

        Map<String, Integer> subsets = countedSubsets(chain.toString());

        int whole = subsets.entrySet().stream()
                .filter(subset -> subset.getKey().endsWith("p7"))
                .mapToInt(Map.Entry::getValue)
                .sum();
        assertThat(whole).isBetween(40, 90);
        assertThat(subsets).containsKeys("p0 p1 p2", "other");
    }

    @Test
    void a_restart_stays_for_what_waits_for_it_and_for_a_node_that_hangs() throws Exception {
        assertThat(countedSubsets("""
                        - { at: 3s, id: k, kill: n1 }
                        - { at: 6s, id: r, restart: n1 }
                        - { after: r, id: work, sql: SELECT 1 }
                        - { at: 30s, id: p, pause: n2, for: 1s }
                        """)).containsOnlyKeys("k r work", "k p r work");
        assertThat(countedSubsets("""
                        - { at: 3s, id: p, pause: n1 }
                        - { at: 6s, id: k, kill: n1 }
                        - { at: 9s, id: r, restart: n1 }
                        """)).containsOnlyKeys("p r", "k r", "k p r");
    }

    @Test
    void a_heal_of_everything_holds_no_fault_back_that_it_does_not_end() throws Exception {
        assertThat(countedSubsets("""
                        - { at: 3s, id: a, isolate: n1 }
                        - { after: a, wait: 3s, id: a2, heal: {} }
                        - { at: 20s, id: b, pause: n2 }
                        - { after: b, wait: 3s, id: b2, heal: {} }
                        - { at: 40s, id: c, kill: n3 }
                        """)).hasSize(7);
    }
}
