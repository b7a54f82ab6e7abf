package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.Contenders;
import io.biplane.sql.ast.Isolation;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.function.Supplier;

/**
 * The anomalies of Adya, "Weak Consistency" (1999), and Bailis et al., "Highly Available
 * Transactions" (2014), each as a schedule of statements over rows in different ranges.
 * SERIALIZABLE prevents all ten. READ COMMITTED prevents the first five and shows the others.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AnomaliesTest {
    private final Contenders cluster = new Contenders();
    private Contenders.Session a;
    private Contenders.Session b;
    private Contenders.Session c;

    @BeforeEach
    void connect() {
        cluster.reset();
        a = cluster.connect("root");
        b = cluster.connect("root");
        c = cluster.connect("root");
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    private void begin(Isolation level) {
        for (Contenders.Session session : List.of(a, b, c)) {
            session.run("BEGIN ISOLATION LEVEL " + level.text());
        }
    }

    private static String read(Contenders.Session session, int key) {
        return session.run("SELECT v FROM t WHERE k = " + key);
    }

    private static String set(int key, int value) {
        return "UPDATE t SET v = " + value + " WHERE k = " + key;
    }

    private List<String> committed() {
        return cluster.test.rows("main", "SELECT v FROM t ORDER BY k");
    }

    /** Commits two transactions that cannot both be serialized. The older one has been pushed. */
    private void assertCommits(Isolation level) {
        assertThat(a.result("COMMIT"))
                .matches(
                        level == Isolation.READ_COMMITTED
                                ? "COMMIT"
                                : "40001 .*RETRY_SERIALIZABLE.*");
        b.run("COMMIT");
    }

    /** A SERIALIZABLE read would wait for the writes of {@code a} and {@code b}. */
    private void bufferWrites() {
        List.of(a, b)
                .forEach(writer -> writer.run("SET kv_transaction_buffered_writes_enabled = on"));
    }

    /** Write cycle. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void g0_writes_of_two_transactions_do_not_interleave(Isolation level) {
        begin(level);
        a.run(set(1, 11));
        Supplier<String> second = b.start(set(1, 12));
        assertThat(second.get()).isEqualTo(Contenders.WAITING);
        a.run(set(2, 21), "COMMIT");
        assertThat(cluster.await(second)).isEqualTo("UPDATE 1");
        assertThat(read(c, 2)).isEqualTo("[[21]]");
        b.run(set(2, 22), "COMMIT");
        assertThat(committed()).containsExactly("[12]", "[22]");
    }

    /** Aborted read. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void g1a_aborted_writes_are_not_read(Isolation level) {
        begin(level);
        a.run(set(1, 101), set(2, 102));
        Supplier<String> read = b.start("SELECT v FROM t ORDER BY k");
        a.run("ROLLBACK");
        assertThat(cluster.await(read)).isEqualTo("[[10], [20]]");
        assertThat(b.run("SELECT v FROM t ORDER BY k")).isEqualTo("[[10], [20]]");
        b.run("COMMIT");
    }

    /** Intermediate read. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void g1b_intermediate_writes_are_not_read(Isolation level) {
        begin(level);
        a.run(set(1, 101), set(2, 21));
        Supplier<String> read = b.start("SELECT v FROM t WHERE k = 1");
        a.run(set(1, 11), "COMMIT");
        assertThat(cluster.await(read))
                .isEqualTo(level == Isolation.READ_COMMITTED ? "[[10]]" : "[[11]]");
        assertThat(read(b, 1)).isEqualTo("[[11]]");
    }

    /** Circular information flow. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void g1c_two_transactions_do_not_read_from_each_other(Isolation level) {
        begin(level);
        a.run(set(1, 11));
        b.run(set(2, 22));
        assertThat(read(a, 2)).isEqualTo("[[20]]");
        Supplier<String> read = b.start("SELECT v FROM t WHERE k = 1");
        a.run("COMMIT");
        assertThat(cluster.await(read))
                .isEqualTo(level == Isolation.READ_COMMITTED ? "[[10]]" : "[[11]]");
        b.run("COMMIT");
    }

    /** Observed transaction vanishes. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void otv_a_transaction_that_was_seen_does_not_vanish(Isolation level) {
        bufferWrites();
        begin(level);
        a.run(set(1, 11), set(2, 19));
        Supplier<String> second = b.start(set(1, 12));
        a.run("COMMIT");
        assertThat(cluster.await(second)).isEqualTo("UPDATE 1");
        assertThat(read(c, 1)).isEqualTo("[[11]]");
        b.run(set(2, 18));
        assertThat(read(c, 2)).isEqualTo("[[19]]");
        passUncertainty();
        b.run("COMMIT");
        assertThat(read(c, 2) + read(c, 1))
                .isEqualTo(level == Isolation.READ_COMMITTED ? "[[18]][[12]]" : "[[19]][[11]]");
    }

    /** Predicate-many-preceders. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void pmp_a_predicate_sees_new_rows_only_under_read_committed(Isolation level) {
        begin(level);
        assertThat(a.run("SELECT k FROM t WHERE v = 30")).isEqualTo("[]");
        passUncertainty();
        b.run("INSERT INTO t VALUES (3, 30)", "COMMIT");
        assertThat(a.run("SELECT k FROM t WHERE v % 3 = 0"))
                .isEqualTo(level == Isolation.READ_COMMITTED ? "[[3]]" : "[]");
    }

    /** Lost update. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void p4_an_update_from_a_stale_read_succeeds_only_under_read_committed(Isolation level) {
        begin(level);
        assertThat(read(a, 1) + read(b, 1)).isEqualTo("[[10]][[10]]");
        a.run(set(1, 11));
        Supplier<String> second = b.start(set(1, 11));
        a.run(set(2, 21), "COMMIT");
        assertThat(cluster.await(second))
                .matches(
                        level == Isolation.READ_COMMITTED
                                ? "UPDATE 1"
                                : "40001 .*WriteTooOldError.*");
        assertThat(b.run("COMMIT"))
                .isEqualTo(level == Isolation.READ_COMMITTED ? "COMMIT" : "ROLLBACK");
    }

    /** Read skew: the rows always add up to 30. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void g_single_reads_are_skewed_only_under_read_committed(Isolation level) {
        begin(level);
        assertThat(read(a, 1)).isEqualTo("[[10]]");
        passUncertainty();
        b.run(set(1, 12), set(2, 18), "COMMIT");
        assertThat(read(a, 2)).isEqualTo(level == Isolation.READ_COMMITTED ? "[[18]]" : "[[20]]");
        a.run("COMMIT");
    }

    /** Write skew. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void g2_item_writes_are_skewed_only_under_read_committed(Isolation level) {
        begin(level);
        a.run("SELECT * FROM t WHERE k IN (1, 2)");
        b.run("SELECT * FROM t WHERE k IN (1, 2)");
        a.run(set(1, 11));
        b.run(set(2, 21));
        assertCommits(level);
        assertThat(committed())
                .containsExactly(level == Isolation.READ_COMMITTED ? "[11]" : "[10]", "[21]");
    }

    /** Write skew over a predicate. */
    @ParameterizedTest
    @EnumSource(Isolation.class)
    void g2_inserts_that_miss_each_other_commit_only_under_read_committed(Isolation level) {
        begin(level);
        assertThat(a.run("SELECT * FROM t WHERE v % 3 = 0")).isEqualTo("[]");
        assertThat(b.run("SELECT * FROM t WHERE v % 3 = 0")).isEqualTo("[]");
        a.run("INSERT INTO t VALUES (3, 30)");
        b.run("INSERT INTO t VALUES (0, 42)");
        assertCommits(level);
    }

    /**
     * Lets the maximum clock offset pass, so that later commits are certainly after the reads so
     * far.
     */
    private void passUncertainty() {
        cluster.test.runFor(0.6);
    }
}
