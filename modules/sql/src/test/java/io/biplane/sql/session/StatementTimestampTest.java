package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;

import org.junit.jupiter.api.Test;

class StatementTimestampTest {
    private static final long SECOND_MICROS = 1_000_000;

    private final TestServer server = TestServer.over(MemoryKv.immediate());
    private final SqlSession session = server.session();

    private String run(String sql) {
        StatementResult result = server.run(session, sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result.rows().toString();
    }

    @Test
    void when_timePassesInATransaction_then_statementTimestampAdvancesAndNowDoesNot() {
        run("CREATE TABLE t (k INT8 PRIMARY KEY, at TIMESTAMPTZ DEFAULT statement_timestamp())");
        run("BEGIN");
        server.advanceClock(SECOND_MICROS);
        run("INSERT INTO t (k) VALUES (1)");
        server.advanceClock(2 * SECOND_MICROS);

        assertThat(run("SELECT (at - now())::TEXT, (statement_timestamp() - now())::TEXT FROM t"))
                .isEqualTo("[[00:00:01, 00:00:03]]");
    }

    @Test
    void when_aStatementIsItsOwnTransaction_then_bothTimestampsAreEqual() {
        server.advanceClock(SECOND_MICROS);

        assertThat(run("SELECT statement_timestamp() = now()")).isEqualTo("[[true]]");
    }
}
