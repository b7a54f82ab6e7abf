package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.CREATE;
import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.ReplicationPair;

import org.junit.jupiter.api.Test;

import java.util.List;

/** What a copy inherits from its source works under its own tenant id. */
class ReplicatedCopyTest {
    private static final String COPY = "west.main";

    /**
     * Starts a stream into a copy with another id, and returns a RESTORE of table {@code t} of
     * which a part has been replicated.
     */
    static long startSlowRestore(ReplicationPair pair) {
        pair.load("east.main", 600);
        pair.run(
                "east.main",
                "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 60",
                "SET CLUSTER SETTING bulkio.backup.file_size = '1KiB'",
                "ALTER TABLE t SPLIT AT SELECT g * 100 FROM generate_series(1, 5) g",
                "BACKUP TABLE t INTO 's3://b/c'",
                "DROP TABLE t");
        pair.run(STANDBY, "CREATE VIRTUAL CLUSTER other", CREATE);
        pair.catchUp(20);
        pair.clusters.objectStore().bandwidth(1_000);
        long job = Long.parseLong(
                pair.rows("east.main", "RESTORE TABLE t FROM LATEST IN 's3://b/c' WITH detached")
                        .get(0));
        String status = "SELECT status FROM [SHOW JOBS] WHERE job_id = " + job;
        long versions = pair.flushedVersions();
        pair.await(() -> pair.flushedVersions() >= versions + 50, 30);
        pair.catchUp(5);
        assertThat(pair.rows("east.main", status)).containsExactly("running");
        return job;
    }

    @Test
    void when_aRestoreAndAGcJobAreReplicated_then_theCopyFinishesThem() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            startSlowRestore(pair);
            pair.clusters.node("east.n1").kill();
            pair.run(STANDBY, FailoverTest.LATEST);
            FailoverTest.serve(pair, "west", 3);
            // The history that is kept for a failback would hold the GC job up for a day.
            String retention = "SELECT job_id FROM [SHOW JOBS] WHERE status = 'running'";
            pair.run(STANDBY, "CANCEL JOB " + pair.rows(STANDBY, retention).get(0));

            pair.runFor(110);

            assertThat(pair.rows(COPY, "SELECT job_type, status FROM [SHOW JOBS] ORDER BY 1"))
                    .containsExactly(
                            "BACKUP succeeded", "RESTORE succeeded", "SCHEMA CHANGE GC succeeded");
            assertThat(pair.rows(COPY, FailoverTest.COUNT)).containsExactly("600");
        }
    }

    @Test
    void when_theSourceIsNotVirtualized_then_itsCopyServesAsAVirtualCluster() {
        try (ReplicationPair pair = new ReplicationPair(
                ReplicationPair.quick(ReplicationPair.standby(1).unvirtualized()),
                ReplicationPair.quick(ReplicationPair.standby(1)))) {
            pair.load(PRIMARY, 10);
            pair.run(
                    PRIMARY,
                    "CREATE USER u",
                    "GRANT SYSTEM VIEWJOB TO u",
                    "SET CLUSTER SETTING sql.log.slow_query.latency_threshold = '3s'",
                    "SET CLUSTER SETTING kv.closed_timestamp.target_duration = '400ms'",
                    "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 600");
            pair.run(STANDBY, CREATE.replace("OF main", "OF system"));
            pair.catchUp(20);

            pair.run(STANDBY, FailoverTest.LATEST);
            FailoverTest.serve(pair, "west", 3);

            pair.run(
                    COPY,
                    "INSERT INTO t VALUES (11, 'new')",
                    "CREATE TABLE u (k INT8 PRIMARY KEY)");
            assertThat(pair.rows(COPY, FailoverTest.COUNT)).containsExactly("11");
            for (String shown : List.of(
                    "SHOW SYSTEM GRANTS FOR u",
                    "SHOW CLUSTER SETTING sql.log.slow_query.latency_threshold",
                    "SHOW CLUSTER SETTING version")) {
                assertThat(pair.rows(COPY, shown))
                        .isEqualTo(pair.rows(PRIMARY, shown))
                        .isNotEmpty();
            }
            assertThat(pair.rows(COPY, "SHOW ZONE CONFIGURATION FROM TABLE t").get(0))
                    .contains("gc.ttlseconds = 600");
            String systemLevel = "SHOW CLUSTER SETTING kv.closed_timestamp.target_duration";
            assertThat(pair.rows(COPY, systemLevel)).isEqualTo(pair.rows(STANDBY, systemLevel));
            assertThat(pair.rows(COPY, "SHOW JOBS")).isEmpty();
        }
    }
}
