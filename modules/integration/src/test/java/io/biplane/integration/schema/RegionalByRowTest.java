package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.Latency;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.cluster.ZoneConformance;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Three nodes in each of the regions a, b and c, which are a round trip of 60 ms apart. */
class RegionalByRowTest {
    private static final List<String> REGIONS = List.of("a", "b", "c");
    private static final double TRIP_MILLIS = 60;

    private static TestCluster test;

    /** One on a node of each region, and one for schema changes. */
    private static final List<TestClient> CLIENTS = new ArrayList<>();

    @BeforeAll
    static void start() {
        test = TestCluster.up(
                Long.getLong("seed", 1),
                ClusterConfig.of(9, TestCluster.V25_2)
                        .withNodes(IntStream.rangeClosed(1, 9)
                                .mapToObj(
                                        n -> NodeConfig.of(n).at(REGIONS.get((n - 1) / 3), "z" + n))
                                .toList())
                        .with(VirtualClusterConfig.of("main", 1)));
        test.rows("main", "CREATE DATABASE d PRIMARY REGION a REGIONS a, b, c");
        for (String node : List.of("n1", "n4", "n7", "n2")) {
            TestClient client = test.client("client-" + node);
            client.connect(node, "main");
            run(client, "USE d");
            CLIENTS.add(client);
        }
        run(
                CLIENTS.getLast(),
                "CREATE TABLE u (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), email STRING UNIQUE, n INT8) LOCALITY REGIONAL BY ROW");
        test.runFor(3);
        test.runUntil(
                () -> test.cluster.ranges().stream().noneMatch(RangeDescriptor::isChanging)
                        && ZoneConformance.firstViolation(test.cluster).isEmpty(),
                60);
        test.runFor(3);
    }

    @BeforeEach
    void separateRegions() {
        test.sim.network().betweenRegions(Latency.fixed((long) (TRIP_MILLIS / 2 * 1e6)));
    }

    @AfterAll
    static void close() {
        test.close();
        CLIENTS.clear();
    }

