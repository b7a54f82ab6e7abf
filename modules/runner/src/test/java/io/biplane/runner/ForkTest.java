package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.runner.shrink.Cuts;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.language.types.LineageText;
import io.biplane.scenario.model.Fork;
import io.biplane.scenario.model.Lineage;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.TimelineStep;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The keys {@code from} and {@code splice}: one run up to an instant, and a future for each seed.
 */
class ForkTest {
    private static final long MARK_NANOS = 2_000_000_000L;
    private static final String TEXT = """
            scenario: a search that begins when a node is behind
            horizon: 4s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 3, rate: 20/s..40/s, keys: 5 } }
            timeline:
              - { every: 200ms..900ms, between: [0s, 3s], id: busy, slow_cpu: { node: any_node, factor: 2..9 }, for: 100ms..900ms }
              - { at: 500ms..1500ms, id: away, pause: follower(main.kv), for: 1s }
              - { at: 2s, mark: behind }
              - { every: 200ms..900ms, between: [2s, 3s], id: hangs, disk_stall: any_node, for: 10ms..500ms }
              - { at: 3s, id: still, pause: any_node, for: 10ms..500ms }
            """;
    private static final String FROM = "from: { mark: behind, seed: 7 }";

    private static ScenarioFile file(String text) throws InvalidScenario {
        return ScenarioFile.parse("fork.yaml", text, Overrides.NONE);
    }

    /** Digests of the trace just before the mark, and at the horizon. */
    private static List<Long> digests(ScenarioFile file, long seed) throws InvalidScenario {
        return digests(file, seed, MARK_NANOS - 1, 2 * MARK_NANOS);
    }

    /** The run ends at the last of the instants. */
    private static List<Long> digests(ScenarioFile file, long seed, long... atNanos)
            throws InvalidScenario {
        List<Long> digests = new ArrayList<>();
        ScenarioRuns.driven(file, seed, run -> {
            for (long at : atNanos) {
                run.runUntil(at);
                digests.add(run.clusters().all().get(0).simulation().trace().digest());
            }
        });
        return digests;
    }

    @Test
    void all_seeds_share_the_run_up_to_the_mark_and_nothing_behind_it() throws Exception {
        List<Long> original = digests(file(TEXT).swarming(), 7);
        ScenarioFile forked = file(TEXT + FROM).swarming();
        List<Long> one = digests(forked, 1);
        List<Long> other = digests(forked, 2);
        assertThat(List.of(one.get(0), other.get(0))).containsOnly(original.get(0));
        assertThat(List.of(one.get(1), other.get(1), original.get(1))).doesNotHaveDuplicates();
        assertThat(digests(forked, 7)).isEqualTo(original);
        assertThat(digests(file(forked.expanded(2)), 2))
                .as("the copy in a run's folder")
                .isEqualTo(other);
    }

    /** The third is cut before its parent's last splice, the fourth behind it. */
    @ParameterizedTest
    @ValueSource(strings = {"", FROM})
    void a_spliced_run_is_its_parent_until_the_splice_through_generations(String from)
            throws Exception {
        ScenarioFile file = file(TEXT + from);
        Lineage parent = Lineage.of(List.of(5L, 402L));
        long seed = 10;
        long[] probes = {
            2_199_999_999L, 2_399_999_999L, 2_699_999_999L, 3_049_999_999L, 2 * MARK_NANOS
        };
        List<Long> ofParent = digests(file.swarming(parent), seed, probes);
        for (int cut : new int[] {0, 2, 1, 3}) {
            Lineage child = parent.splicedAt(probes[cut] + 1, seed);
            List<Long> ofChild = digests(file.swarming(child), ++seed, probes);

            assertThat(ofChild.get(cut)).as("%s", child).isEqualTo(ofParent.get(cut));
            assertThat(ofChild.getLast()).isNotEqualTo(ofParent.getLast());
            parent = child;
            ofParent = ofChild;
        }
        assertThat(parent).hasToString("5,402,10@2.2s,11@2.4s,13@3.05s");
        assertThat(digests(file(file.swarming(parent).expanded(seed)), seed, probes))
                .as("the copy in a run's folder")
                .isEqualTo(ofParent);
    }

