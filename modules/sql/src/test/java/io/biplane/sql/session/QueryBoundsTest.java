package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.async.Promise;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.flow.FlowPort;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** The reads and the memory of subqueries, recursions and cursors. */
class QueryBoundsTest {
    private static final int ROWS = 200;
    private static final String ENDLESS =
            "WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + x FROM r JOIN (VALUES (1)) AS v (x) ON true) SELECT count(*) FROM r";

    private final TestServer server = TestServer.over(MemoryKv.immediate());
    private final SqlSession session = server.session();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM t WHERE a < 0 OR b IN (SELECT a FROM t)",
                "SELECT * FROM t WHERE a < 0 OR (a, b) NOT IN (SELECT b, a FROM t)",
                "SELECT * FROM t WHERE a < 0 OR b > ALL (SELECT a FROM t)",
                "SELECT * FROM t WHERE a < 0 OR EXISTS (SELECT 1 FROM t AS u WHERE u.b = t.a)",
                "SELECT (SELECT a FROM t AS u WHERE u.b = t.a) FROM t",
                "SELECT (SELECT (SELECT max(b) FROM t) + o.a) FROM t AS o",
                "SELECT * FROM t, t AS u LEFT JOIN LATERAL (SELECT t.a + u.a LIMIT 1) AS l ON true WHERE t.a = u.b",
                "SELECT * FROM t, t AS u JOIN LATERAL (SELECT t.a LIMIT 1) AS l ON true WHERE t.a = u.b",
                "WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT b FROM t JOIN r ON a = n) TABLE r",
                "WITH RECURSIVE r (n) AS (SELECT 1 UNION SELECT b FROM r JOIN t ON k = n) TABLE r"
            })
    void when_aQueryRepeatsForEachRow_then_itsTableIsReadOnce(String query) {
        server.run(session, "CREATE TABLE t (k INT8 PRIMARY KEY, a INT8, b INT8)");
        server.run(
                session,
                "INSERT INTO t SELECT n, n, n + 1 FROM generate_series(1, " + ROWS + ") AS n");
        StatementResult result = server.run(session, query);
        assertThat(result.error()).isEmpty();
        assertThat(result.work().rowsRead()).isBetween((long) ROWS, 2L * ROWS);
        assertThat(server.run(session, "EXPLAIN ANALYZE (VERBOSE) " + query).error())
                .isEmpty();
    }

    @Test
    void when_aRecursionIsEndless_then_itRunsOutOfMemory() {
        server.run(session, "SET distsql_workmem = '100kB'");
        assertThat(server.run(session, ENDLESS).error().orElseThrow().code()).isEqualTo("53200");
        assertThat(server.sql().memory().usedBytes()).isZero();
    }

    @Test
    void when_aRecursionIsEndless_then_itYieldsAndCanBeCancelled() {
        SqlSession client = server.sql()
                .openSession(
                        "root",
                        new SessionPorts(
                                server.store(),
                                FlowPort.NONE,
                                server.controlPlane(),
                                rows -> Promise.pending()));
        Promise<StatementResult> running = client.execute(ENDLESS, List.of());
        assertThat(running.isComplete()).isFalse();
        client.cancel();
        assertThat(server.finish(running).error().orElseThrow().code()).isEqualTo("57014");
    }

    @Test
    void when_aCursorIsPrepared_then_itTakesParametersAndHoldsItsRowsUntilItCloses() {
        server.run(session, "BEGIN");
        server.finish(
                session.prepare("open", "DECLARE c CURSOR FOR SELECT generate_series(1, $1) AS n"));
        assertThat(session.describe("open").orElseThrow().columns()).isEmpty();
        assertThat(server.finish(session.executePrepared("open", List.of(500L))).commandTag())
                .isEqualTo("DECLARE CURSOR");
        assertThat(server.sql().memory().usedBytes()).isPositive();
        server.finish(session.prepare("next", "FETCH 2 FROM c"));
        assertThat(session.describe("next").orElseThrow().columns())
                .extracting(ResultColumn::name)
                .containsExactly("n");
        assertThat(server.run(session, "MOVE 499 c").commandTag()).isEqualTo("MOVE 499");
        StatementResult last = server.finish(session.executePrepared("next", List.of()));
        assertThat(last.rows()).containsExactly(Row.of(500L));
        assertThat(last.commandTag()).isEqualTo("FETCH 1");
        server.run(session, "COMMIT");
        assertThat(server.sql().memory().usedBytes()).isZero();
    }
}