    private static StatementResult run(TestClient client, String sql) {
        StatementResult result = client.execute(sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result;
    }

    /** Of the last of three runs from region b, with 0, 1 and 2 in place of {@code #}. */
    private static long remoteTrips(String sql) {
        long begun = 0;
        for (int i = 0; i < 3; i++) {
            begun = test.sim.nowNanos();
            run(CLIENTS.get(1), sql.replace("#", Integer.toString(i)));
        }
        // The client is outside the regions, so its own messages take one trip.
        double millis = (test.sim.nowNanos() - begun) / 1e6;
        return (long) (millis / TRIP_MILLIS) - 1;
    }

    @Test
    void when_aStatementLeavesItsRegion_then_itWaitsForAllOthersAtOnce() {
        run(CLIENTS.get(2), "INSERT INTO u (email) VALUES ('far')");
        List<Long> trips = List.of(
                remoteTrips("INSERT INTO u (n) VALUES (#)"),
                remoteTrips("INSERT INTO u (email) VALUES ('near#')"),
                remoteTrips(
                        "INSERT INTO u (email) VALUES ('new#') ON CONFLICT (email) DO UPDATE SET n = 1"),
                remoteTrips("INSERT INTO u (email) VALUES ('near#') ON CONFLICT DO NOTHING"),
                remoteTrips("SELECT n FROM u WHERE email = 'near#'"),
                remoteTrips("UPDATE u SET n = 7 WHERE email = 'near#'"),
                remoteTrips("SELECT n FROM u LIMIT 2"),
                remoteTrips("SELECT id FROM u WHERE email = 'far'"),
                remoteTrips("SELECT id FROM u WHERE email = 'nobody'"),
                remoteTrips("SELECT id FROM u WHERE email > 'e'"),
                remoteTrips("SELECT id FROM u ORDER BY id LIMIT 2"));
        assertThat(trips).containsExactly(0L, 1L, 1L, 0L, 0L, 0L, 0L, 1L, 1L, 1L, 1L);

        test.rows(
                "main",
                "SET CLUSTER SETTING sql.optimizer.uniqueness_checks_for_gen_random_uuid.enabled = true");
        test.runFor(1);
        assertThat(remoteTrips("INSERT INTO u (n) VALUES (#)")).isEqualTo(1);
        test.rows(
                "main",
                "RESET CLUSTER SETTING sql.optimizer.uniqueness_checks_for_gen_random_uuid.enabled");
        test.runFor(1);
    }

    /** Sends a statement from each region at the same instant; the error codes, or "ok". */
    private static List<String> race(String sql) {
        List<TestClient> racers = CLIENTS.subList(0, REGIONS.size());
        List<Integer> before = racers.stream().map(one -> one.replies.size()).toList();
        racers.forEach(one -> one.send(sql));
        test.runUntil(
                () -> IntStream.range(0, racers.size())
                        .allMatch(i -> racers.get(i).replies.size() > before.get(i)),
                60);
        return racers.stream()
                .map(one -> one.replies
                        .getLast()
                        .result()
                        .error()
                        .map(SqlError::code)
                        .orElse("ok"))
                .toList();
    }

    private static Object count(String from) {
        return run(CLIENTS.getFirst(), "SELECT count(*) FROM " + from)
                .rows()
                .getFirst()
                .value(0);
    }

    @Test
    void when_allRegionsWriteOneValueAtOnce_then_oneRowHasIt() {
        int round = 0;
        for (String level : List.of("read committed", "serializable")) {
            race("SET default_transaction_isolation = '" + level + "'");
            for (String conflict : List.of(
                    "", " ON CONFLICT DO NOTHING", " ON CONFLICT (email) DO UPDATE SET n = 1")) {
                String email = "'race" + round++ + "'";
                List<String> codes =
                        race("INSERT INTO u (email) VALUES (" + email + ")" + conflict);
                assertThat(codes)
                        .as(level + conflict)
                        .containsExactlyInAnyOrder(
                                "ok",
                                conflict.isEmpty() ? "23505" : "ok",
                                conflict.isEmpty() ? "23505" : "ok");
                assertThat(count("u WHERE email >= " + email + " AND email <= " + email))
                        .isEqualTo(1L);
            }
        }
    }

    @Test
    void when_transactionsOfAnyLevelsClaimOneValue_then_onlyOneCommits() {
        int round = 0;
        List<String> levels = List.of("READ COMMITTED", "SERIALIZABLE");
        for (String buffered : List.of("on", "off")) {
            race("SET kv_transaction_buffered_writes_enabled = " + buffered);
            for (String first : levels) {
                for (String second : levels) {
                    String email = "'claim" + round++ + "'";
                    String insert = "INSERT INTO u (email) VALUES (" + email + ")";
                    TestClient one = CLIENTS.get(0);
                    TestClient other = CLIENTS.get(1);
                    run(one, "BEGIN ISOLATION LEVEL " + first);
                    run(other, "BEGIN ISOLATION LEVEL " + second);
                    run(one, insert);
                    // Under READ COMMITTED this statement forgets the reads of the one before.
                    run(one, "SELECT id FROM u WHERE email = 'nobody'");
                    int sent = other.replies.size();
                    other.send(insert);
                    test.runFor(0.3);
                    StatementResult committed = one.execute("COMMIT");
                    test.runUntil(() -> other.replies.size() > sent, 30);
                    StatementResult inserted = other.replies.getLast().result();
                    other.execute("COMMIT");
                    if (first.equals(second) && first.equals(levels.getFirst())) {
                        assertThat(committed.error()).isEmpty();
                        assertThat(inserted.error().map(SqlError::code)).contains("23505");
                    }
                    assertThat(count("u WHERE email >= " + email + " AND email <= " + email))
                            .isEqualTo(1L);
                }
            }
        }
    }

    /** Until the change has ended, every region inserts the same new codes. */
    private static void raceDuring(String change) {
        TestClient admin = CLIENTS.getLast();
        int sent = admin.replies.size();
        admin.send(change);
        while (admin.replies.size() == sent) {
            long code = test.sim.nowNanos();
            List<String> codes = race("INSERT INTO m (code) VALUES (" + code + ")");
            assertThat(codes).as(change).containsOnlyOnce("ok");
            assertThat(count("m WHERE code = " + code)).isEqualTo(1L);
        }
        assertThat(admin.replies.getLast().result().error()).as(change).isEmpty();
        assertThat(count("m@m_pkey")).isEqualTo(count("(SELECT DISTINCT code FROM m@m_code_key)"));
    }

    @Test
    void when_localitiesAndRegionsChangeUnderWrites_then_valuesStayUnique() {
        TestClient admin = CLIENTS.getLast();
        test.sim.network().betweenRegions(Latency.fixed(3_000_000));
        run(admin, "CREATE DATABASE e PRIMARY REGION a REGIONS a, b");
        run(
                admin,
                "CREATE TABLE e.m (id INT8 PRIMARY KEY DEFAULT unique_rowid(), code INT8 UNIQUE)");
        run(admin, "INSERT INTO e.m (code) SELECT generate_series(1, 20)");
        race("USE e");
        raceDuring("ALTER TABLE e.m SET LOCALITY REGIONAL BY ROW");
        raceDuring("ALTER DATABASE e ADD REGION c");
        raceDuring("CREATE UNIQUE INDEX ON e.m (code DESC)");
        run(CLIENTS.get(2), "INSERT INTO m (code) VALUES (0)");
        assertThat(count("m WHERE crdb_region = 'c' AND code = 0")).isEqualTo(1L);
        raceDuring("ALTER TABLE e.m SET LOCALITY REGIONAL BY TABLE");
        race("USE d");
    }
}
