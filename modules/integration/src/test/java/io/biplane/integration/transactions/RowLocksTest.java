package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.Contenders;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Supplier;

/** What SQL clients see at the limits of row locks. */
class RowLocksTest {
    private final Contenders cluster = new Contenders();
    private Contenders.Session a;
    private Contenders.Session b;

    @BeforeEach
    void connect() {
        cluster.reset();
        a = cluster.connect("root");
        b = cluster.connect("root");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void when_aLockIsLostWithTheLease_then_onlyTheWriterOfThatRowFails() {
        for (String last : List.of("UPDATE t SET v = 0 WHERE k = 1", "SELECT 1")) {
            a.run("BEGIN", "SELECT v FROM t WHERE k = 1 FOR UPDATE");
            cluster.moveLeases();
            b.run("UPDATE t SET v = v + 1 WHERE k = 1");

            String outcome = a.result(last) + a.result("COMMIT");

            assertThat(outcome).as(last).contains(last.startsWith("UPDATE") ? "40001" : "COMMIT");
        }
        assertThat(b.run("SELECT v FROM t WHERE k = 1")).isEqualTo("[[12]]");
    }

    @Test
    void when_aHolderReadsTheIntentOfItsWaiter_then_theDeadlockIsFound() {
        a.run("BEGIN", "SELECT v FROM t WHERE k = 1 FOR UPDATE");
        Supplier<String> blind = b.start("UPSERT INTO t VALUES (1, 0), (2, 0)");

        assertThat(a.result("SELECT v FROM t WHERE k = 2")).isEqualTo("[[20]]");

        assertThat(cluster.test.changes("txn.deadlocked")).hasSize(1);
        a.run("COMMIT");
        assertThat(cluster.await(blind)).isEqualTo("INSERT 0 2");
    }

    @Test
    void when_aBlindWriteIsCancelledWhileItWaits_then_itLeavesTheQueueWithinASecond() {
        a.run("BEGIN", "SELECT v FROM t WHERE k = 1 FOR UPDATE");
        b.run("SET statement_timeout = '300ms'");

        assertThat(b.result("UPSERT INTO t VALUES (1, 0)")).startsWith("40003");

        cluster.test.runFor(1);
        a.run("COMMIT");
        cluster.test.runFor(2);
        assertThat(a.run("SELECT v FROM t WHERE k = 1")).isEqualTo("[[10]]");
    }

    @Test
    void when_aTransactionExceedsItsLockBudget_then_itFailsAndHoldsNothing() {
        a.run("INSERT INTO t SELECT g, 0 FROM generate_series(3, 2000) AS g");
        a.run("SET CLUSTER SETTING kv.transaction.max_intents_bytes = 4096");

        assertThat(a.result("SELECT k FROM t FOR UPDATE")).startsWith("53400");

        assertThat(b.run("SELECT v FROM t WHERE k = 3 FOR UPDATE NOWAIT")).isEqualTo("[[0]]");
    }
}
