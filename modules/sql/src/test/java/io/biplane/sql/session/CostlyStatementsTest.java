package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.TimeSlice;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.flow.FlowPort;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** Statements whose few rows take much memory or time. */
class CostlyStatementsTest {
    private static final String QUADRATIC =
            "SELECT length(regexp_replace(repeat('a', 60000), 'a*b|a', 'x', 'g'))";

    private final TestServer server = TestServer.over(MemoryKv.immediate());
    private final List<Long> slices = new ArrayList<>();
    private final SqlSession session = session(rows -> {
        slices.add(rows);
        return Promise.ready(rows);
    });

    private SqlSession session(TimeSlice.Yielding yielding) {
        return server.sql()
                .openSession(
                        "root",
                        new SessionPorts(
                                server.store(), FlowPort.NONE, server.controlPlane(), yielding));
    }

    private String code(String sql) {
        return server.run(session, sql).error().map(error -> error.code()).orElse("ok");
    }

    /** BIG stands for another megabyte in each row of t. */
    private static String expanded(String sql) {
        return sql.replace("BIG", "(repeat('x', 1000000) || t.k::STRING)");
    }

    @BeforeEach
    void fill() {
        assertThat(code("CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)")).isEqualTo("ok");
        assertThat(code("INSERT INTO t SELECT g, 'v' FROM generate_series(1, 60) g"))
                .isEqualTo("ok");
        assertThat(slices).isEmpty();
    }

    @Test
    void when_aBatchWouldTakeGigabytes_then_itFailsBeforeItIsComputed() {
        assertThat(code("SELECT repeat('x', 5000000) || g::STRING FROM generate_series(1, 1000) g"
                        + " ORDER BY 1 LIMIT 1"))
                .isEqualTo("53200");
        assertThat(slices).hasSizeLessThan(100);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(*) FROM (SELECT max(BIG) AS m FROM t GROUP BY v, k) AS g WHERE m = ''",
                "SELECT count(*) FROM t AS u LEFT JOIN t ON u.v = BIG",
                "SELECT rank() OVER (ORDER BY BIG) FROM t",
                "SELECT rank() OVER (PARTITION BY BIG) FROM t",
                "SELECT count(BIG) OVER () FROM t",
                "SELECT length(lag(BIG) OVER ()) FROM t",
                "SELECT count(DISTINCT BIG) FROM t",
                "SELECT (repeat('9', 20000) || g::STRING)::DECIMAL FROM generate_series(1, 40) g"
            })
    void when_anOperatorKeepsWhatItComputes_then_itCountsTheBytes(String sql) {
        code("SET distsql_workmem = '" + (sql.contains("BIG") ? "20MB" : "100kB") + "'");
        assertThat(code(expanded(sql))).isEqualTo("53200");
        assertThat(server.sql().memory().usedBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1 FROM (SELECT %s) AS r", "SELECT cardinality(ARRAY[%s])"})
    void when_oneRowOrCallHasManyHugeValues_then_itFails(String form) {
        String values = "repeat('x', 16000000), ".repeat(9) + "''";
        assertThat(code(form.formatted(values))).isEqualTo("53200");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT length(BIG) FROM t",
                "SELECT k FROM t WHERE BIG = ''",
                "SELECT sum(length(BIG)) FROM t",
                "SELECT k FROM t, LATERAL unnest(ARRAY[BIG]) AS u WHERE k < 0 OR u = ''",
                "UPDATE t SET v = length(BIG)::STRING WHERE true",
                "UPDATE t SET k = k + length(BIG) WHERE true",
                "SELECT length(repeat('x', 10000000))",
                "SELECT length(repeat(v, 10000000)) FROM t WHERE k = 1",
                "SELECT repeat('a', 200000) ~ '(a|b)*c'",
                "SELECT repeat('a', 3000000) < ANY (ARRAY['a', 'a', 'a'])",
                "SELECT repeat('a', 20000) LIKE '%' || repeat('_', 1000) || 'b%'",
                "SELECT regexp_replace(repeat('a', 1000), 'a*b|a', 'x', 'g')"
            })
    void when_functionsWorkLong_then_theyAreChargedInSlicesAndCanBeCancelled(String sql) {
        SqlSession waiting = session(rows -> Promise.pending());
        Promise<StatementResult> running = waiting.execute(expanded(sql), List.of());
        assertThat(running.isComplete()).isFalse();
        waiting.cancel();
        assertThat(server.finish(running).error().orElseThrow().code()).isEqualTo("57014");

        assertThat(code(expanded(sql))).isEqualTo("ok");
        assertThat(slices).isNotEmpty().allMatch(rows -> rows < 2 * TimeSlice.ROWS);
    }

    @Test
    void when_rowsAreComputedAcrossSlices_then_noneIsLostOrRepeated() {
        StatementResult result =
                server.run(session, expanded("SELECT sum(length(BIG) + k) FROM t WHERE BIG <> ''"));
        assertThat(result.rows().get(0).toString()).contains("" + (60_000_000 + 111 + 1830));
    }

    @Test
    void when_oneCallOutlastsTheTimeout_then_itIsCancelled() {
        code("SET statement_timeout = '100ms'");
        assertThat(code(QUADRATIC)).isEqualTo("57014");
        assertThat(code("SELECT 1")).isEqualTo("ok");
    }

    @Test
    void when_oneCallTakesSecondsWithoutATimeout_then_itIsGivenUp() {
        assertThat(code(QUADRATIC)).isEqualTo("54001");
    }
}
