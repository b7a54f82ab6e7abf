package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** {@code pg_sleep} waits in virtual time, and random values come from the seed. */
class VolatileFunctionsTest {
    @Test
    void when_aStatementSleeps_then_itEndsAfterThatTimeOrItsTimeoutOrItsCancellation() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            TestClient client = test.client("c1");
            client.connect("n1", "main");
            client.execute("CREATE TABLE t (s STRING)");
            int before = client.replies.size();
            client.send("SELECT pg_sleep(0.5) FROM generate_series(1, 2)");
            test.runFor(0.99);
            assertThat(client.replies).hasSize(before);
            test.runFor(0.1);
            assertThat(client.replies.get(before).result().rows()).hasSize(2);

            client.send("INSERT INTO t VALUES (pg_sleep('infinity'))");
            test.runFor(0.2);
            client.cancel();
            test.runFor(0.05);
            assertThat(client.replies
                            .get(before + 1)
                            .result()
                            .error()
                            .orElseThrow()
                            .code())
                    .isEqualTo("57014");
            assertThat(client.execute("SELECT * FROM t").rows()).isEmpty();

            client.execute("SET statement_timeout = '200ms'");
            assertThat(client.execute("SELECT pg_sleep(60)")
                            .error()
                            .orElseThrow()
                            .toString())
                    .contains("statement timeout");
        }
    }

    @Test
    void when_uuidsAreDrawn_then_noneRepeatsAndTheSameRunGivesTheSame() {
        assertThat(uuids()).doesNotHaveDuplicates().isEqualTo(uuids());
    }

    private static List<String> uuids() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            List<String> drawn = new ArrayList<>();
            drawn.add(uuid(test, "c1", "n1", "main"));
            drawn.add(uuid(test, "c2", "n1", "system"));
            drawn.add(uuid(test, "c3", "n2", "main"));
            test.cluster.node("n2").kill();
            test.cluster.node("n2").boot();
            test.runFor(10);
            drawn.add(uuid(test, "c4", "n2", "main"));
            return drawn;
        }
    }

    private static String uuid(TestCluster test, String name, String node, String cluster) {
        TestClient client = test.client(name);
        client.connect(node, cluster);
        return client.execute("SELECT gen_random_uuid()").rows().get(0).toString();
    }
}
