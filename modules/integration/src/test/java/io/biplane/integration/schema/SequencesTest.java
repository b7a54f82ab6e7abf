package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;
import io.biplane.sql.session.StatementResult;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Sequences among concurrent callers on several nodes. */
class SequencesTest {
    private static final String ONE = "SELECT nextval('s')";
    private static final String SEVERAL = "SELECT nextval('s') FROM generate_series(1, 6)";

    private static List<TestClient> connect(TestCluster test, String suffix, List<String> nodes) {
        List<TestClient> clients = new ArrayList<>();
        for (String node : nodes) {
            TestClient client = test.client("client" + clients.size() + suffix);
            client.connect(node, "main");
            clients.add(client);
        }
        return clients;
    }

    private static List<StatementResult> results(List<TestClient> clients) {
        return clients.stream()
                .flatMap(client -> client.replies.stream())
                .map(reply -> reply.result())
                .toList();
    }

    private static List<Long> values(List<TestClient> clients) {
        return results(clients).stream()
                .flatMap(result -> result.rows().stream())
                .map(row -> row.longValue(0))
                .toList();
    }

    private static void round(TestCluster test, List<TestClient> clients, String sql) {
        int before = results(clients).size();
        clients.forEach(client -> client.send(sql));
        test.runUntil(() -> results(clients).size() == before + clients.size(), 60);
    }

    @Test
    void when_transactionsInsertAtOnce_then_noneFailsOrWaitsForAnothersCommit() {
        try (TestCluster test = TestCluster.up(UserSessions.config(TestCluster.V25_4))) {
            test.rows("main", "CREATE TABLE t (id SERIAL PRIMARY KEY)");
            List<TestClient> clients =
                    connect(test, "", List.of("n1", "n2", "n3", "n1", "n2", "n3", "n1", "n2"));

            round(test, clients, "BEGIN");
            for (int i = 0; i < 3; i++) {
                round(test, clients, "INSERT INTO t DEFAULT VALUES RETURNING id");
            }
            round(test, clients, "COMMIT");

            assertThat(results(clients)).allMatch(StatementResult::isSuccess);
            assertThat(values(clients))
                    .containsExactlyInAnyOrderElementsOf(
                            LongStream.rangeClosed(1, 24).boxed().toList());
            assertThat(test.rows("main", "SELECT count(*) FROM t")).containsExactly("[24]");
        }
    }

    /**
     * Each node dies in turn while all call, so the leaseholder and a lock's holder are among them.
     */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(longs = {1, 2, 3, 4})
    void when_nodesDieAmidCalls_then_noValueIsHandedOutTwiceAndSurvivorsGetNoError(long seed) {
        try (TestCluster test = TestCluster.up(seed, UserSessions.config(TestCluster.V25_4))) {
            test.rows("main", "CREATE SEQUENCE s");
            List<TestClient> all = new ArrayList<>();
            for (String victim : List.of("n1", "n2", "n3")) {
                List<String> others = List.of("n1", "n2", "n3").stream()
                        .filter(node -> !node.equals(victim))
                        .toList();
                List<TestClient> survivors = connect(
                        test,
                        "-beside-" + victim,
                        List.of(others.get(0), others.get(1), others.get(0), others.get(1)));
                List<TestClient> doomed = connect(test, "-on-" + victim, List.of(victim, victim));
                List<TestClient> callers = new ArrayList<>(doomed);
                callers.addAll(survivors);
                all.addAll(callers);
                round(test, callers, SEVERAL);

                callers.forEach(client -> client.send(SEVERAL));
                test.runFor(0.0023 * seed);
                test.cluster.node(victim).kill();
                test.runUntil(() -> results(survivors).size() == 2 * survivors.size(), 60);
                round(test, survivors, ONE);

                assertThat(results(survivors)).allMatch(StatementResult::isSuccess);
                test.cluster.node(victim).boot();
                test.runUntil(test.cluster.node(victim)::isReady, 60);
                test.runFor(5);
            }
            assertThat(values(all)).doesNotHaveDuplicates().hasSizeGreaterThan(190);
        }
    }
}
