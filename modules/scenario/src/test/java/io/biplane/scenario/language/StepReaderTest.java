package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.Remedy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Optional;

/** Steps that a person types while a scenario runs. */
class StepReaderTest {
    private static final String SCENARIO = """
            scenario: somebody types
            clusters:
              east:
                nodes: 3
                virtual_clusters: { main: { ranges: 1 } }
            load:
              kv: { workload: kv, clients: 1 }
            timeline:
              - { at: 1s, kill: n1 }
            horizon: 10s
            """;

    private final StepReader steps;

    StepReaderTest() throws InvalidScenario {
        steps = reader(SCENARIO, 0);
    }

    private static StepReader reader(String text, int variant) throws InvalidScenario {
        ScenarioFile file = ScenarioFile.parse("file.yaml", text, Overrides.NONE);
        Scenario run = file.scenarios(1).get(variant);
        return new StepReader("typed", file.expanded(1, run.variant()), run);
    }

    /** Each was refused, for what is no mistake of the step. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "  - { at: 2s, id: p, pause: n2 }\nomit: p",
                "  - { at: 2s, mark: m }\nfrom: { mark: m, seed: 2 }",
                "budget: { quiet: [[70s, 100s]] }\nhorizon: 110s"
            })
    void what_else_the_file_says_is_not_in_the_way(String end) throws InvalidScenario {
        StepReader reader = reader(SCENARIO.replace("horizon: 10s", end), 0);

        assertThat(reader.targets("n3")).hasSize(1);
        assertThat(reader.read(0, "pause: n3, for: 10m").id()).isEqualTo("fault-1");
        assertThat(reader.read(200_000_000_000L, "kill n2").id()).isEqualTo("fault-2");
    }

    @Test
    void the_nodes_are_those_of_the_variant_that_runs() throws InvalidScenario {
        String compared = SCENARIO + "compare: { clusters.east.nodes: [3, 5] }";

        assertThat(reader(compared, 1).targets("n5")).hasSize(1);
        assertThatThrownBy(() -> reader(compared, 0).targets("n5")).hasMessageContaining("n5");
    }

    /** Was refused: both steps were read as if they came at the same instant. */
    @Test
    void a_step_heals_an_earlier_one() throws InvalidScenario {
        assertThat(steps.read(0, "pause: n2").id()).isEqualTo("fault-1");
        assertThat(steps.read(0, "heal fault-1").verb())
                .isEqualTo(new Remedy.Heal(Optional.of("fault-1")));
        assertThat(steps.read(0, "pause n2").id()).isEqualTo("fault-3");
    }

    @Test
    void steps_of_the_file_keep_their_ids_and_can_be_healed() throws InvalidScenario {
        StepReader reader = reader(SCENARIO.replace("kill: n1", "id: fault-2, kill: n1"), 0);

        assertThat(reader.read(0, "pause n2").id()).isEqualTo("fault-1");
        assertThat(reader.read(0, "{ pause: n3, for: 1s }").id()).isEqualTo("fault-3");
        for (String typed : List.of("heal fault-2", "heal: { step: fault-2 }")) {
            assertThat(reader.read(0, typed).verb())
                    .isEqualTo(new Remedy.Heal(Optional.of("fault-2")));
        }
    }

    @Test
    void nodes_are_read_by_name_and_role_whatever_befell_them() throws InvalidScenario {
        steps.read(0, "kill n1");
        assertThat(steps.targets("[n1, leaseholder(main.kv)]"))
                .extracting(Object::toString)
                .containsExactly("n1", "leaseholder(main.kv/1)");
    }

    @Test
    void a_node_can_be_killed_again_when_it_is_back_and_no_sooner() throws InvalidScenario {
        StepReader steps = reader(SCENARIO.replace("kill: n1", "isolate: n1"), 0);
        steps.read(1_000_000_000L, "kill: n1, for: 2s");

        assertThatThrownBy(() -> steps.read(2_500_000_000L, "kill n1"))
                .hasMessageContaining(
                        "cannot kill n1 at 2.5s: it is down since step 'fault-1' at 1s");
        assertThat(steps.read(4_000_000_000L, "kill n1").id()).isEqualTo("fault-2");
    }

    @Test
    void what_was_typed_before_is_taken_for_no_mistake_of_order() throws InvalidScenario {
        StepReader steps = reader(SCENARIO.replace("kill: n1", "isolate: n1"), 0);
        steps.read(1_000_000_000L, "restart n2");

        assertThat(steps.read(9_000_000_000L, "kill n2").id()).isEqualTo("fault-2");
    }

    @Test
    void a_drained_node_that_may_have_ended_itself_can_be_drained_again() throws InvalidScenario {
        StepReader steps = reader(SCENARIO.replace("kill: n1", "isolate: n1"), 0);
        steps.read(1_000_000_000L, "drain n3");
        assertThatThrownBy(() -> steps.read(2_000_000_000L, "drain n3"))
                .hasMessageContaining("it is drained");
        steps.read(3_000_000_000L, "disk_full: n3, for: 5s");

        assertThat(steps.read(20_000_000_000L, "drain n3").id()).isEqualTo("fault-3");
    }

    @Test
    void what_steps_of_the_file_may_have_done_is_not_refused() throws InvalidScenario {
        StepReader restarted = reader(SCENARIO.replace("kill: n1", "restart: n1"), 0);
        restarted.read(0, "kill n1");
        assertThat(restarted.read(9_000_000_000L, "kill n1").id()).isEqualTo("fault-2");

        String old = SCENARIO.replace("nodes: 3", "nodes: 3\n    version: '24.1'");
        String finalize = "finalize: { virtual_cluster: system, version: 24.2 }";
        assertThatThrownBy(() -> reader(old, 0).read(0, finalize))
                .hasMessageContaining("no binary");
        String upgraded =
                old.replace("kill: n1", "upgrade_binary: { node: all_nodes, version: 24.2 }");
        assertThat(reader(upgraded, 0).read(0, finalize).id()).isEqualTo("fault-1");
    }

    @Test
    void a_mistake_names_its_source() {
        assertThatThrownBy(() -> steps.read(0, "kill n9"))
                .isInstanceOf(InvalidScenario.class)
                .hasMessageContaining("typed:")
                .hasMessageContaining("n9");
    }

    /** Was told of an 'at' and a line that nobody had written. */
    @ParameterizedTest
    @ValueSource(strings = {"kill: n2, every: 5s", "id: cut, isolate: n1", "at: 1s, kill: n2"})
    void a_step_has_no_trigger_and_no_id_of_its_own(String typed) {
        assertThatThrownBy(() -> steps.read(0, typed)).hasMessageContaining("this step begins now");
    }
}
