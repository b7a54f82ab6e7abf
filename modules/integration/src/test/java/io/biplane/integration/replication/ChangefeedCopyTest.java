package io.biplane.integration.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Test;

class ChangefeedCopyTest {
    private static final String FEEDS = "SELECT status, error FROM [SHOW CHANGEFEED JOBS]";

    @Test
    void a_feed_does_not_go_on_after_a_restore_or_a_failover() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.load("east.main", 3);
            pair.run(
                    "east.main",
                    "CREATE CHANGEFEED FOR t INTO 'kafka://b' WITH on_error = 'pause'",
                    "BACKUP INTO 's3://b/c'");
            pair.run(ReplicationPair.STANDBY, ReplicationPair.CREATE);
            pair.catchUp(20);
            pair.run(ReplicationPair.STANDBY, FailoverTest.LATEST);
            FailoverTest.serve(pair, "west", 3);
            pair.run(
                    ReplicationPair.PRIMARY,
                    "CREATE VIRTUAL CLUSTER fresh",
                    "ALTER VIRTUAL CLUSTER fresh START SERVICE SHARED");
            pair.runFor(5);
            pair.run("east.fresh", "RESTORE FROM LATEST IN 's3://b/c'");

            assertThat(pair.rows("east.fresh", FEEDS)).isEmpty();
            assertThat(pair.rows("west.main", FEEDS))
                    .singleElement()
                    .asString()
                    .startsWith("failed the changefeed was started before a failover");
            assertThat(pair.rows("east.main", FEEDS))
                    .singleElement()
                    .asString()
                    .startsWith("running");
            assertThat(pair.clusters.kafka().messages("t")).hasSize(3);
        }
    }

    @Test
    void a_stuck_feed_holds_back_garbage_collection_until_it_is_too_old() {
        try (TestCluster test = TestCluster.up(
                ClusterConfig.of(1, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 1)))) {
            test.rows("main", "CREATE TABLE t (k INT PRIMARY KEY, v INT)");
            test.rows("main", "INSERT INTO t VALUES (1, 1)");
            test.rows("main", "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 5");
            test.rows("main", "CREATE CHANGEFEED FOR t INTO 'kafka://b'");
            test.cluster.kafka().host().kill();
            test.rows("main", "SET CLUSTER SETTING changefeed.protect_timestamp_interval = '1s'");
            test.rows("main", "CREATE TABLE u (k INT PRIMARY KEY, v INT)");
            test.rows("main", "INSERT INTO u VALUES (1, 1)");
            test.rows("main", "ALTER TABLE u CONFIGURE ZONE USING gc.ttlseconds = 6");
            test.rows(
                    "main",
                    "CREATE CHANGEFEED FOR u INTO 'null://' WITH min_checkpoint_frequency = '5s'");
            Object at = test.sql("main", "SELECT cluster_logical_timestamp()")
                    .rows()
                    .getFirst()
                    .value(0);
            String again =
                    "CREATE CHANGEFEED FOR t WITH initial_scan = 'only', cursor = '" + at + "'";
            test.rows("main", "UPDATE t SET v = 2");
            test.rows("main", "UPDATE u SET v = 2");
            test.runFor(90);

            assertThat(test.rows("main", again)).hasSize(1);
            assertThat(test.error("main", again.replace("FOR t", "FOR u")))
                    .contains("GC threshold");

            test.rows("main", "SET CLUSTER SETTING changefeed.protect_timestamp.max_age = '1m'");
            test.runFor(160);

            assertThat(test.rows("main", FEEDS).toString()).contains("failed", "no progress");
            assertThat(test.error("main", again))
                    .contains("could not create changefeed: cursor", "GC threshold");
        }
    }
}
