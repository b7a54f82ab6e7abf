package io.biplane.testbed.cluster;

import static io.biplane.testbed.cluster.ReplicationPair.PRIMARY;
import static io.biplane.testbed.cluster.ReplicationPair.STANDBY;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Timestamp;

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
            pair.run(STANDBY, ReplicationPair.CREATE);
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
}
