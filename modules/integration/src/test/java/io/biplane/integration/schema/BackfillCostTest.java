package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.schema.IndexCheck;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;

/** An index is built on a large table while clients send 200 statements a second to its rows. */
@Tag("slow")
class BackfillCostTest {
    private static final int ROWS_PER_INSERT = 2_000;
    private static final int CLIENTS = 9;

    @Test
    void when_thereAreTenTimesTheRows_then_theTimeGrowsNoFasterAndClientsSeeNoError() {
        double large = secondsToIndex(20_000);
        double small = secondsToIndex(2_000);

        assertThat(large).isLessThanOrEqualTo(12 * small);
    }

    /** Returns virtual time. */
    private static double secondsToIndex(int rowCount) {
        try (TestCluster test =
                TestCluster.withoutWireCheck(TestCluster.standard(TestCluster.V25_4))) {
            test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
            for (int first = 0; first < rowCount; first += ROWS_PER_INSERT) {
                test.rows(
                        "main",
                        "INSERT INTO t SELECT i, i % 977 FROM generate_series(" + first + ", "
                                + (first + ROWS_PER_INSERT - 1) + ") AS g (i)");
            }
            List<TestClient> clients = IntStream.rangeClosed(0, CLIENTS)
                    .mapToObj(i -> {
                        TestClient client = test.client("c" + i);
                        client.connect("n" + (1 + i % 3), "main");
                        return client;
                    })
                    .toList();
            TestClient changer = clients.get(CLIENTS);
            Random random = new Random(1);
            long startNanos = test.sim.nowNanos();

            changer.send("CREATE INDEX ON t (v)");
            int sent = 0;
            for (; changer.replies.isEmpty(); sent++) {
                long k = random.nextInt(rowCount);
                clients.get(sent % CLIENTS)
                        .send(
                                List.of(
                                                "UPDATE t SET v = v + 1 WHERE k = $1",
                                                        "SELECT v FROM t WHERE k = $1",
                                                "DELETE FROM t WHERE k = $1",
                                                        "UPSERT INTO t VALUES ($1, 0)")
                                        .get(sent % 4),
                                k);
                test.runFor(0.005);
            }
            double seconds = (test.sim.nowNanos() - startNanos) / 1e9;
            test.runFor(1);

            assertThat(clients)
                    .flatMap(client -> client.replies)
                    .hasSize(sent + 1)
                    .allSatisfy(reply -> assertThat(reply.result().error()).isEmpty());
            assertThat(IndexCheck.of(test.cluster, OptionalLong.empty())
                            .orElseThrow()
                            .outcome())
                    .isEqualTo(Outcome.HELD);
            return seconds;
        }
    }
}
