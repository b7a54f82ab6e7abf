package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.StreamMetric;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Each check and each metric of a stream is undecided, with a reason, if its subject is missing.
 */
class NothingToCheckTest {
    private static final String ONE = """
            clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: {}, shop: {}, copy: {} } } }
            """;

    private static final String TWO = """
            clusters: { east: { nodes: 1, storage: heap }, west: { nodes: 1, storage: heap } }
            streams: { dr: { from: east.main, to: west.main } }
            """;

    /**
     * They watch every node from its start, and a run has no result before its nodes have started.
     */
    private static final EnumSet<Check.Kind> NEVER_WITHOUT_SUBJECT = EnumSet.of(
            Check.Kind.RAFT_SAFETY,
            Check.Kind.SINGLE_LEASEHOLDER,
            Check.Kind.TENANT_ISOLATION,
            Check.Kind.VERSION_ORDER);

    /** @param reasons lines of {@code expectation: part of its reason} */
    record Row(String name, String scenario, String reasons) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Row> rows() {
        return List.of(
                new Row("all nodes are wiped", ONE + """
                        load:
                          rec: { workload: records, clients: 1, rate: 10/s, until: 1s }
                          kv: { workload: kv, clients: 1, rate: 10/s, until: 1s, span_percent: 30, read_percent: 30 }
                          bank: { workload: bank, clients: 1, rate: 10/s, until: 1s }
                          lists: { workload: append, clients: 1, rate: 10/s, until: 1s }
                        timeline: [{ at: 2s, wipe: all_nodes }]
                        horizon: 3s
                        expect:
                          overall: { ranges_lost: at least 1 }
                          always: [indexes_equal, zones_obeyed, effective_settings, cluster_isolation, rows_consistent(rec),
                            no_lost_writes(kv), linearizable(kv), span_counts(kv), bank_total(bank), serializable(lists)]
                        """, """
                        indexes_equal: no running node has the catalog
                        zones_obeyed: no running node has the catalog
                        effective_settings: did not answer
                        cluster_isolation: nothing was there to check
                        rows_consistent(rec): the final state could not be read
                        no_lost_writes(kv): the final state could not be read
                        linearizable(kv): the final state could not be read
                        span_counts(kv): the final state could not be read
                        bank_total(bank): the final state could not be read
                        serializable(lists): the final state could not be read
                        """),
                new Row("the rows are in another virtual cluster", ONE + """
                        load: { kv: { virtual_cluster: shop, workload: kv, clients: 1, rate: 5/s, read_percent: 0 } }
                        timeline:
                          - { at: 1s, id: save, backup: s3://b/main }
                          - { after: save, restore: { from: s3://b/main, virtual_cluster: copy } }
                        horizon: 4s
                        expect: { always: [restores_equal] }
                        """, """
                        restores_equal: no row was compared
                        """),
                new Row("the invariant's virtual cluster is stopped", ONE + """
                        timeline: [{ at: 1s, sql: ALTER VIRTUAL CLUSTER main STOP SERVICE }]
                        horizon: 3s
                        expect: { always: [{ sql: SELECT true }] }
                        """, """
                        sql(SELECT true): the query got no answer at the end
                        """),
                new Row("Kafka never answers the feed", ONE + """
                        load: { kv: { workload: kv, clients: 1, rate: 5/s, read_percent: 0 } }
                        timeline:
                          - { at: 0s, id: feed, sql: { virtual_cluster: main, statement: "CREATE CHANGEFEED FOR kv INTO 'kafka://b'" } }
                          - { after: feed, kill: kafka }
                        horizon: 2s
                        expect:
                          always: [changefeed_guarantees]
                          overall: { changefeed.duplicates: 0, changefeed.orders.lag: < 1m }
                        """, """
                        changefeed_guarantees: its high-water mark has reached none
                        changefeed.duplicates: no message arrived
                        changefeed.orders.lag: no changefeed job on a table 'orders'
                        """),
                new Row("the indexed table is empty", ONE + """
                        load: { rec: { workload: records, clients: 1, rate: 5/s, read_percent: 100 } }
                        horizon: 1s
                        expect: { always: [indexes_equal] }
                        """, """
                        indexes_equal: no row
                        """),
                new Row("the standby is wiped", TWO + """
                        load: { kv: { cluster: east, workload: kv, clients: 1, rate: 2/s, read_percent: 0 } }
                        timeline: [{ at: 8s, wipe: west.all_nodes }]
                        horizon: 9s
                        expect:
                          overall: { dr.rpo: < 1m, dr.rto: < 1m, dr.lost_writes: 0, ranges_lost: at least 1 }
                        """, """
                        standby_equal: no running node has the data of west.main
                        dr.rpo: no complete failover
                        dr.lost_writes: no complete failover
                        dr.rto: no failover
                        """),
                new Row("the standby never starts", TWO + """
                        timeline: [{ at: 0s, wipe: west.all_nodes }]
                        horizon: 1s
                        expect: { overall: { dr.lag: < 1m, ranges_lost: at least 1 } }
                        """, """
                        standby_equal: was never created
                        dr.lag: no replicated time
                        """),
                new Row("only a step writes before a failover", TWO + """
                        load: { kv: { cluster: east, workload: kv, clients: 1, rate: 2/s, read_percent: 100 } }
                        timeline:
                          - { at: 7s, sql: { virtual_cluster: east.main, statement: "INSERT INTO kv VALUES (1, 'x')" } }
                          - { at: 8s, failover: dr }
                        horizon: 18s
                        expect:
                          overall: { dr.lost_writes: 0 }
                        """, """
                        dr.lost_writes: no write of a load
                        """),
                new Row("a step never finishes", ONE + """
                        load: { kv: { workload: kv, clients: 1, rate: 10/s } }
                        timeline:
                          - { at: 500ms, object_store_outage: {} }
                          - { at: 1s, id: save, backup: s3://b/main }
                        horizon: 3s
                        expect:
                          during save: { kv.errors: 0, kv.availability: "> 99%" }
                          after save: { kv.p99: < 1s }
                        """, """
                        kv.errors: its step did not finish
                        kv.availability: its step did not finish
                        kv.p99: its step left no time
                        """));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void when_theSubjectIsMissing_then_theRunIsInconclusiveAndSaysWhy(Row row) throws Exception {
        ScenarioFile file = ScenarioFile.parse(
                "test.yaml", "scenario: test\n" + row.scenario(), Overrides.NONE);
        VariantResult result = ScenarioRuns.driven(file, 1, Driver.TO_HORIZON);

        Map<String, String> undecided = new TreeMap<>();
        result.findings().checks().stream()
                .filter(check -> check.outcome() == Outcome.UNKNOWN)
                .forEach(check -> undecided.put(check.name(), check.detail()));
        result.findings().thresholds().stream()
                .filter(bound -> bound.outcome() == Outcome.UNKNOWN)
                .forEach(bound ->
                        undecided.put(bound.threshold().metric().text(), bound.measured()));
        assertThat(row.reasons().lines().map(line -> line.split(": ", 2)))
                .allSatisfy(wanted ->
                        assertThat(undecided.get(wanted[0])).as(wanted[0]).contains(wanted[1]));
        assertThat(result.verdict()).isEqualTo(RunVerdict.INCONCLUSIVE);
    }

    @Test
    void when_aCheckOrAMetricOfStreamsIsAdded_then_itNeedsARow() {
        String all = rows().stream().map(Row::reasons).collect(Collectors.joining());
        // A checker of one's own decides itself what it needs.
        assertThat(EnumSet.complementOf(NEVER_WITHOUT_SUBJECT))
                .filteredOn(kind -> kind != Check.Kind.OWN)
                .allSatisfy(kind -> assertThat(all).contains(kind.word()));
        assertThat(StreamMetric.values())
                .allSatisfy(metric -> assertThat(all).contains("dr." + metric.word() + ":"));
    }
}
