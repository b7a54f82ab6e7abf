package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.outline.Story;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.Series;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The story of a run names what made it slow. Each cause that is counted stands in the story of one
 * fault, and not in that of another fault on the same cluster under the same load: a word that
 * every story has would explain nothing.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class StoryCausesTest {
    private static final String SCENARIO = """
            scenario: causes
            clusters:
              e:
                nodes: 3
                version: "24.1"
                storage: heap
                virtual_clusters: { main: { ranges: 4 } }
            load:
              kv: { workload: kv, clients: 9, rate: 90/s, read_percent: 40, span_percent: 20, keys: 12, timeout: 15s }
            horizon: %s
            timeline: [{ at: 2s, id: fault, %s }]
            """;

    private static final Map<String, String> FAULTS = new TreeMap<>(Map.of(
            "killed", "kill: leaseholder(main.kv/1), for: 8s",
            "cut off", "isolate: leaseholder(main.kv/1)",
            "no heartbeats",
                    "partition: { between: [[leaseholder(main.kv/1)], [leaseholder(system.liveness)]] }",
            "slow disk", "slow_disk: { node: leaseholder(main.kv/1), sync: 60ms }, for: 2s",
            "slow cpu", "slow_cpu: { node: leaseholder(main.kv/1), factor: 100 }, for: 2s",
            "lease moved", "transfer_lease: { range: main.kv/1, to: follower(main.kv/1) }",
            "servers crashed", "crash_sql_server: { node: all_nodes }"));

    @TempDir
    private Path folder;

    private final Map<String, RunResult> runs = new TreeMap<>();

    private RunResult run(String fault) throws Exception {
        if (!runs.containsKey(fault)) {
            boolean isOutage = List.of("killed", "cut off", "no heartbeats").contains(fault);
            String text = SCENARIO.formatted(isOutage ? "12s" : "6s", FAULTS.get(fault));
            runs.put(fault, Runs.of("causes.yaml", text, folder.resolve(fault)));
        }
        return runs.get(fault);
    }

    private String story(String fault) throws Exception {
        return Story.of(run(fault).variants().get(0)).stream()
                .map(Story.Line::text)
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @CsvSource({
        // what the story says     after              and not after
        "missed heartbeats?,      cut off,           slow disk",
        "raised epochs?,          killed,            slow disk",
        "elections?,              killed,            slow disk",
        "expired leases?,         killed,            lease moved",
        "lease moves?,            lease moved,       slow disk",
        "lease waits?,            no heartbeats,     slow disk",
        "latch waits?,            slow disk,         lease moved",
        "disk waits?,             slow disk,         lease moved",
        "CPU waits?,              slow cpu,          slow disk",
        "redirects?,              lease moved,       slow disk",
        "retr(y|ies),             killed,            slow disk",
        "reconnects?,             servers crashed,   slow disk",
        "flow reruns?,            servers crashed,   lease moved",
        "cold ranges?,            servers crashed,   slow disk",
        "cold tables?,            servers crashed,   slow disk",
        "cold plans?,             servers crashed,   slow disk",
    })
    void a_cause_is_named_where_it_is_one(String words, String after, String notAfter)
            throws Exception {
        assertThat(story(after)).containsPattern("[0-9]+ " + words);
        assertThat(story(notAfter)).doesNotContainPattern("[0-9]+ " + words);
    }

    /** The table above has a line for each. */
    @Test
    void no_other_cause_is_counted() throws Exception {
        TreeSet<String> counted = new TreeSet<>();
        for (String fault : FAULTS.keySet()) {
            run(fault).variants().get(0).course().series().stream()
                    .map(Series::name)
                    .forEach(counted::add);
        }
        assertThat(counted).hasSize(16);
    }

    /** The cut is healed for the final reads, and all who waited come through: not in the run. */
    @Test
    void what_comes_after_the_end_is_not_counted() throws Exception {
        VariantResult variant = run("cut off").variants().get(0);
        assertThat(variant.course().series())
                .allSatisfy(series -> assertThat(series.points())
                        .allMatch(point -> point.atNanos() <= variant.trace().endedAtNanos()));
    }
}
