package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.scenario.source.Note;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is noted of a range or a setting that the loads will not meet. */
final class WithoutEffectNotesTest {
    private static void assertNoted(String text, String note) throws Exception {
        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .extracting(Note::text)
                .hasSize(note == null ? 0 : 1)
                .allMatch(one -> one.contains(note));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bank                            | 4 | main.t/1 |
            bank                            | 4 | main.t   |
            bank, accounts: 2               | 4 | main.t/2 |
            bank, accounts: 2               | 4 | main.t/3 | is main.t/1
            bank, accounts: 10         | 100000 | main.t/11 | is main.t/1
            append                          | 4 | main.t/4 |
            append, lists: 1                | 2 | main.t/2 | is main.t/1
            records                         | 4 | main.t/1 |
            records, secondary_index: false | 4 | main.t/1 |
            records, schema_change_percent: 2 | 4 | main.t   |
            records, schema_change_percent: 2 | 4 | main.t/1 | replaces its table
            kv                              | 4 | main.t/4 |
            kv, keys: 1                     | 4 | main.t/1 | is main.t/2
            """)
    void a_range_without_rows_is_noted(String load, int ranges, String range, String note)
            throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 3, virtual_clusters: { main: { ranges: %d } } } }
                load: { t: { workload: %s } }
                timeline: [{ at: 1s, kill: leaseholder(%s) }]
                """.formatted(ranges, load, range), note);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settings: { sql.defaults.statement_timeout: 1s } | ranges: 1 | set it in 'main'
            settings: { sql.defaults.statement_timeout: 1s }, virtualized: false | ranges: 1 |
            settings: { sql.defaults.statement_timeout: 1s } | settings: { sql.defaults.statement_timeout: 2s } |
            settings: { server.time_until_store_dead: 2m }   | ranges: 1 |
            cores: 4 | settings: { server.time_until_store_dead: 2m } | nodes go by the system
            virtualized: false | settings: { server.time_until_store_dead: 2m } |
            cores: 4 | version: "25.1" | leaves 25.1 by itself
            cores: 4 | version: "25.1", settings: { cluster.auto_upgrade.enabled: true } |
            """)
    void a_setting_of_the_wrong_virtual_cluster_is_noted(String cluster, String main, String note)
            throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 3, version: "25.2", %s, virtual_clusters: { main: { %s } } } }
                load: { kv: { workload: kv } }
                """.formatted(cluster, main), note);
    }

    @ParameterizedTest
    @CsvSource({"system, set it in 'main'", "main,"})
    void so_is_that_of_a_step(String virtualCluster, String note) throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 3 } }
                load: { kv: { workload: kv } }
                timeline:
                  - at: 1s
                    set_setting: { virtual_cluster: %s, setting: sql.defaults.statement_timeout, value: 1s }
                """.formatted(virtualCluster), note);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | pause: n1                                             | lies in system.tables
            3 | pause: n1                                             |
            3 | crash_sql_server: { node: n1 }                        | where no load runs
            3 | crash_sql_server: { node: n1, virtual_cluster: main } |
            """)
    void so_is_what_misses_a_load_in_the_system(int replication, String step, String note)
            throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 3, replication: %d } }
                load: { kv: { workload: kv, virtual_cluster: system } }
                timeline: [{ at: 1s, %s }]
                """.formatted(replication, step), note);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            one_way: { from: all_nodes, to: others }         | there are no others
            partition: { between: [[all_nodes], [others]] }  | there are no others
            one_way: { from: any_node, to: others }          |
            slow_network: { from: all_nodes, extra: 100ms }  |
            hold_packets: { from: all_nodes, to: all_nodes } |
            """)
    void so_is_a_cut_without_a_second_side(String step, String note) throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline: [{ at: 1s, %s }]
                """.formatted(step), note);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: 3, replication: 1 | kill: follower(main.kv)                     | has one replica
            nodes: 1                 | kill: follower(main.kv)                     | has one replica
            nodes: 3, replication: 1 | kill: follower(system.liveness)             |
            nodes: 3, replication: 1 | kill: leader(main.kv)                       |
            nodes: 3                 | kill: follower(main.kv)                     |
            nodes: 2                 | kill: n1                                    | with two nodes
            nodes: 2, spare_nodes: 1 | add_node: n3 }, { at: 9s, kill: n1          |
            nodes: 2, spare_nodes: 1 | kill: n1 }, { at: 9s, add_node: n3          | with two nodes
            nodes: 2, replication: 1 | kill: n1                                    |
            nodes: 2                 | slow_cpu: { node: n1, factor: 2 }           |
            """)
    void so_is_what_counts_on_a_second_replica(String cluster, String step, String note)
            throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { %s } }
                load: { kv: { workload: kv } }
                timeline: [{ at: 1s, %s }]
                """.formatted(cluster, step), note);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            24.3 | all_binaries(24.3)    | holds when the run begins
            24.1 | all_binaries(24.3)    | holds when the run begins
            24.3 | all_binaries(25.2)    |
            24.3 | finalized(main 24.3)  | holds when the run begins
            24.1 | finalized(main 24.3)  |
            24.3 | finalized(main 25.2)  |
            24.3 | finalized(main)       |
            """)
    void so_is_a_wait_for_the_version_that_is_there(String main, String condition, String note)
            throws Exception {
        assertNoted("""
                scenario: s
                clusters:
                  e:
                    nodes: 3
                    version: "24.3"
                    virtual_clusters:
                      main: { version: "%s", settings: { cluster.auto_upgrade.enabled: true } }
                timeline:
                  - { at: 1s, upgrade_binary: { node: all_nodes, version: "25.2" } }
                  - { when: %s, mark: there }
                """.formatted(main, condition), note);
    }

    @ParameterizedTest
    @CsvSource({"mark: between, it has a node since", "pause: n4, it has a node since", "kill: n4,"
    })
    void so_is_a_machine_that_is_added_twice(String between, String note) throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 3, spare_nodes: 1 } }
                timeline: [{ at: 1s, add_node: n4 }, { at: 5s, %s }, { at: 9s, add_node: n4 }]
                """.formatted(between), note);
    }

    @ParameterizedTest
    @CsvSource({"e.n1, with two nodes", "w.n1,"})
    void two_nodes_are_noted_only_where_one_is_lost(String node, String note) throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 2 }, w: { nodes: 3 } }
                timeline: [{ at: 1s, kill: %s }]
                """.formatted(node), note);
    }

    @Test
    void all_links_are_too_many_for_a_budget_whoever_joins() {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3, spare_nodes: 1 } }
                budget: { max_unavailable: 1 }
                timeline: [{ at: 1s, hold_packets: { from: all_nodes }, for: 1s }]
                """;

        assertThatThrownBy(() -> ScenarioFile.parse("test.yaml", text, Overrides.NONE))
                .hasMessageContaining("it takes 3 nodes");
    }

    @ParameterizedTest
    @CsvSource({"10s, leaves 'before' nothing", "9s,"})
    void so_is_a_warm_up_of_the_whole_run(String warmup, String note) throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 3 } }
                horizon: 10s
                warmup: %s
                """.formatted(warmup), note);
    }

    @ParameterizedTest
    @CsvSource({"1sec, has no variant 'for=1sec'", "1s,"})
    void so_is_a_bound_for_a_value_that_is_not_compared(String value, String note)
            throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline: [{ at: 1s, id: a, isolate: n1, for: 3s }]
                compare: { timeline.a.for: [1s] }
                expect: { during a with for=%s: { duration: 5s }, overall with for=1s: { lease_expired: 0 } }
                """.formatted(value), note);
    }

    @Test
    void a_second_with_is_not_passed_over() {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline: [{ at: 1s, id: a, isolate: n1, for: 3s }]
                compare: { timeline.a.for: [1s] }
                expect: { overall with for=1s with nodes=3: { lease_expired: 7 } }
                """;

        assertThatThrownBy(() -> ScenarioFile.parse("test.yaml", text, Overrides.NONE))
                .hasMessageContaining("'compare' has no variant");
    }

    @ParameterizedTest
    @CsvSource({"kill, no variant checks this", "drain,"})
    void so_is_a_bound_that_each_variant_leaves_out(String kept, String note) throws Exception {
        assertNoted("""
                scenario: s
                clusters: { e: { nodes: 5 } }
                load: { kv: { workload: kv } }
                timeline: [{ at: 1s, id: d, drain: n1 }, { at: 9s, kill: n2 }]
                compare: { faults: [none, %s] }
                expect: { during d: { kv.errors: 0 } }
                """.formatted(kept), note);
    }
}
