package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.biplane.scenario.source.Note;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.Collectors;

/** A step is held against the clusters that it can meet, and against no others. */
final class StepsOfClustersTest {
    private static final String RATE = "kv.snapshot_rebalance.max_rate, value: 1 MiB";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "25.2 | upgrade_binary: { node: all_nodes, version: '25.2' } | 25.2 is no upgrade",
                "25.2 | upgrade_binary: { node: any_node, version: '24.3' } | 24.3 is no upgrade",
                "24.3 | upgrade_binary: { node: all_nodes, version: '25.2' } |",
                "25.2 | partition_ring: all_nodes | this one has 3",
                "25.2 | partition_ring: [e.n1, e.n2, w.n1, w.n2] | this one has 2",
                "25.2 | stall_actor: { node: w.n1, actor: virtual-clusters/second/kv-client } | no virtual cluster 'second'",
                "25.2 | stall_actor: { node: any_node, actor: virtual-clusters/second/kv-client } |",
                "25.2 | set_setting: { virtual_cluster: e.main, setting: " + RATE
                        + " } | 'virtual_cluster: e.system'",
                "25.2 | set_setting: { virtual_cluster: w.main, setting: " + RATE + " } |"
            })
    void of_two_clusters(String west, String step, String expected) {
        String clusters =
                "e: { nodes: 3, version: '25.2', virtual_clusters: { main: {}, second: {} } },"
                        + " w: { nodes: 3, version: '" + west + "', virtualized: false }";
        expect("clusters: { " + clusters + " }\ntimeline: [{ at: 1s, " + step + " }]", expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            99%  | at: 1s, rollout: { grace: 0s }                               |                  |
            100% | at: 1s, mark: x                                              |                  | from 0% to 99%
            60   | at: 1s, mark: x                                              |                  | from 0% to 99%
            0%   | at: 1s, rollout: { probe_period: 0s }                        |                  | at least 1s
            0%   | at: 1s, rollout: { timeout: 10s }                            |                  | no node can become ready
            0%   | at: 1s, failover: { stream: dr, clients: { dns_ttl: 30 } }   |                  | unit
            0%   | at: 1s, failover: { stream: dr, planned: true, clients: { dns_ttl: 1s } } |     | moves them itself
            0%   | when: kv.unavailable>60s, failover: dr                       |                  |
            0%   | when: dr.lag at least 1m, failover: dr                       |                  |
            0%   | when: kv.unavailable, failover: dr                           |                  | needs a bound
            0%   | when: kv.unavailable > 60, failover: dr                      |                  | is a duration
            0%   | when: kv.p99 > 2x before, failover: dr                       |                  | is a duration
            0%   | when: app.errors > 0, failover: dr                           |                  | no load 'app'
            0%   | when: kv.wrote.errors > 0, failover: dr                      |                  | no operation 'wrote'
            0%   | when: dr.rto > 1s, failover: dr                              |                  | only at the end
            0%   | at: 1s, restore: { from: x, virtual_cluster: e.main, load: kv }  | back.rto: < 1m |
            0%   | at: 1s, restore: { from: x, virtual_cluster: e.main, load: kv }  | back.lag: < 1m | has no lag
            0%   | at: 1s, restore: { from: x, virtual_cluster: e.main, load: app } |                | no load 'app'
            0%   | at: 1s, restore: { from: x, virtual_cluster: e.main }            | back.rpo: < 1m | moves none
            0%   | at: 1s, restore: { from: x, virtual_cluster: e.main, clients: { dns_ttl: 1s } } | | moves no clients
            """)
    void of_drills(String cpu, String step, String bound, String expected) {
        expect("""
                clusters: { e: { background: { cpu: %s } }, w: {} }
                streams: { dr: { from: e.main, to: w.main } }
                load: { kv: { workload: kv, cluster: e } }
                timeline: [{ id: back, %s }]
                expect: { overall: { %s } }
                """.formatted(cpu, step, bound == null ? "kv.errors: 0" : bound), expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data: 2TB, full_backup: s3://b/m | value_size: 4MB                  | starts_complete: true |
            data: 2000                       | value_size: 64B                  | at: 0s | not a size with its unit
            data: 11TB                       | value_size: 64B                  | at: 0s | from 1MB to 10TB
            full_backup: s3://b/m            | value_size: 64B                  | at: 0s | and there is none
            data: 1GB, full_backup: here     | value_size: 64B                  | at: 0s | in the object store
            data: 1.5 GiB                    | value_size: 17MiB                | at: 0s | from 16B to 16MiB
            data: 1GB                        | value_size: 2MB, declared: false | at: 0s | 16B to 1MiB
            data: 1GB                        | declared: true                   | at: 0s | 128B to 16MiB
            data: 1GB                        | value_size: 64B | at: 1s, starts_complete: true | before the run begins
            """)
    void of_sizes(String virtualCluster, String load, String stream, String expected) {
        expect("""
                clusters: { e: { virtual_clusters: { main: { %s } } }, w: {} }
                streams: { dr: { from: e.main, to: w.main, %s } }
                load: { kv: { workload: kv, cluster: e, %s } }
                """.formatted(virtualCluster, stream, load), expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash_sql_server: { node: gateway(kv-1), virtual_cluster: e.main } | is of another cluster
            crash_sql_server: { node: gateway(kv-1), virtual_cluster: w.main } |
            crash_sql_server: { node: region(c), virtual_cluster: e.main }     | is of another cluster
            crash_sql_server: { node: region(b), virtual_cluster: e.main }     |
            upgrade_binary: { node: gateway(kv-1), version: "25.2" }           | 25.2 is no upgrade
            stall_actor: { node: gateway(kv-1), actor: virtual-clusters/second/kv-client } | no virtual cluster 'second'
            """)
    void a_gateway_and_a_place_lie_in_clusters(String step, String expected) {
        expect("""
                clusters:
                  e: { nodes: 3, version: "24.3", regions: [a, b], virtual_clusters: { main: {}, second: {} } }
                  w: { nodes: 3, version: "25.2", regions: [b, c] }
                load: { kv: { workload: kv, cluster: w } }
                timeline: [{ at: 1s, %s }]
                """.formatted(step), expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "upgrade_binary: { node: n3, version: '25.4' } |",
                "drain: { node: n3, shutdown: true } |",
                "upgrade_binary: { node: n1, version: '25.4' } | 's' lasts until the horizon",
                "drain: n3 | 's' lasts until the horizon"
            })
    void a_stuck_actor_ends_with_its_process(String step, String expected) {
        expect(
                "clusters: { e: { nodes: 3 } }\nhorizon: 12s\ntimeline:\n"
                        + "- { at: 1s, id: s, stall_actor: { node: n3, actor: virtual-clusters/main/kv-client } }\n"
                        + "- { at: 2s, " + step + " }\n- { after: s, mark: x }",
                expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "main | server.shutdown.transactions.timeout, value: 1s |",
                "second | server.shutdown.transactions.timeout, value: 1s | for a load set it in 'main'",
                "main | server.clock.forward_jump_check_enabled, value: true | nodes go by the system"
            })
    void a_setting_is_one_under_all_its_names(String in, String setting, String expected) {
        expect(
                "clusters: { e: { nodes: 3, virtual_clusters: { main: {}, second: {} } } }\n"
                        + "load: { kv: { workload: kv, virtual_cluster: main } }\ntimeline:\n"
                        + "- { at: 1s, set_setting: { setting: server.shutdown.query_wait, value: 1s } }\n"
                        + "- { at: 1s, set_setting: { virtual_cluster: " + in + ", setting: "
                        + setting + " } }",
                expected);
    }

    @Test
    void what_a_virtual_cluster_without_a_load_sets_is_not_the_systems() {
        expect(
                "clusters: { e: { nodes: 3, virtual_clusters: { main: {}, second: { settings:"
                        + " { server.shutdown.transactions.timeout: 1s } } } } }\n"
                        + "load: { kv: { workload: kv, virtual_cluster: main } }",
                null);
    }

    @Test
    void a_cluster_that_is_not_there_is_the_only_mistake() {
        String text =
                "scenario: s\nclusters: { e: { nodes: 3 }, w: { nodes: 3 } }\ntimeline: [{ at: 1s,"
                        + " stall_actor: { node: x.n1, actor: virtual-clusters/main/kv-client } }]";

        assertThatExceptionOfType(InvalidScenario.class)
                .isThrownBy(() -> ScenarioFile.parse("test.yaml", text, Overrides.NONE))
                .satisfies(invalid -> assertThat(invalid.problems())
                        .singleElement()
                        .asString()
                        .contains("there is no cluster 'x'"));
    }

    /** @param expected a part of the errors or notes; null if there are none */
    private static void expect(String text, String expected) {
        String told;
        try {
            told =
                    ScenarioFile.parse("test.yaml", "scenario: s\n" + text, Overrides.NONE)
                            .notes()
                            .stream()
                            .map(Note::text)
                            .collect(Collectors.joining("\n"));
        } catch (InvalidScenario invalid) {
            told = invalid.problems().toString();
        }
        if (expected == null) {
            assertThat(told).isEmpty();
        } else {
            assertThat(told).contains(expected);
        }
    }
}
