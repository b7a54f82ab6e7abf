package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.CREATE;
import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.integration.fixture.TestClient;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.AdmissionSlot;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.replica.Replica;
import io.biplane.sql.session.SystemTime;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.hostile.Intruder;
import io.biplane.testbed.invariant.TenantIsolation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** The reader virtual cluster of a standby. */
class ReaderClusterTest {
    private static final String MAIN = "east.main";
    private static final String READER = "west.main-readonly";
    private static final String WITH_READER = CREATE + " WITH READ VIRTUAL CLUSTER";
    private static final String ADD_READER =
            "ALTER VIRTUAL CLUSTER main SET REPLICATION READ VIRTUAL CLUSTER";
    private static final String POLL =
            "SET CLUSTER SETTING bulkio.stream_ingestion.standby_read_ts_poll_interval = ";
    private static final String LIST =
            "SELECT name, service_mode FROM [SHOW VIRTUAL CLUSTERS] WHERE id > 1";

    private static ReplicationPair withReader(int nodeCount) {
        ReplicationPair pair = ReplicationPair.of(nodeCount);
        pair.clusters.named("west").watchTenantIsolation();
        pair.load(MAIN, 30);
        pair.run(STANDBY, POLL + "'1s'", WITH_READER);
        assertThat(pair.rows(STANDBY, "SHOW VIRTUAL CLUSTER \"main-readonly\""))
                .containsExactly("4 main-readonly add none");
        awaitServers(pair, nodeCount);
        return pair;
    }

    private static void awaitServers(ReplicationPair pair, int count) {
        pair.await(
                () -> pair.clusters.named("west").nodes().stream()
                                .filter(node -> node.served().contains("main-readonly"))
                                .count()
                        == count,
                30);
    }

    private static void catchUp(ReplicationPair pair) {
        pair.catchUp(10);
        pair.runFor(4);
    }

    @Test
    void when_thePrimaryChanges_then_theReaderFollowsAtEachPoll() {
        try (ReplicationPair pair = withReader(1)) {
            assertThat(pair.rows(STANDBY, "SHOW VIRTUAL CLUSTER \"main-readonly\""))
                    .containsExactly("4 main-readonly ready shared");
            assertThat(pair.rows(READER, "SELECT count(*) FROM t")).containsExactly("30");

            pair.run(
                    MAIN,
                    "DROP TABLE t",
                    "CREATE TABLE t (k INT8 PRIMARY KEY, n INT8, INDEX (n))",
                    "INSERT INTO t VALUES (1, 7)",
                    "CREATE DATABASE shop",
                    "CREATE USER ada",
                    "CREATE USER bob");
            catchUp(pair);
            assertThat(pair.rows(READER, "SELECT * FROM t WHERE n = 7 UNION ALL SELECT 2, 8"))
                    .containsExactly("1 7", "2 8");
            assertThat(pair.rows(READER, "SHOW DATABASES"))
                    .isEqualTo(pair.rows(MAIN, "SHOW DATABASES"));
            assertThat(pair.rows(READER, "SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t"))
                    .isEqualTo(pair.rows(MAIN, "SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t"));
            assertThat(pair.rows(READER, "SHOW RANGES FROM TABLE t WITH DETAILS"))
                    .hasSize(1);

            pair.run(MAIN, "DROP USER bob", "GRANT admin TO ada");
            catchUp(pair);
            assertThat(pair.rows(READER, "SHOW USERS"))
                    .isEqualTo(pair.rows(MAIN, "SHOW USERS"))
                    .anyMatch(row -> row.startsWith("ada"));

            pair.run(STANDBY, POLL + "'1h'");
            pair.runFor(4);
            List<String> time = pair.rows(READER, "SELECT now()");
            pair.run(MAIN, "DROP TABLE t");
            catchUp(pair);
            assertThat(pair.rows(READER, "SELECT n FROM t")).containsExactly("7");
            assertThat(pair.rows(READER, "SELECT now()")).isEqualTo(time);
        }
    }

    @Test
    void when_theReadersTimeMoves_then_anOpenTransactionKeepsItsOwn() {
        try (ReplicationPair pair = withReader(1)) {
            TestClient client = TestClient.create(pair.sim, "client");
            client.connect("west.n1", "main-readonly");
            String count = "SELECT count(*) FROM t";
            client.execute("SET default_transaction_read_only = off");
            client.execute("BEGIN READ WRITE");
            assertThat(client.execute(count).rows().get(0).value(0)).isEqualTo(30L);

            pair.run(MAIN, "DELETE FROM t WHERE k > 10");
            catchUp(pair);

            assertThat(client.execute(count).rows().get(0).value(0)).isEqualTo(30L);
            assertThat(client.execute("DELETE FROM t").error().orElseThrow().code())
                    .isEqualTo("25006");
            client.execute("ROLLBACK");
            assertThat(client.execute(count).rows().get(0).value(0)).isEqualTo(10L);
        }
    }

