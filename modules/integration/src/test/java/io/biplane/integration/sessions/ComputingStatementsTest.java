package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Statements that compute for seconds of virtual time and wait for nobody. They are finite, so that
 * without time slices each simply ends with its result, at once in virtual time, which fails here.
 */
class ComputingStatementsTest {
    private static final long SECOND = 1_000_000_000L;

    private static final String SERIES = "SELECT count(*) FROM generate_series(1, 20000000)";

    /** The pairs are compared and none is kept. */
    private static final String PAIRS = "SELECT count(*) FROM generate_series(1, 4000) AS a(i)"
            + " JOIN generate_series(1, 5000) AS b(j) ON i + j = 0";

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {SERIES, PAIRS})
    void when_aStatementOnlyComputes_then_itsTimeoutAndOthersAreHeardMeanwhile(String sql) {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            TestClient client = test.client("c1");
            TestClient other = test.client("c2");
            client.connect("n1", "main");
            other.connect("n1", "main");
            client.execute("SET statement_timeout = '1s'");
            int before = client.replies.size();
            long begunAtNanos = test.sim.nowNanos();
            client.send(sql);
            assertThat(other.execute("SELECT 1").rows().toString()).isEqualTo("[[1]]");
            assertThat(client.replies).hasSize(before);
            test.runFor(1.1 - (test.sim.nowNanos() - begunAtNanos) / (double) SECOND);
            assertThat(client.replies).hasSize(before + 1);
            assertThat(client.replies.get(before).result().error().orElseThrow().toString())
                    .contains("57014: query execution canceled due to statement timeout");
            assertThat(client.execute("SELECT 2").rows().toString()).isEqualTo("[[2]]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SERIES, PAIRS})
    void when_aStatementThatOnlyComputesIsCancelled_then_itEndsWithinASlice(String sql) {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            TestClient client = test.client("c1");
            client.connect("n1", "main");
            int before = client.replies.size();
            client.send(sql);
            test.runFor(0.5);
            assertThat(client.replies).hasSize(before);
            client.cancel();
            test.runFor(0.05);
            assertThat(client.replies.get(before).result().error().orElseThrow().toString())
                    .contains("57014: query execution canceled");
        }
    }
}