    @Test
    @Tag("slow")
    void so_it_is_with_all_faults_of_the_standard_scenario() throws Exception {
        ScenarioFile file =
                ScenarioFile.load(Path.of("../../scenarios/faults/standard.yaml"), Overrides.NONE);
        for (long seed = 1; seed <= 2; seed++) {
            long atNanos = seed * 8_642_000_000L;
            ScenarioFile child = file.swarming(Lineage.NONE.splicedAt(atNanos, seed));

            assertThat(digests(child, 100 + seed, atNanos - 1))
                    .isEqualTo(digests(file.swarming(), seed, atNanos - 1));
        }
    }

    @Test
    void steps_behind_a_splice_are_drawn_by_the_next_seed() throws Exception {
        ScenarioFile spliced = file(TEXT + "splice: [7@1600ms, 8@2900ms]");
        Scenario run = spliced.scenarios(9).get(0);

        assertThat(run.steps("away")).isEqualTo(steps(7, "away")).isNotEqualTo(steps(8, "away"));
        assertThat(run.steps("hangs#1"))
                .isEqualTo(steps(8, "hangs#1"))
                .isNotEqualTo(steps(9, "hangs#1"));
        assertThat(run.steps("still")).isEqualTo(steps(9, "still")).isNotEqualTo(steps(8, "still"));
        assertThat(spliced.withoutSplices().scenarios(9)).isEqualTo(file(TEXT).scenarios(9));
    }

    private static List<TimelineStep> steps(long seed, String id) throws InvalidScenario {
        return file(TEXT).scenarios(seed).get(0).steps(id);
    }

