package io.biplane.runner.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.BiplaneEngine;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.source.Note;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** What lint says of faults that meet on one target; rows differ in one thing from their pair. */
class ConflictsTest {
    private static final String FILE = """
            scenario: two faults
            clusters: { east: { nodes: 5, storage: heap } }
            load: { kv: { workload: kv } }
            timeline:
              - { at: 10s, id: first, %s }
              - { at: 12s, %s }
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // The first and the second step, and the note.
                "'kill: n1, for: 5s' | 'partition: { between: [[n1], [others]] }'     |"
                        + " this does nothing to n1, which is down since step 'first' at 10s,"
                        + " until it is back; let it begin before that step or after a start, or"
                        + " name another node",
                "'kill: n1, for: 5s' | 'isolate: n1, for: 1s' | this does nothing to"
                        + " n1, which is down since step 'first' at 10s; let it begin before that"
                        + " step or after a start, or name another node",
                "'kill: n1, for: 1s' | 'partition: { between: [[n1], [others]] }'     | ''",
                "'kill: n1, for: 5s' | 'partition: { between: [[n1, n2], [others]] }' | ''",
                "'stop: n1'          | 'isolate: n1'      | ''",
                "'kill: n1'          | 'torn_tail: n1'      | ''",
                "'kill: n1'          | 'slow_cpu: { node: [n1, n2], factor: 2 }'      |"
                        + " this does nothing to n1, which is down since step 'first' at 10s; let"
                        + " it begin before that step or after a start, or name another node",
                "'disk_stall: n1, for: 5s' | 'slow_disk: { node: n1, sync: 1s }'      |"
                        + " the disk of n1 has another fault since step 'first' at 10s: the"
                        + " effects of the two cannot be distinguished; let it begin at 15s or"
                        + " later, or name another node",
                "'disk_stall: n1' | 'sync_error: n1' | the disk of n1 has another fault"
                        + " since step 'first' at 10s: the effects of the two cannot be"
                        + " distinguished; end that step sooner with a 'for', or name another"
                        + " node",
                "'disk_stall: n1, for: 5s' | 'slow_disk: { node: n2, sync: 1s }'      | ''",
                "'kill: zone(us-east-a), for: 5s' | 'slow_cpu: { node: n4, factor: 2 }'"
                        + "      | this does nothing to n4, which is down since step 'first' at"
                        + " 10s, until it is back; let it begin before that step or after a"
                        + " start, or name another node",
                "'kill: [n1, n4], for: 5s' | 'isolate: zone(us-east-a)'      | this"
                        + " does nothing to n1, n4, which are down since step 'first' at 10s,"
                        + " until they are back; let it begin before that step or after a start,"
                        + " or name another node",
                "'kill: n1, for: 5s' | 'isolate: zone(us-east-a)'      | ''",
                "'disk_stall: n4, for: 5s' | 'disk_full: zone(us-east-a)'      | the"
                        + " disk of n4 has another fault since step 'first' at 10s: the effects"
                        + " of the two cannot be distinguished; let it begin at 15s or later, or"
                        + " name another node",
                "'disk_stall: n2, for: 5s' | 'disk_full: zone(us-east-a)'      | ''",
                "'disk_full: all_nodes, for: 5s' | 'disk_stall: n2'      | the disk of"
                        + " n2 has another fault since step 'first' at 10s: the effects of the"
                        + " two cannot be distinguished; let it begin at 15s or later, or name"
                        + " another node",
                "'slow_cpu: { node: n1, factor: 2 }' | 'slow_disk: { node: n1, sync: 1s }' | ''",
                "'isolate: n2, for: 5s' | 'slow_network: { from: n2, extra: 10ms }, for: 1s' | this does nothing: its links are cut since step 'first' at 10s; let it begin at 15s or later",
                "'isolate: n2, for: 5s' | 'slow_network: { from: n2, extra: 10ms }, for: 3s' | this does nothing: its links are cut since step 'first' at 10s; let it begin at 15s or later",
                "'isolate: n2, for: 5s' | 'slow_network: { from: n2, extra: 10ms }, for: 4s' | ''",
                "'isolate: n2, for: 5s' | 'slow_network: { from: n1, extra: 10ms }, for: 1s' | ''",
                "'isolate: n2, for: 5s' | 'hold_packets: { from: clients(kv), to: n2 }, for: 1s' | this does nothing: its links are cut since step 'first' at 10s; let it begin at 15s or later",
                "'isolate: n2, for: 5s' | 'one_way: { from: any_node, to: n2 }, for: 1s' | this does nothing: its links are cut since step 'first' at 10s; let it begin at 15s or later",
                "'isolate: n2, for: 5s' | 'drop_connections: { from: n2 }' | ''",
                "'isolate: n2, for: 5s' | 'partition: { between: [[n2], [others]] }, for: 1s' | this does nothing: its links are cut since step 'first' at 10s; let it begin at 15s or later",
                "'isolate: n2, for: 5s' | 'partition: { between: [[n2], [others]], clients: with n2 }, for: 1s' | ''",
                "'partition: { between: [[n2], [others]] }' | 'isolate: n2, for: 1s' | ''",
                "'partition: { between: [[n1, n2], [others]] }' | 'hold_packets: { from: n2, to: n3 }' | this does nothing: its links are cut since step 'first' at 10s; end that step sooner with a 'for'",
                "'partition: { between: [[n1, n2], [others]] }' | 'hold_packets: { from: n2 }' | ''",
                "'one_way: { from: n2, to: others }' | 'one_way: { from: n2, to: n1 }' | this does nothing: its links are cut since step 'first' at 10s; end that step sooner with a 'for'",
                "'one_way: { from: n2, to: others }' | 'one_way: { from: n1, to: n2 }' | ''",
                "'slow_network: { from: n2, corrupt: 100% }' | 'one_way: { from: n1, to: n2 }' | this does nothing: its links are cut since step 'first' at 10s; end that step sooner with a 'for'",
                "'slow_network: { from: n2, corrupt: 99% }' | 'one_way: { from: n1, to: n2 }' | ''",
            })
    void when_aFaultMeetsAnother_then_lintSaysWhatKeepsItFromShowing(
            String first, String second, String expected) throws Exception {
        List<Note> notes = notes(FILE.formatted(first, second));
        assertThat(notes)
                .extracting(Note::text)
                .containsExactlyElementsOf(expected.isEmpty() ? List.of() : List.of(expected));
        assertThat(notes).allMatch(note -> note.position().line() == 6);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            at: 1s, kill: n1                | after: a, mark: m            | after: b, wait: 1s | since step 'a' at 1s
            at: 1s, kill: n1, for: 5s       | after: a, mark: m            | after: b, wait: 1s |
            at: 1s, kill: n1                | at: 3s, restart: n1          | after: a, wait: 1s | since step 'a' at 1s
            at: 1s, kill: n1                | at: 3s, restart: n1          | after: a, wait: 3s |
            at: 1s, kill: n1                | after: a, restart: n1        | after: b           |
            at: 1s, kill: n1                | after: a, drain: n2          | after: b           | since step 'a' at 1s
            when: down(n2), kill: n1        | at: 1s, drain: n2            | after: a           | since step 'a'
            when: down(n2), kill: n1        | at: 1s, drain: n2            | at: 9s             |
            at: 1s, isolate: n2, for: 2s    | after: a, kill: n1, for: 2s  | at: 3500ms         | since step 'b' at 3s
            at: 1s, isolate: n2, for: 2s    | after: a, kill: n1, for: 2s  | at: 2s             |
            """)
    void when_aFaultWaitsForAnotherStep_then_whatIsCertainIsNotedAsWithAFixedTime(
            String first, String second, String trigger, String since) throws Exception {
        String text = """
                scenario: three steps
                clusters: { east: { nodes: 5, storage: heap } }
                timeline:
                  - { id: a, %s }
                  - { id: b, %s }
                  - { %s, isolate: n1, for: 1s }
                """.formatted(first, second, trigger);
        assertThat(notes(text))
                .extracting(Note::text)
                .filteredOn(note -> note.contains("does nothing"))
                .hasSize(since == null ? 0 : 1)
                .allMatch(note -> note.contains("n1, which is down " + since));
    }

    private static List<Note> notes(String text) throws Exception {
        return ScenarioFile.parse("two.yaml", text, Overrides.NONE).scenarios(1).stream()
                .flatMap(scenario -> new BiplaneEngine().notes(scenario).stream())
                .toList();
    }
}
