package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads fail before a change of an index, or between its halves. */
class UnfinishedIndexTest {
    /** The error of the read would say that nothing was done, while an index is half done. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            CREATE INDEX ON t (c), 0, 08000, 0
            CREATE INDEX ON t (c), 1, 40003, 1
            DROP INDEX by_b,       0, 08000, 0
            DROP INDEX by_b,       1, 40003, 1
            """)
    void when_aReadFails_then_theOutcomeIsUnknownIfSomethingIsStored(
            String change, int commits, String code, long halfDone) {
        TestServer server = TestServer.over(MemoryKv.deferred());
        SqlSession session = server.session();
        server.run(session, "CREATE TABLE t (a INT8 PRIMARY KEY, b INT8, c INT8, INDEX by_b (b))");

        server.store().failReadsBehind(commits);
        StatementResult result = server.run(session, change);
        server.store().heal();

        assertThat(result.error().orElseThrow().code()).isEqualTo(code);
        assertThat(server.run(session, "SELECT count(*) FROM pg_index WHERE NOT indisvalid")
                        .rows())
                .containsExactly(Row.of(halfDone));
    }
}
