package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.CREATE;
import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;
import static io.biplane.integration.replication.FailoverTest.ALTER;
import static io.biplane.integration.replication.FailoverTest.LATEST;
import static io.biplane.integration.replication.FailoverTest.completeTo;
import static io.biplane.integration.replication.FailoverTest.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Timestamp;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.recovery.change.ReplicationStatus;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** START REPLICATION OF into a virtual cluster that shares its past with the source. */
class FailbackTest {
    private static final String STOP = ALTER + "STOP SERVICE";
    private static final String FROM_WEST =
            ALTER + "START REPLICATION OF main ON 'postgresql://root@west'";
    private static final String FROM_EAST = FROM_WEST.replace("west", "east");
    private static final String ROWS = "SELECT k, v FROM t ORDER BY k";

    private final ReplicationPair pair = ReplicationPair.of(1);

    /** The copy has another id than the original. */
    @BeforeEach
    void replicate() {
        pair.load("east.main", 2);
        pair.run(STANDBY, "CREATE VIRTUAL CLUSTER other", CREATE);
    }

    @AfterEach
    void close() {
        pair.close();
    }

    /** Both go on writing afterwards. */
    private void diverge() {
        pair.catchUp(20);
        pair.run(STANDBY, LATEST);
        serve(pair, "west", 3);
        pair.run(
                "east.main",
                "UPDATE t SET v = 'east' WHERE k = 1",
                "INSERT INTO t VALUES (3, 'east')");
        pair.run(
                "west.main",
                "UPDATE t SET v = 'west' WHERE k = 2",
                "INSERT INTO t VALUES (4, 'west')");
    }

    private void takeOver(String cluster, String start) {
        pair.run(cluster + ".system", STOP, start);
        pair.catchUp(20);
        pair.run(cluster + ".system", LATEST);
        serve(pair, cluster, 3);
    }

    @Test
    void when_thePrimaryFailsBack_then_itLosesItsOwnLaterWritesAndNeedsNoScan() {
        diverge();
        pair.changes.clear();

        takeOver("east", FROM_WEST);

        assertThat(pair.rows("east.main", ROWS)).containsExactly("1 value 1", "2 west", "4 west");
        assertThat(pair.changes(ReplicationChange.StatusChanged.class))
                .extracting(ReplicationChange.StatusChanged::status)
                .containsExactly(
                        ReplicationStatus.INITIALIZING,
                        ReplicationStatus.REPLICATING,
                        ReplicationStatus.PENDING_FAILOVER,
                        ReplicationStatus.FAILING_OVER);

        pair.run("east.main", "INSERT INTO t VALUES (5, 'back')");
        pair.run("west.main", "DELETE FROM t WHERE k = 1");
        takeOver("west", FROM_EAST);
        assertThat(pair.rows("west.main", ROWS))
                .containsExactly("1 value 1", "2 west", "4 west", "5 back");
    }

    @Test
    void when_aFailoverWasATrial_then_theStandbyFollowsThePrimaryAgain() {
        diverge();

        takeOver("west", FROM_EAST);

        assertThat(pair.rows("west.main", ROWS)).containsExactly("1 east", "2 value 2", "3 east");
    }

    @Test
    void when_aFailbackIsImpossible_then_itIsRefusedAndChangesNothing() {
        assertThat(pair.error(STANDBY, FROM_EAST))
                .startsWith("55000 cannot start replication for tenant \"main\" (4) in state add");
        diverge();
        assertThat(pair.error(PRIMARY, FROM_WEST))
                .isEqualTo(
                        "55000 cannot start replication for tenant \"main\" (3) in service mode shared; service mode must be none");
        pair.run(PRIMARY, STOP);
        String backup = pair.rows(
                        PRIMARY, "BACKUP VIRTUAL CLUSTER main INTO 's3://b/c' WITH detached")
                .get(0);
        assertThat(pair.error(PRIMARY, FROM_WEST)).endsWith("while job " + backup + " backs it up");
        pair.run(PRIMARY, "SHOW JOB WHEN COMPLETE " + backup);
        assertThat(pair.error(PRIMARY, FROM_WEST.replace("OF main", "OF other")))
                .contains("cannot reconfigure existing tenant");
        assertThat(pair.error(PRIMARY, FROM_EAST)).contains("cannot reconfigure existing tenant");
        assertThat(pair.error(PRIMARY, FROM_WEST + " WITH EXPIRATION WINDOW = '1h'"))
                .contains("cannot specify EXPIRATION WINDOW");
        assertThat(pair.error(PRIMARY, FROM_WEST.replace("CLUSTER main", "CLUSTER system")))
                .contains("cannot be the system tenant");
        pair.run(
                PRIMARY,
                "CANCEL JOB "
                        + pair.rows(PRIMARY, "SELECT min(job_id) FROM [SHOW JOBS]")
                                .get(0));
        assertThat(pair.error(PRIMARY, FROM_WEST)).contains("no history is retained");

        assertThat(pair.jobs(STANDBY)).containsExactly("succeeded", "running");
        serve(pair, "east", 1);
        assertThat(pair.rows("east.main", ROWS)).containsExactly("1 east", "2 value 2", "3 east");
    }

    @Test
    void when_theFailoverWentBackBeyondTheLastHeartbeat_then_theFailbackRevertsToThatTime() {
        pair.run("east.main", "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 1");
        Timestamp early = pair.catchUp(20);
        pair.run("east.main", "UPDATE t SET v = 'lost'");
        pair.runFor(100);
        pair.run(STANDBY, completeTo(early));
        serve(pair, "west", 3);

        takeOver("east", FROM_WEST);

        assertThat(pair.rows("east.main", ROWS)).containsExactly("1 value 1", "2 value 2");
    }

    @Test
    void when_theNewPrimaryClearsATableDroppedBeforeTheStream_then_theFailbackRemovesItsRows() {
        pair.run(STANDBY, "DROP VIRTUAL CLUSTER main");
        pair.run("east.main", "DROP TABLE t");
        pair.runFor(1);
        pair.run(STANDBY, CREATE);
        pair.catchUp(20);
        pair.run(STANDBY, LATEST);
        serve(pair, "west", 3);
        pair.runFor(60);
        assertThat(pair.rows(
                        "west.main",
                        "SELECT status FROM [SHOW JOBS] WHERE job_type = 'SCHEMA CHANGE GC'"))
                .containsExactly("succeeded");

        pair.run(PRIMARY, STOP, FROM_WEST);

        pair.assertCatchesUp(20);
    }
}
