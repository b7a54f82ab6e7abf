package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.admin.TenantIdentity;
import io.biplane.sql.fixture.MemoryFlows;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;

import org.junit.jupiter.api.Test;

import java.util.stream.Collectors;

/** What EXPLAIN shows beside the plan. The clock stands, so all times are zero. */
class ExplainOptionsTest {
    private final MemoryKv store = MemoryKv.immediate();
    private final TestServer server = TestServer.over(store);
    private final SqlSession session = server.session();

    ExplainOptionsTest() {
        server.run(session, "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING, INDEX (v))");
        for (long k = 0; k < 100; k++) {
            server.run(session, "INSERT INTO t VALUES ($1, $2)", k, "v" + k % 3);
        }
    }

    private static String text(StatementResult result) {
        assertThat(result.error()).isEmpty();
        return result.rows().stream().map(row -> row.value(0) + "\n").collect(Collectors.joining());
    }

    private String explain(String sql, Object... parameters) {
        return text(server.run(session, "EXPLAIN " + sql, parameters));
    }

    @Test
    void when_itIsVerbose_then_eachNodeTellsItsColumns() {
        assertThat(explain("(VERBOSE) SELECT v, count(*) + 1 FROM t GROUP BY v"))
                .isEqualTo("""
                distribution: full
                render
                  gives: v STRING, (agg1 + 1) INT8
                  columns: v, (agg1 + 1)
                  group
                    gives: v STRING, count(*) INT8
                    keys: v
                    aggregates: count(*)
                    scan
                      gives: k INT8, v STRING
                      table: t
                      spans: FULL SCAN
                """);
    }

    @Test
    void when_itAnalyzes_then_eachNodeTellsWhatItDid() {
        assertThat(explain("ANALYZE SELECT v FROM t WHERE k < $1 ORDER BY v LIMIT 2", 70L))
                .isEqualTo("""
                        distribution: full
                        limit
                          actual: 2 rows in 1 batch, 0.000ms
                          count: 2
                          sort
                            actual: 70 rows in 1 batch, 0.000ms
                            by: @1
                            render
                              actual: 70 rows in 2 batches, 0.000ms
                              columns: v
                              scan
                                actual: 70 rows in 2 batches, 0.000ms
                                kv: 2 requests, 770 bytes
                                table: t
                                spans: [ - /$1 exclusive]
                        """);
        assertThat(explain("ANALYZE SELECT * FROM t WHERE v = 'v1' AND k > 90")).isEqualTo("""
                distribution: local
                render
                  actual: 3 rows in 1 batch, 0.000ms
                  columns: k, v
                  scan
                    actual: 3 rows in 1 batch, 0.000ms
                    kv: 1 request, 30 bytes
                    table: t@t_v_idx
                    spans: [/'v1'/90 exclusive - /'v1']
                """);
        assertThat(explain("(ANALYZE, VERBOSE) SELECT v FROM t WHERE k = 5")).isEqualTo("""
                distribution: local
                render
                  actual: 1 row in 1 batch, 0.000ms
                  gives: v STRING
                  columns: v
                  get
                    actual: 1 row in 1 batch, 0.000ms
                    kv: 1 request, 6 bytes
                    gives: k INT8, v STRING
                    table: t
                    spans: [/5 - /5]
                """);
    }

    /** Of a hundred entries five are read, and of their rows the three that OFFSET leaves. */
    @Test
    void when_anIndexIsReadForItsOrder_then_allFormsTellHowFar() {
        server.run(
                session,
                "CREATE TABLE game (k INT8 PRIMARY KEY, points INT8, name STRING, INDEX (points))");
        server.run(
                session,
                "INSERT INTO game SELECT n, mod(n * 7, 100), 'n' FROM generate_series(1, 100) AS n");
        String sql = "SELECT * FROM game ORDER BY points DESC LIMIT 3 OFFSET 2";
        assertThat(explain("(ANALYZE, VERBOSE) " + sql)).isEqualTo("""
                distribution: local
                render
                  actual: 3 rows in 1 batch, 0.000ms
                  gives: k INT8, points INT8, name STRING
                  columns: k, points, name
                  index join
                    actual: 3 rows in 1 batch, 0.000ms
                    kv: 1 request, 21 bytes
                    gives: k INT8, points INT8, name STRING
                    table: game
                    limit
                      actual: 3 rows in 1 batch, 0.000ms
                      gives: k INT8, points INT8
                      count: 3
                      offset: 2
                      reverse scan
                        actual: 5 rows in 1 batch, 0.000ms
                        kv: 1 request, 30 bytes
                        gives: k INT8, points INT8
                        table: game@game_points_idx
                        spans: LIMITED SCAN
                        limit pushed down
                """);
        assertThat(explain("(DISTSQL) " + sql)).isEqualTo("""
                distribution: local
                render
                  columns: k, points, name
                  index join
                    table: game
                    limit
                      count: 3
                      offset: 2
                      reverse scan
                        table: game@game_points_idx
                        spans: LIMITED SCAN
                        limit pushed down
                """);
    }

    @Test
    void when_itAnalyzesAChange_then_theChangeIsMade() {
        assertThat(explain("ANALYZE DELETE FROM t WHERE k >= 10")).contains("90 rows in");
        assertThat(server.run(session, "SELECT count(*) FROM t").rows())
                .containsExactly(Row.of(10L));
        explain("(VERBOSE) DELETE FROM t");
        assertThat(server.run(session, "SELECT count(*) FROM t").rows())
                .containsExactly(Row.of(10L));
    }

    @Test
    void when_othersCanHelp_then_itTellsWhoAndWithWhat() {
        MemoryFlows flows = new MemoryFlows(store, 1, 0);
        TestServer together = TestServer.distributed(store, new TenantIdentity(3, "main"), flows);
        SqlSession distributed = together.session();
        assertThat(text(server.run(distributed, "EXPLAIN (DISTSQL) SELECT max(v) FROM t")))
                .isEqualTo("""
                        distribution: full
                        render
                          columns: agg1
                          aggregate
                            aggregates: max(v)
                            scan
                              table: t
                              spans: FULL SCAN
                        flow 1: scan of t@t_pkey
                          plan: 103 bytes, known since 22.1
                          gateway: 15 spans
                          instance 1: 11 spans
                          instance 2: 9 spans
                        """);
        assertThat(flows.counts.opened).isZero();
        assertThat(text(server.run(distributed, "EXPLAIN ANALYZE SELECT max(v) FROM t")))
                .isEqualTo("""
                        distribution: full
                        render
                          actual: 1 row in 1 batch, 0.000ms
                          columns: agg1
                          aggregate
                            actual: 1 row in 1 batch, 0.000ms
                            aggregates: max(v)
                            scan
                              actual: did not run here
                              table: t
                              spans: FULL SCAN
                        flows: 2, rows from them: 2
                        """);
    }

    @Test
    void when_anOptionIsUnknown_then_thatIsSaid() {
        StatementResult result = server.run(session, "EXPLAIN (VERBOSE, COSTS) SELECT 1");
        assertThat(result.error().orElseThrow().toString())
                .contains("42601")
                .contains("unrecognized EXPLAIN option \"costs\"");
        assertThat(result.error().orElseThrow().position()).isEqualTo(19);
    }
}
