package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.source.Note;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that lack their nodes are noted, not refused: another seed may draw the nodes. */
final class IdleFaultsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'partition_ring: [n1, n2, any_node]' | a ring takes 4 nodes, and this one has 3",
                "'partition_ring: all_nodes' | ''",
                "'pause: n5' | does nothing to n5: it is a spare machine",
                "'pause: n4' | ''",
                "'partition: { between: [[n1, n5], [others]] }' | ''"
            })
    void a_fault_without_its_nodes_is_noted(String fault, String expected) throws Exception {
        String text = "scenario: s\nclusters: { e: { nodes: 3, spare_nodes: 2 } }\n"
                + "timeline: [{ at: 1s, add_node: n4 }, { at: 3s, " + fault + " }]";
        ScenarioFile file = ScenarioFile.parse("test.yaml", text, Overrides.NONE);
        assertThat(file.notes())
                .extracting(Note::text)
                .hasSize(expected.isEmpty() ? 0 : 1)
                .allMatch(note -> note.contains(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dead(n3)             | 5m  | kill: n3 | server.time_until_store_dead, 300s by default
            dead(n3)             | 6m  | kill: n3 |
            dead(n3)             | 1m  | set_setting: { virtual_cluster: system, setting: server.time_until_store_dead, value: 75s } | at least
            dead(n3)             | 2m  | set_setting: { virtual_cluster: system, setting: server.time_until_store_dead, value: 75s } |
            dead(n3)             | 1m  | clock_jump: { node: all_nodes, by: 10m } |
            all_binaries(24.2)   | 1m  | kill: n3 | never holds: the newest binary in this scenario is 24.1
            finalized(main 24.2) | 1m  | kill: n3 | never holds
            finalized(main)      | 1m  | kill: n3 | never holds: all begins with the newest version, 24.1
            finalized(main)      | 1m  | upgrade_binary: { node: all_nodes, version: "24.2" } |
            all_binaries(24.2)   | 1m  | upgrade_binary: { node: all_nodes, version: "24.2" } |
            """)
    void a_state_that_no_run_comes_to_is_noted(
            String state, String horizon, String step, String words) throws Exception {
        String text = "scenario: s\nclusters: { e: { nodes: 3, version: '24.1' } }\nhorizon: "
                + horizon + "\ntimeline: [{ at: 1s, " + step + " }, { when: " + state
                + ", mark: there }]";

        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .extracting(Note::text)
                .hasSize(words == null ? 0 : 1)
                .allMatch(note -> note.contains(words));
    }

    @ParameterizedTest
    @CsvSource({"n3, 1", "all_nodes, 1", "n4, 0"})
    void waiting_for_a_node_that_is_live_from_the_beginning_is_noted(String node, int notes)
            throws Exception {
        String text = "scenario: s\nclusters: { e: { nodes: 3, spare_nodes: 1 } }\n"
                + "timeline: [{ at: 1s, add_node: n4 }, { when: live(" + node + "), mark: back }]";

        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .extracting(Note::text)
                .hasSize(notes)
                .allMatch(note -> note.contains("is live when the run begins"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'at: 1s, partition_ring: all_nodes' | a ring takes 4 nodes, and this one has 3",
                "'at: 1s, partition_ring: [n1, n2, n3, n4]' | ''",
                "'at: 1s, pause: n4, for: 5s' | on which a node starts only later",
                "'at: 1s, slow_disk: { node: n4, sync: 1s }, for: 1s' | starts only later",
                "'at: 1s, slow_disk: { node: n4, sync: 1s }, for: 5s' | ''",
                "'after: move, pause: n4' | ''",
                "'at: 1s, pause: n3, for: 1s' | ''",
                "'at: 9s, pause: n3' | does nothing to n3: its node has moved by step 'move'; name n4"
            })
    void a_machine_has_its_node_for_a_time(String step, String expected) throws Exception {
        String text = "scenario: s\nclusters: { e: { nodes: 3, spare_nodes: 2 } }\n"
                + "timeline: [{ at: 3s, id: move, move_node: { node: n3, to: n4 } }, { " + step
                + " }]";
        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .extracting(Note::text)
                .hasSize(expected.isEmpty() ? 0 : 1)
                .allMatch(note -> note.contains(expected));
        String waiting = text + "\nbudget: { max_unavailable: 4 }";
        assertThat(ScenarioFile.parse("test.yaml", waiting, Overrides.NONE).notes())
                .as("a budget may put either step off")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stop: n3          | after: s, kill: n3                              | 1
            stop: n3          | at: 40s, pause: n3                              | 1
            stop: n3          | at: 40s, slow_cpu: { node: n3, factor: 2 }      | 1
            stop: n3          | at: 2s, kill: n3                                | 0
            stop: n3          | after: s, kill: n2                              | 0
            stop: n3          | after: s, power_off: n3                         | 0
            stop: n3          | at: 20s, restart: all_nodes }, { at: 40s, kill: n3 | 0
            stop: n3          | at: 20s, heal: s }, { at: 40s, kill: n3         | 0
            stop: n3          | at: 2s, kill: n3, for: 1s }, { at: 40s, pause: n3 | 0
            stop: n3, for: 1s | after: s, kill: n3                              | 0
            """)
    void a_fault_of_a_stopped_node_is_noted(String stop, String steps, int notes) throws Exception {
        String text = "scenario: s\nclusters: { e: { nodes: 3 } }\nhorizon: 60s\n"
                + "timeline: [{ at: 1s, id: s, " + stop + " }, { " + steps + " }]";

        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .extracting(Note::text)
                .hasSize(notes)
                .allMatch(note -> note.contains("does nothing to n3: step 's' has stopped it"));
    }

    @Test
    void a_role_follows_its_node() throws Exception {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3, spare_nodes: 1 } }
                timeline:
                  - { at: 3s, move_node: { node: leaseholder(system.meta), to: n4 } }
                  - { at: 9s, pause: leaseholder(system.meta), for: 1s }
                """;
        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .isEmpty();
    }
}
