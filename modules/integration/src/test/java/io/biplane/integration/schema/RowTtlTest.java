package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.schema.IndexCheck;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;

/** Row-level TTL: its schedule follows the table, and its job deletes as DELETE does. */
class RowTtlTest {
    private static final String JOBS = " FROM [SHOW JOBS] WHERE job_type = 'ROW LEVEL TTL'";
    private static final String TTL =
            "ttl_expiration_expression = 'until', ttl_job_cron = '@every 1s'";

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
    private final TestClient client = test.client("c1");

    /** Rows 1 to 40 have expired, 41 has not, and 42 never will. */
    @BeforeEach
    void fill() {
        client.connect("n1", "main");
        run("CREATE TABLE t (k INT8 PRIMARY KEY, until TIMESTAMPTZ, INDEX (until))");
        run(
                "INSERT INTO t SELECT i, now() - INTERVAL '1 day' FROM generate_series(1, 40) AS g (i)");
        run("INSERT INTO t VALUES (41, now() + INTERVAL '1 day'), (42, NULL)");
    }

    @AfterEach
    void checkIndexes() {
        try (test) {
            assertThat(IndexCheck.of(test.cluster, OptionalLong.empty())
                            .orElseThrow()
                            .outcome())
                    .isEqualTo(Outcome.HELD);
        }
    }

    private List<String> run(String sql) {
        var result = client.execute(sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result.rows().stream().map(Object::toString).toList();
    }

    private long count(String table) {
        return (Long) client.execute("SELECT count(*) FROM " + table)
                .rows()
                .getFirst()
                .value(0);
    }

    @Test
    void when_rowsExpire_then_theyGoWithTheirChildren_andTheScheduleGoesWithTheTtl() {
        run("CREATE TABLE child (k INT8 REFERENCES t ON DELETE CASCADE)");
        run("INSERT INTO child VALUES (1), (41)");
        run(
                "CREATE TABLE recent (k INT8 PRIMARY KEY, v INT8) WITH (ttl_expire_after = '3s', ttl_job_cron = '@every 1s')");
        run("INSERT INTO recent VALUES (1, 0), (2, 0)");
        run("ALTER TABLE t SET (" + TTL + ")");
        assertThat(
                        run(
                                "SELECT recurrence FROM [SHOW SCHEDULES] WHERE label LIKE 'row-level-ttl: t [%'"))
                .containsExactly("[@every 1s]");

        for (int second = 0; second < 6; second++) {
            test.runFor(1);
            run("UPDATE recent SET v = v + 1 WHERE k = 2");
        }

        assertThat(run("SELECT k FROM t")).containsExactlyInAnyOrder("[41]", "[42]");
        assertThat(run("SELECT k FROM child")).containsExactly("[41]");
        assertThat(run("SELECT k FROM recent")).containsExactly("[2]");
        assertThat(client.execute("DROP SCHEDULES (SELECT id FROM [SHOW SCHEDULES])")
                        .error())
                .isPresent();
        run("DROP TABLE recent");
        run("ALTER TABLE t RESET (ttl)");
        assertThat(run("SHOW SCHEDULES")).isEmpty();
    }

    @Test
    void when_ttlIsPausedOrDisabled_then_rowsStay() {
        run("ALTER TABLE t SET (" + TTL + ", ttl_pause = on)");
        test.runFor(3);
        run("SET CLUSTER SETTING sql.ttl.job.enabled = false");
        run("ALTER TABLE t RESET (ttl_pause)");
        test.runFor(3);

        assertThat(count("t")).isEqualTo(42);
        assertThat(run("SELECT error" + JOBS).toString()).contains("paused", "disabled");
    }

    @Test
    void when_limitsAreSet_then_rowsGoInPacedBatches() {
        run("SET CLUSTER SETTING sql.ttl.default_select_batch_size = 10");
        run("SET CLUSTER SETTING sql.ttl.default_delete_batch_size = 6");
        run("SET CLUSTER SETTING sql.ttl.default_delete_rate_limit = 10");
        run("SET CLUSTER SETTING sql.ttl.default_select_rate_limit = 5");
        run("ALTER TABLE t SET (" + TTL + ")");
        TreeSet<Long> counts = new TreeSet<>();
        for (int i = 0; i < 40 && !counts.contains(36L); i++) {
            test.runFor(0.1);
            counts.add(count("t"));
        }

        test.runFor(2.5);

        assertThat(counts).containsExactly(36L, 42L);
        assertThat(count("t")).isEqualTo(32);
        // The job has not reached these rows, and must not go on once the TTL is gone.
        run("ALTER TABLE t RESET (ttl)");
        long left = count("t");
        test.runFor(6);
        assertThat(count("t")).isEqualTo(left).isGreaterThan(2);
    }

    @Test
    void when_aTableIsRestored_then_itsExpiredRowsGo() {
        run("ALTER TABLE t SET (" + TTL + ")");
        run("PAUSE SCHEDULES (SELECT id FROM [SHOW SCHEDULES])");
        run("BACKUP TABLE t INTO 's3://backups/t'");
        run("CREATE DATABASE copy");
        run("RESTORE TABLE t FROM LATEST IN 's3://backups/t' WITH into_db = 'copy'");

        test.runFor(5);

        assertThat(count("t")).isEqualTo(42);
        assertThat(count("copy.t")).isEqualTo(2);
    }
}
