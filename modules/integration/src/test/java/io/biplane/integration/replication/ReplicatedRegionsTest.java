package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.STANDBY;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.Regions;
import io.biplane.integration.fixture.ReplicationPair;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Replication of a multi-region database to a standby that has only one of its regions. */
class ReplicatedRegionsTest {
    @Test
    void when_theStandbyHasOtherRegions_then_itServesTheDatabaseAfterAFailover() {
        try (ReplicationPair pair = new ReplicationPair(
                ReplicationPair.quick(Regions.spread(ReplicationPair.primary(3), "a", "b", "c")),
                ReplicationPair.quick(Regions.spread(ReplicationPair.standby(3), "x", "y", "c")))) {
            pair.run("east.main", "ALTER DATABASE defaultdb PRIMARY REGION a");
            pair.run(STANDBY, ReplicationPair.CREATE);
            pair.run(
                    "east.main",
                    "ALTER DATABASE defaultdb ADD REGION c",
                    "CREATE TABLE homed (k INT8 PRIMARY KEY) LOCALITY REGIONAL IN c",
                    "CREATE TABLE codes (k INT8 PRIMARY KEY) LOCALITY GLOBAL",
                    "CREATE TABLE rides (k INT8 PRIMARY KEY) LOCALITY REGIONAL BY ROW",
                    "INSERT INTO codes VALUES (1)",
                    "INSERT INTO rides (k, crdb_region) VALUES (1, 'a'), (2, 'c')");
            pair.assertCatchesUp(60);

            pair.run(STANDBY, "ALTER VIRTUAL CLUSTER main COMPLETE REPLICATION TO LATEST");
            pair.await(() -> pair.status("status").equals("ready"), 60);
            pair.run(STANDBY, "ALTER VIRTUAL CLUSTER main START SERVICE SHARED");
            pair.runFor(5);

            pair.run("west.main", "INSERT INTO codes VALUES (2)", "INSERT INTO rides VALUES (3)");
            assertThat(pair.rows("west.main", "SELECT * FROM codes")).containsExactly("1", "2");
            assertThat(pair.rows("west.main", "SELECT k, crdb_region FROM rides ORDER BY k"))
                    .containsExactly("1 a", "2 c", "3 a");
            assertThat(pair.error("west.main", "INSERT INTO rides VALUES (2)")).startsWith("23505");
            assertThat(pair.rows("west.main", "SHOW TABLES"))
                    .isEqualTo(pair.rows("east.main", "SHOW TABLES"));
            pair.await(
                    () -> pair.rows(
                                    "west.main",
                                    "SELECT lease_holder_locality FROM [SHOW RANGES FROM TABLE homed WITH DETAILS]")
                            .equals(List.of("region=c,zone=z3")),
                    30);
        }
    }
}