    @Test
    void when_aReplicaGetsAReadersBatch_then_theInvariantAllowsOnlyReadsOfItsStandby() {
        try (ReplicationPair pair = withReader(1)) {
            TenantIsolation isolation = pair.clusters.named("west").watchTenantIsolation();
            ActorRef<BatchAnswer> replyTo =
                    TestClient.create(pair.sim, "client").ref();
            BiConsumer<Integer, KvRequest> deliver =
                    (tenant, request) -> isolation.onEvent(new TraceEvent.Delivery(
                            1,
                            "west.n1",
                            "/user/replica",
                            new Replica.Execute(
                                    new BatchRequest(
                                            new TenantId(tenant),
                                            new TxnId(1, 1, 1),
                                            Timestamp.ZERO,
                                            Timestamp.ZERO,
                                            List.of(request)),
                                    1,
                                    replyTo,
                                    AdmissionSlot.NONE)));
            Key standby = TenantKeys.table(new TenantId(3), 104);
            Key other = TenantKeys.table(new TenantId(5), 104);

            deliver.accept(4, new KvRequest.Get(standby));

            assertThatThrownBy(() -> deliver.accept(4, new KvRequest.Delete(standby)))
                    .hasMessageContaining("with Delete");
            assertThatThrownBy(() -> deliver.accept(4, new KvRequest.Get(other)))
                    .hasMessageContaining("/Tenant/5");
            assertThatThrownBy(() -> deliver.accept(5, new KvRequest.Get(standby)))
                    .hasMessageContaining("/Tenant/3");
        }
    }

    @Test
    void when_aReaderIsAskedForAChange_then_itRefuses() {
        try (ReplicationPair pair = withReader(1)) {
            for (String change : List.of(
                    "INSERT INTO t VALUES (99, 'x')",
                    "DELETE FROM t",
                    "CREATE TABLE u (k INT8 PRIMARY KEY)",
                    "CREATE DATABASE d",
                    "DROP TABLE t",
                    "CREATE USER eve",
                    "SET CLUSTER SETTING sql.defaults.distsql = 'off'",
                    "ALTER TABLE t SPLIT AT VALUES (5)",
                    "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 60",
                    "BACKUP INTO 's3://b/r'")) {
                assertThat(pair.error(READER, change)).as(change).startsWith("25006");
            }
            assertThat(pair.error(READER, "SELECT * FROM t AS OF SYSTEM TIME '-1s'"))
                    .isEqualTo("0A000 cannot use AS OF SYSTEM TIME on a reader virtual cluster");
        }
    }

    @Test
    void when_aReaderIsAddedDroppedAndAddedAgain_then_itEndsWithItsStream() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.load(MAIN, 3);
            pair.run(STANDBY, POLL + "'1s'", "CREATE VIRTUAL CLUSTER \"main-readonly\"");
            assertThat(pair.error(
                            STANDBY,
                            WITH_READER.replace("CLUSTER main", "CLUSTER IF NOT EXISTS main")))
                    .isEqualTo("42710 tenant with name \"main-readonly\" already exists");
            assertThat(pair.jobs(STANDBY)).isEmpty();
            pair.run(STANDBY, "DROP VIRTUAL CLUSTER \"main-readonly\"", CREATE);
            assertThat(pair.error(STANDBY, ADD_READER)).startsWith("55000 cannot add a reader");
            pair.catchUp(20);

            pair.run(STANDBY, ADD_READER);
            assertThat(pair.error(STANDBY, ADD_READER)).contains("already has the reader");
            awaitServers(pair, 1);
            pair.run(STANDBY, "ALTER VIRTUAL CLUSTER \"main-readonly\" STOP SERVICE");
            pair.runFor(3);
            assertThat(pair.rows(STANDBY, LIST)).containsExactly("main none", "main-readonly none");
            pair.run(STANDBY, "DROP VIRTUAL CLUSTER \"main-readonly\"", ADD_READER);
            awaitServers(pair, 1);
            assertThat(pair.rows(READER, "SELECT count(*) FROM t")).containsExactly("3");

