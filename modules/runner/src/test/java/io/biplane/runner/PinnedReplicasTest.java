package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kv.api.RangeDescriptor;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.cluster.ClusterConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** Where the replicas of pinned ranges begin, also where nothing is virtualized. */
class PinnedReplicasTest {
    private static final String FILE = """
            scenario: pinned
            clusters:
              east:
                nodes: 5
                virtualized: %s
                virtual_clusters: { app: {}, main: { ranges: 3 } }
                %s
            load:
              kv: { workload: kv, virtual_cluster: main }
              other: { workload: kv, virtual_cluster: main }
              third: { workload: kv, virtual_cluster: app }
            """;

    private static final String PINS =
            "replicas: { main.other: [n5, n4, n3], main.other/2: { nodes: [n1, n2, n3], lease: n2 } }";

    private static List<RangeDescriptor> ranges(String virtualized, String pins) throws Exception {
        Scenario scenario = ScenarioFile.parse(
                        "pinned.yaml", FILE.formatted(virtualized, pins), Overrides.NONE)
                .scenarios(1)
                .get(0);
        ClusterConfig config = Translation.clusters(scenario).get(0);
        return config.ranges();
    }

    private static String nodes(RangeDescriptor range) {
        List<String> nodes = new ArrayList<>();
        range.replicas().forEach(replica -> nodes.add("n" + replica.node().value()));
        return String.join(" ", nodes);
    }

    /** Ranges that nobody pinned stay where they are without pins, so only three may differ. */
    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void when_aTableIsPinned_then_itsRangesBeginThereAndNoOthers(String virtualized)
            throws Exception {
        List<RangeDescriptor> spread = ranges(virtualized, "cores: 4");
        List<RangeDescriptor> pinned = ranges(virtualized, PINS);
        List<String> changed = new ArrayList<>();
        for (int i = 0; i < spread.size(); i++) {
            assertThat(pinned.get(i).span()).isEqualTo(spread.get(i).span());
            if (!nodes(pinned.get(i)).equals(nodes(spread.get(i)))) {
                changed.add(nodes(pinned.get(i)));
            }
        }
        assertThat(changed).containsExactly("n5 n4 n3", "n2 n1 n3", "n5 n4 n3");
    }

    /** It may make two tables, and the second would take the ranges of the next load. */
    @Test
    void the_tables_of_a_users_workload_come_behind_the_others() throws Exception {
        String text = FILE.formatted(true, "")
                .replace("kv: { workload: kv,", "own: { workload: shop.Orders,");
        Scenario scenario = ScenarioFile.parse("own.yaml", text, Overrides.NONE)
                .scenarios(1)
                .get(0);

        assertThat(Translation.tablesOf(scenario, "main")).containsExactly("other", "own");
    }
}