    /** A splice behind the mark says who draws at the mark, too. */
    @Test
    void a_search_may_begin_in_a_spliced_run() throws Exception {
        ScenarioFile spliced = file(TEXT).swarming(LineageText.parse("3@1s,4@3s"));
        ScenarioFile search = file(TEXT + "from: { mark: behind, seed: 7, splice: [3@1s, 4@3s] }");

        assertThat(digests(search.swarming(), 20).get(0))
                .isEqualTo(digests(spliced, 7).get(0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            splice: [3@2s, 4@1s]                            | 4@1s ends no later than 3@2s
            from: behind\\nsplice: 4@1s                     | 4@1s ends no later than 1@2s
            from: { mark: behind, splice: [3@1s, 4@1s] }    | 4@1s ends no later than 3@1s
            splice: 4                                       | does not say until when
            splice: 9223372036854775808@1s                  | is no seed
            """)
    void splices_that_cannot_be_are_refused(String key, String told) {
        assertThatThrownBy(() -> file(TEXT + key.translateEscapes())).hasMessageContaining(told);
    }

    @Test
    void a_step_that_waits_until_behind_the_mark_is_drawn_by_each_seed() throws Exception {
        String late =
                "  - { after: away, wait: 1500ms..2s, id: late, slow_cpu: { node: n1, factor: 2 }, for: 1ms..90ms }\n";
        String soon = late.replace("late", "soon").replace("1500ms..2s", "1ms..1s");
        ScenarioFile forked = file(TEXT + late + soon + FROM);
        Scenario one = forked.scenarios(1).get(0);
        Scenario other = forked.scenarios(2).get(0);

        assertThat(one.steps("late").get(0).forNanos())
                .isNotEqualTo(other.steps("late").get(0).forNanos());
        assertThat(one.steps("soon")).isEqualTo(other.steps("soon"));
        assertThat(digests(forked, 1).get(0)).isEqualTo(digests(forked, 2).get(0));
    }

    @Test
    void the_first_firing_behind_the_mark_comes_when_each_seed_draws_it() throws Exception {
        ScenarioFile forked = file(TEXT + repeating("1500ms..2s", "[1s, 3s]") + FROM);
        Scenario one = forked.scenarios(1).get(0);
        Scenario other = forked.scenarios(2).get(0);

        assertThat(one.steps("slow#1")).hasSize(1).isEqualTo(other.steps("slow#1"));
        assertThat(one.steps("slow#2").get(0).trigger())
                .isNotEqualTo(other.steps("slow#2").get(0).trigger());
        assertThat(digests(forked, 1).get(0)).isEqualTo(digests(forked, 2).get(0));
    }

    /** A step that waits for the last firing would come before the mark with some. */
    @Test
    void whether_there_is_one_is_the_same_for_all_seeds() throws Exception {
        ScenarioFile forked = file(TEXT + repeating("1s..3s", "[1s, 3s]") + FROM);
        Set<Boolean> isRepeated = new TreeSet<>();
        for (long seed = 1; seed <= 20; seed++) {
            isRepeated.add(forked.scenarios(seed).get(0).steps("slow#2").isEmpty());
        }

        assertThat(isRepeated).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"'[1s, 3s]', true", "'[1s, 2s]', false", "'[2s, 3s]', false"})
    void a_step_crosses_the_mark_by_its_between_whatever_is_drawn(String between, boolean crosses)
            throws Exception {
        Scenario scenario =
                file(TEXT + repeating("9s", between) + FROM).scenarios(1).get(0);

        assertThat(scenario.environment().fork().orElseThrow().crossedBy().contains("slow"))
                .isEqualTo(crosses);
    }

    private static String repeating(String every, String between) {
        return "  - { every: " + every + ", between: " + between
                + ", id: slow, slow_cpu: { node: n1, factor: 2 }, for: 9ms }\n";
    }

    @Test
    void a_run_that_is_cut_before_its_mark_is_still_that_of_the_marks_seed() throws Exception {
        ScenarioFile forked = file(TEXT.replace("at: 2s, mark", "at: 3s, mark") + FROM);
        Tree whole = TreeReader.read("fork.yaml", forked.expanded(2), new ArrayList<>())
                .orElseThrow();

        ScenarioFile cut = file(TreeWriter.write(Cuts.until(whole, 2_600_000_000L)));

        assertThat(cut.scenarios(2).get(0).environment().fork())
                .contains(new Fork(2_599_000_000L, 7));
        assertThat(digests(cut, 2, MARK_NANOS - 1)).isEqualTo(digests(cut, 3, MARK_NANOS - 1));
    }

    @Test
    void a_wait_moves_no_step_across_the_mark_in_one_variant_alone() throws Exception {
        ScenarioFile compared = file(TEXT
                + "  - { after: away, wait: 400ms..1500ms, id: next, slow_cpu: { node: n1, factor: 2 }, for: 1ms..90ms }\n"
                + "compare: { timeline.away.at: [100ms, 1500ms] }\n" + FROM);

        for (ScenarioFile file : List.of(compared, file(compared.expanded(2)))) {
            assertThat(file.scenarios(2))
                    .extracting(variant -> variant.steps("next").get(0).forNanos())
                    .containsOnly(
                            compared.scenarios(7).get(0).steps("next").get(0).forNanos());
        }
    }

    @Test
    void all_seeds_look_out_for_the_same_states_before_the_mark() throws Exception {
        ScenarioFile healed = file(TEXT
                        + "  - { at: 3s, id: apart, isolate: n2 }\n"
                        + "  - { when: suspect(n2), id: whole, heal: apart }\n" + FROM)
                .swarming();
        Set<Integer> counts = new TreeSet<>();
        for (long seed = 1; seed <= 20; seed++) {
            counts.add(healed.scenarios(seed).get(0).steps("whole").size());
        }

        assertThat(counts).hasSize(1);
    }

    @Test
    void futures_differ_though_no_step_does() throws Exception {
        ScenarioFile forked = file(TEXT + FROM + "\nfaults: none");
        List<Long> one = digests(forked, 1);
        assertThat(digests(forked, 2)).startsWith(one.get(0)).doesNotContain(one.get(1));
    }

    @Test
    void a_swarm_keeps_the_way_to_the_mark_and_draws_the_faults_behind_it() throws Exception {
        Set<String> parts = new TreeSet<>();
        for (long seed = 1; seed <= 40; seed++) {
            assertThat(file(TEXT).swarming().scenarios(seed).get(0).steps("away"))
                    .hasSize(1);
            Scenario future = file(TEXT + FROM).swarming().scenarios(100 + seed).get(0);
            parts.add(Stream.of("hangs", "still")
                    .filter(id -> !future.steps(id).isEmpty())
                    .toList()
                    .toString());
        }
        assertThat(parts).containsExactlyInAnyOrder("[hangs]", "[still]", "[hangs, still]");
    }

    @Test
    void a_mark_that_is_missing_or_has_no_time_is_refused() {
        assertThatThrownBy(() -> file(TEXT + "from: behnid"))
                .hasMessageContainingAll("fork.yaml:11:7", "no mark 'behnid'", "'behind'");
        assertThatThrownBy(() -> file(TEXT.replace("at: 2s, mark", "after: away, mark") + FROM))
                .hasMessageContainingAll("fork.yaml:8:", "one instant");
    }

    @Test
    void drawn_interleavings_give_another_run_and_the_same_again() throws Exception {
        ScenarioFile drawn = file(TEXT + "explore_interleavings: true");
        assertThat(digests(drawn, 1))
                .isEqualTo(digests(drawn, 1))
                .isNotEqualTo(digests(file(TEXT), 1));
    }
}
