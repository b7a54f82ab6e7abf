package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Timestamp;
import io.biplane.integration.fixture.ReplicationPair;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Rows that appear or vanish without an ordinary write reach the standby too. */
class ReplicatedBulkChangesTest {
    private static final String MAIN = "east.main";

    @Test
    @Tag("slow")
    void when_tablesAreRestoredAndCleared_then_theStandbyStaysEqual() {
        try (ReplicationPair pair = ReplicationPair.of(3)) {
            pair.load(MAIN, 50);
            pair.run(STANDBY, ReplicationPair.CREATE + " WITH RETENTION = '1s'");
            pair.assertCatchesUp(30);
            pair.run(
                    MAIN,
                    "BACKUP TABLE t INTO 's3://bucket/t'",
                    "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 5",
                    "DROP TABLE t",
                    "RESTORE TABLE t FROM LATEST IN 's3://bucket/t'");
            Timestamp dropped = pair.catchUp(30);
            String withDroppedRows = pair.fingerprint(PRIMARY, "main", "", dropped);
            assertThat(pair.fingerprint(STANDBY, "main", "", dropped)).isEqualTo(withDroppedRows);

            pair.await(
                    () -> pair.rows(
                                    MAIN,
                                    "SELECT status FROM [SHOW JOBS] WHERE job_type = 'SCHEMA CHANGE GC'")
                            .equals(List.of("succeeded")),
                    200);

            pair.assertCatchesUp(30);
        }
    }

    @Test
    @Tag("slow")
    void when_theSourceIsDroppedAndClearedBetweenHeartbeats_then_theStandbyKeepsItsRows() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.load(MAIN, 5);
            pair.run(MAIN, "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 5");
            pair.run(
                    STANDBY,
                    "SET CLUSTER SETTING " + ReplicationPair.CONSUMER
                            + "heartbeat_frequency = '1h'",
                    ReplicationPair.CREATE);
            pair.catchUp(20);

            pair.run(PRIMARY, FailoverTest.ALTER + "STOP SERVICE", "DROP VIRTUAL CLUSTER main");
            pair.runFor(130);

            assertThat(pair.rows(
                            PRIMARY,
                            "SELECT status FROM [SHOW JOBS] WHERE job_type = 'SCHEMA CHANGE GC'"))
                    .containsExactly("succeeded");
            assertThat(pair.status("status")).isEqualTo("replication error");
            pair.run(STANDBY, FailoverTest.LATEST);
            FailoverTest.serve(pair, "west", 5);
            assertThat(pair.rows("west.main", "SELECT count(*) FROM t")).containsExactly("5");
        }
    }
}