            pair.run(STANDBY, "DROP VIRTUAL CLUSTER main");
            assertThat(pair.rows(STANDBY, LIST)).isEmpty();
            awaitServers(pair, 0);
            pair.runFor(3);
            assertThat(pair.rows(
                            STANDBY,
                            "SELECT status FROM [SHOW JOBS] WHERE job_type LIKE 'STANDBY READ%'"))
                    .containsExactly("succeeded", "succeeded");
        }
    }

    @Test
    void when_theStandbyFailsOverAndBack_then_itsReaderEndsAndThePrimaryGetsOne() {
        try (ReplicationPair pair = withReader(1)) {
            Timestamp early = pair.catchUp(10);
            pair.run(MAIN, "DELETE FROM t");
            catchUp(pair);
            assertThat(pair.rows(READER, "SELECT count(*) FROM t")).containsExactly("0");

            pair.run(
                    STANDBY,
                    "ALTER VIRTUAL CLUSTER main COMPLETE REPLICATION TO SYSTEM TIME '"
                            + SystemTime.decimal(early) + "'");
            pair.await(
                    () -> pair.rows(STANDBY, "SHOW VIRTUAL CLUSTER main")
                            .equals(List.of("3 main ready none")),
                    30);
            assertThat(pair.rows(STANDBY, LIST)).containsExactly("main none");
            awaitServers(pair, 0);

            pair.run(STANDBY, "ALTER VIRTUAL CLUSTER main START SERVICE SHARED");
            pair.runFor(2);
            pair.run("west.main", "INSERT INTO t VALUES (31, 'west')");
            pair.run(
                    PRIMARY,
                    POLL + "'1s'",
                    "ALTER VIRTUAL CLUSTER main STOP SERVICE",
                    "ALTER VIRTUAL CLUSTER main START REPLICATION OF main ON 'postgresql://root@west' WITH READ VIRTUAL CLUSTER");
            pair.runFor(10);
            assertThat(pair.rows("east.main-readonly", "SELECT count(*) FROM t"))
                    .containsExactly("31");
        }
    }

    @Test
    void when_theStandbyIsOlderThanReaders_then_theStatementCreatesNothing() {
        ClusterConfig old =
                ClusterConfig.of(1, new ClusterVersion(24, 1)).with("kv.rangefeed.enabled", "true");
        try (ReplicationPair pair =
                new ReplicationPair(old.with(VirtualClusterConfig.of("main", 1)), old)) {
            assertThat(pair.error(STANDBY, WITH_READER))
                    .startsWith("0A000 READ VIRTUAL CLUSTER needs version 24.3");
            assertThat(pair.jobs(PRIMARY)).isEmpty();
            assertThat(pair.rows(STANDBY, LIST)).isEmpty();
        }
    }

    /**
     * Every answer to a foreign request that is no read of the standby would end the simulation.
     */
    @Test
    void when_aReaderIsHostile_then_allButReadsOfItsStandbyAreRefused() {
        try (ReplicationPair pair = withReader(1)) {
            pair.run(STANDBY, "CREATE VIRTUAL CLUSTER other");
            SimCluster west = pair.clusters.named("west");
            List<Intruder.Outcome> outcomes = new ArrayList<>();
            for (String victim : List.of("main", "other", "system")) {
                int before = outcomes.size();
                new Intruder(west)
                        .attack(west.node("west.n1"), "main-readonly", victim, outcomes::add);
                pair.runUntil(() -> outcomes.size() > before, 10);
            }

            assertThat(outcomes).allMatch(outcome -> outcome.failure().isEmpty());
            assertThat(outcomes.get(0).refused())
                    .isPositive()
                    .isLessThan(outcomes.get(1).refused());
        }
    }

    /**
     * The primary writes keys 1, 2, 3 … round robin to three ranges, so any snapshot is a prefix.
     */
    @Test
    @Tag("slow")
    void when_rangesArriveAtDifferentTimesAndANodeDies_then_eachQuerySeesAPrefix() {
        try (ReplicationPair pair = withReader(3)) {
            SimCluster west = pair.clusters.named("west");
            TenantIsolation isolation = west.watchTenantIsolation();
            pair.run(
                    MAIN,
                    "CREATE TABLE p (r INT8, k INT8, PRIMARY KEY (r, k))",
                    "INSERT INTO p VALUES (1, 1)");
            pair.run(
                    STANDBY,
                    "ALTER VIRTUAL CLUSTER \"main-readonly\" SET CLUSTER SETTING sql.defaults.distsql = 'always'");
            pair.run(MAIN, "ALTER TABLE p SPLIT AT VALUES (1), (2)", "ALTER TABLE p SCATTER");
            catchUp(pair);
            List<String> counts = new ArrayList<>();
            for (int k = 2; k <= 200; k++) {
                pair.run(MAIN, "INSERT INTO p VALUES (" + k % 3 + ", " + k + ")");
                pair.runFor(0.4);
                if (k == 40) {
                    west.node("west.n1").kill();
                } else if (k == 80) {
                    west.node("west.n1").boot();
                }
                String[] seen = pair.rows(READER, "SELECT count(*), max(k) FROM p")
                        .get(0)
                        .split(" ");
                assertThat(seen[0]).isEqualTo(seen[1]);
                counts.add(seen[0]);
            }

            assertThat(counts.stream().distinct()).hasSizeGreaterThan(10);
            assertThat(Integer.parseInt(counts.get(counts.size() - 1))).isGreaterThan(180);
            assertThat(isolation.checkCount()).isPositive();
        }
    }
}
