package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.Note;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

final class NamedVariantsTest {
    private static final String FILE = """
            scenario: s
            clusters: { east: { nodes: 3, storage: heap } }
            load: { kv: { workload: kv, clients: 2 } }
            timeline:
              - { at: 2s, id: crash, kill: n1, for: 1s..3s }
              - { every: 2s..4s, between: [6s, 12s], id: slow, pause: n2, for: 1s }
            horizon: 20s
            """;
    private static final String VARIANTS = """
            variants:
              small: {}
              large: { nodes: 5, load.kv.clients: 7, network: { between_zones: 9ms } }
              paused:
                timeline.crash: { at: 3s, pause: n1, for: 1s..2s }
                timeline.slow.between: [6s, 7s]
            expect:
              during crash with large: { kv.errors: 0 }
            """;

    private static ScenarioFile parse(String text, Overrides overrides) throws InvalidScenario {
        return ScenarioFile.parse("test.yaml", text, overrides);
    }

    /** What a run depends on, without places in the file. */
    private static List<String> definite(ScenarioFile file, long seed) throws InvalidScenario {
        return file.scenarios(seed).stream()
                .map(one -> (one.clusters() + " " + one.environment() + one.loads()
                                + one.timeline())
                        .replaceAll("position=(SourcePosition\\[[^]]*]|[^,\\]]*)", ""))
                .toList();
    }

    @Test
    void each_name_gets_its_values_and_its_expectations() throws Exception {
        List<Scenario> all = parse(FILE + VARIANTS, Overrides.NONE).scenarios(1);

        assertThat(all)
                .map(one -> one.variant().label())
                .containsExactly("small", "large", "paused");
        assertThat(all)
                .map(one -> one.clusters().getFirst().founders().size())
                .containsExactly(3, 5, 3);
        assertThat(all).map(one -> one.loads().getFirst().clients()).containsExactly(2, 7, 2);
        assertThat(all.getLast().timeline())
                .map(step -> step.id())
                .containsExactly("crash", "slow#1");
        assertThat(all.get(1).expectations().thresholds())
                .map(Threshold::text)
                .containsExactly("kv.errors = 0 during crash with large");
    }

    @Test
    void names_combine_with_compared_keys() throws Exception {
        String text =
                FILE + "variants: { a: {}, b: { nodes: 5 } }\ncompare: { lockstep: [true, false] }";

        assertThat(parse(text, Overrides.NONE).scenarios(1))
                .map(one -> one.variant().label())
                .containsExactly(
                        "a,lockstep=true",
                        "a,lockstep=false",
                        "b,lockstep=true",
                        "b,lockstep=false");
    }

    @Test
    void a_flag_selects_one_variant() throws Exception {
        Overrides flag = Overrides.NONE.with("variants", "paused", "--set variants=paused");

        assertThat(parse(FILE + VARIANTS, flag).scenarios(1))
                .map(one -> one.variant().label())
                .containsExactly("paused");
    }

    @Test
    void the_copy_in_a_run_folder_and_the_file_of_shrink_give_the_same_runs() throws Exception {
        ScenarioFile swarming = parse(FILE + VARIANTS, Overrides.NONE).swarming();
        for (long seed = 1; seed <= 12; seed++) {
            List<String> runs = definite(swarming, seed);
            assertThat(definite(parse(swarming.expanded(seed), Overrides.NONE), seed))
                    .as("seed " + seed)
                    .isEqualTo(runs);
            String inlined = TreeWriter.write(NamedVariants.inlined(
                    swarming.shortened(seed), swarming.scenarios(seed).getLast().variant()));
            assertThat(definite(parse(inlined, Overrides.NONE), seed))
                    .containsExactly(runs.getLast());
        }
    }

    @Test
    void a_section_that_drops_keys_is_noted() throws Exception {
        String text = FILE + "variants: { a: { clusters: { east: { nodes: 5 } } } }";

        assertThat(parse(text, Overrides.NONE).notes())
                .map(Note::text)
                .singleElement()
                .asString()
                .contains("has no clusters.east.storage");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            variants: { a: { load.kw.rate: 5/s } }                            |          | there is no 'kw' in load
            variants: { a: { nodes: many } }                                  |          | 'many'
            variants: { a: { seed: 2 } }                                      |          | a variant cannot set 'seed'
            variants: { a: { nodes: 5 } }\\ncompare: { nodes: [3, 4] }        |          | variant 'a' sets 'nodes' too
            variants: { a: { nodes: 5 } }                                     | nodes    | variant 'a' sets 'nodes' too
            variants: { a: {} }                                               | variants | there is no variant '4'
            variants: { aa: {}, b: {} }\\nexpect: { with ab: { kv.errors: 0 } } |        | there is no variant 'ab'
            """)
    void mistakes_are_reported(String more, String flag, String message) {
        Overrides overrides =
                flag == null ? Overrides.NONE : Overrides.NONE.with(flag, "4", "--set");

        assertThatExceptionOfType(InvalidScenario.class)
                .isThrownBy(() -> parse(FILE + more.replace("\\n", "\n"), overrides))
                .satisfies(invalid ->
                        assertThat(invalid.problems().getFirst().message()).contains(message));
    }
}
