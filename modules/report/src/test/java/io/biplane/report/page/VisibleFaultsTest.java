package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.delivered.WholeRun;
import io.biplane.report.outline.Story;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.grammar.VerbShape;
import io.biplane.testbed.result.FaultWindow;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whatever goes wrong is seen: each fault of the language stands in the run's events, in its report
 * and in the story there. One run has them all, one after another. Before this test slow processors
 * and wrong clocks left no event.
 */
class VisibleFaultsTest {
    private static final long MILLIS_BETWEEN = 400;

    /** What each verb is given; those that are missing take a node alone. */
    private static final Map<String, String> VALUES = new TreeMap<>(Map.ofEntries(
            Map.entry("stall_actor", "{ node: n2, actor: liveness }"),
            Map.entry("partition", "{ between: [[n2], [others]] }"),
            Map.entry("one_way", "{ from: n2, to: others }"),
            Map.entry("partition_ring", "all_nodes"),
            Map.entry("slow_network", "{ from: n2, extra: 1ms }"),
            Map.entry("hold_packets", "{ from: n2 }"),
            Map.entry("drop_connections", "{ from: n2 }"),
            Map.entry("slow_disk", "{ node: n2, sync: 5ms }"),
            Map.entry("damage_disk", "{ node: n5, store: rows }"),
            Map.entry("slow_cpu", "{ node: n2, factor: 2 }"),
            Map.entry("heap_pressure", "{ node: n2, pause: 10ms }"),
            Map.entry("clock_jump", "{ node: n2, by: 50ms }"),
            Map.entry("clock_skew", "{ node: n2, drift: 100ppm }"),
            Map.entry("crash_sql_server", "{ node: n2 }"),
            Map.entry("abandon_transaction", "{ node: n4, statement: SELECT 1 }"),
            Map.entry("pause_clients", "kv"),
            Map.entry("object_store_outage", "{}"),
            Map.entry("connection_storm", "kv"),
            Map.entry("lose_commit_reply", "kv"),
            Map.entry("drop_before_commit", "kv"),
            Map.entry("fail_commit", "kv"),
            Map.entry("fail_first_write", "kv"),
            Map.entry("ambiguous_commit", "kv"),
            Map.entry("ambiguous_rollback", "kv"),
            Map.entry("hostile_client", "{ node: n4 }")));

    /** Events of what is no fault of a machine or link; it takes them a moment. */
    private static final Map<String, String> OWN_EVENTS = Map.of(
            "crash_sql_server", "tenant.crashed",
            "abandon_transaction", "session.opened",
            "connection_storm", "session.closed",
            "hostile_client", "wall.refused");

    @TempDir
    private static Path folder;

    private static VariantResult run;

    private static List<String> faults() {
        return VerbKeys.FAULTS.stream()
                .map(VerbShape::word)
                .filter(word -> !List.of("heal", "resume").contains(word))
                .toList();
    }

    @BeforeAll
    static void runThemAll() throws Exception {
        List<String> steps = new ArrayList<>();
        for (VerbShape verb : VerbKeys.FAULTS) {
            if (faults().contains(verb.word())) {
                steps.add("  - { at: " + (steps.size() + 1) * MILLIS_BETWEEN + "ms, " + verb.word()
                        + ": " + VALUES.getOrDefault(verb.word(), "n3")
                        + (verb.facts().takesFor() ? ", for: 200ms" : "") + " }");
            }
        }
        String text = """
                scenario: all faults
                clusters: { e: { nodes: 5, storage: heap, virtual_clusters: { main: {} } } }
                load: { kv: { workload: kv, clients: 5, rate: 20/s, keys: 10 } }
                horizon: 15s
                timeline:
                """ + String.join("\n", steps);
        ScenarioFile file = ScenarioFile.parse("all.yaml", text, Overrides.NONE);
        run = WholeRun.of(file, 1, folder, RunObserver.NONE).variants().get(0);
    }

    @Test
    void events_have_every_fault_when_it_begins_and_when_it_ends() throws Exception {
        List<String> events = Files.readAllLines(folder.resolve("events.jsonl"));
        for (FaultWindow fault : run.course().faults()) {
            String verb = fault.action().verb();
            if (OWN_EVENTS.containsKey(verb)) {
                assertThat(events)
                        .as(verb)
                        .anyMatch(line -> line.contains(OWN_EVENTS.get(verb))
                                && atNanos(line) >= fault.fromNanos()
                                && atNanos(line) < fault.fromNanos() + MILLIS_BETWEEN * 1_000_000);
                continue;
            }
            assertThat(events)
                    .as(verb + " begins")
                    .anyMatch(line -> isFault(line) && atNanos(line) == fault.fromNanos());
            if (fault.lasting()) {
                assertThat(events)
                        .as(verb + " ends")
                        .anyMatch(line -> isFault(line)
                                && atNanos(line) > fault.fromNanos()
                                && atNanos(line) <= fault.untilNanos().orElseThrow());
            }
        }
    }

    private static boolean isFault(String line) {
        return line.contains("\"event\":\"fault.");
    }

    private static long atNanos(String line) {
        return Long.parseLong(line.substring(line.indexOf(':') + 1, line.indexOf(',')));
    }

    @Test
    void story_and_report_have_every_fault() throws Exception {
        List<String> told = Story.of(run).stream()
                .filter(line -> line.voice() == Story.Voice.TIMELINE)
                .map(line -> line.text().split("[ ,]")[0])
                .toList();
        assertThat(told).containsAll(faults());
        String report = Files.readString(folder.resolve("report.html"));
        assertThat(faults()).allSatisfy(verb -> assertThat(report).containsPattern(verb + "[ ,]"));
    }
}
