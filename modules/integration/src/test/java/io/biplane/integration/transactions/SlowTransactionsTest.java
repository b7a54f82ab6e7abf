package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.Contenders;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import java.util.List;
import java.util.function.Supplier;

/**
 * Transactions that outlast closed timestamps and leases. Source: CockroachDB
 * "architecture/transaction-layer", Closed timestamps and Write intents.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SlowTransactionsTest {
    private static final String WAITING = Contenders.WAITING;
    private static final String WRITE = "UPDATE t SET v = v + 1 WHERE k = 1";
    private static final String FOLLOWER_READ =
            "SELECT v FROM t AS OF SYSTEM TIME follower_read_timestamp() WHERE k = 1";

    private final Contenders cluster = new Contenders();
    private Contenders.Session a;
    private Contenders.Session b;

    @BeforeEach
    void connect() {
        cluster.reset();
        a = cluster.connect("root");
        b = cluster.connect("root");
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    /** Any push beyond the next few milliseconds fails the commit of {@code a}. */
    private void beginWithStaleRead(String... statements) {
        a.run("BEGIN", "SELECT v FROM t WHERE k = 2");
        a.run(statements);
        b.run("UPDATE t SET v = v + 1 WHERE k = 2");
    }

    @Test
    void when_aWriteIsOlderThanTheTargetDuration_then_itIsPushed() {
        for (String first : List.of("SELECT 1", WRITE)) {
            for (int seconds : List.of(2, 4)) {
                beginWithStaleRead(first);
                cluster.test.runFor(seconds);
                a.run(WRITE);
                assertThat(a.result("COMMIT"))
                        .as(first + seconds)
                        .contains(seconds < 3 ? "COMMIT" : "RETRY_SERIALIZABLE");
            }
        }
    }

    @Test
    void when_onlyTheCommitIsLate_then_itIsPushedOnlyIfWritesAreBuffered() {
        for (boolean isBuffered : List.of(false, true)) {
            for (String write : List.of(WRITE, "UPSERT INTO t VALUES (1, 0), (3, 0)")) {
                a.run("SET kv_transaction_buffered_writes_enabled = " + isBuffered);
                beginWithStaleRead(write);
                cluster.test.runFor(4);
                assertThat(a.result("COMMIT"))
                        .as(write)
                        .contains(isBuffered ? "RETRY_SERIALIZABLE" : "COMMIT");
            }
        }
    }

    @Test
    void when_theLeaseIsTransferred_then_aWriteKeepsItsLockAndItsTime() {
        beginWithStaleRead(WRITE);
        cluster.moveLeases();
        cluster.test.runFor(1);
        cluster.moveLeases();
        Supplier<String> second = b.start(WRITE + " RETURNING v");
        assertThat(second.get()).isEqualTo(WAITING);

        a.run("COMMIT");
        assertThat(cluster.await(second)).isEqualTo("[[12]]");
    }

    @Test
    void when_aReadHasPassedAWrite_then_thePushSurvivesATransfer() {
        beginWithStaleRead(WRITE);
        cluster.test.runFor(1);
        b.run("BEGIN PRIORITY HIGH", "SELECT v FROM t WHERE k = 1", "COMMIT");
        cluster.moveLeases();

        assertThat(a.result("COMMIT")).contains("RETRY_SERIALIZABLE");
    }

    /** Source: "follower-reads", Exact staleness reads and long-running writes. */
    @Test
    void when_aReadOfThePastMeetsAWrite_then_itWaitsOnEveryReplica() {
        cluster.test.runFor(5);
        b.run(FOLLOWER_READ); // the range closes timestamps from here on
        beginWithStaleRead(WRITE);
        cluster.test.runFor(6);
        List<Supplier<String>> reads = List.of(
                b.start(FOLLOWER_READ),
                cluster.connect("root").start(FOLLOWER_READ),
                cluster.connect("root").start(FOLLOWER_READ));
        assertThat(reads).map(Supplier::get).containsOnly(WAITING);
        assertThat(cluster.connect("root")
                        .start(FOLLOWER_READ.replace("k = 1", "k = 0"))
                        .get())
                .isEqualTo("[]");

        a.run("COMMIT");
        assertThat(reads).map(cluster::await).containsOnly("[[11]]");
    }

    /** Source: "backup", Performance. */
    @Test
    void when_aBackupMeetsAWrite_then_itWaitsAndLaterPushesIt() {
        b.run("SET CLUSTER SETTING bulkio.backup.read_with_priority_after = '5s'");
        beginWithStaleRead(WRITE);
        Supplier<String> backup = b.start("BACKUP TABLE t INTO 'userfile:///slow'");
        cluster.test.runFor(4);
        assertThat(backup.get()).isEqualTo(WAITING);

        assertThat(cluster.await(backup)).contains("succeeded");
        assertThat(a.result("COMMIT")).contains("RETRY_SERIALIZABLE");
    }
}
