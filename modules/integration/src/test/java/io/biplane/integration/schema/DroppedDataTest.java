package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.Row;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The jobs that clear dropped objects, and the statements on jobs with them as examples. */
class DroppedDataTest {
    private static final String SHORT_TTL = " CONFIGURE ZONE USING gc.ttlseconds = 10";
    private static final String ALL = "(SELECT job_id FROM [SHOW JOBS])";

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));

    @AfterEach
    void close() {
        test.close();
    }

    private void main(String... statements) {
        for (String statement : statements) {
            test.rows("main", statement);
        }
    }

    private Span filled(String database, String table) {
        main(
                "CREATE TABLE " + database + "." + table + " (k INT8 PRIMARY KEY)",
                "INSERT INTO " + database + "." + table + " VALUES (1), (2)");
        test.runFor(0.1);
        return test.cluster.storedTables().named("main", table).orElseThrow().span();
    }

    private int storedRows(Span span) {
        return test.cluster.ranges(span).stream()
                .mapToInt(range -> test.cluster
                        .invariants()
                        .contents()
                        .values(
                                range,
                                new Span(
                                        Collections.max(
                                                List.of(range.span().start(), span.start())),
                                        Collections.min(List.of(range.span().end(), span.end()))))
                        .orElseThrow()
                        .size())
                .sum();
    }

    private List<String> jobs(String columns) {
        return test.rows("main", "SELECT " + columns + " FROM [SHOW JOBS] ORDER BY job_id");
    }

    private long onlyJob(String virtualCluster) {
        return test.sql(virtualCluster, "SHOW JOBS").rows().get(0).longValue(0);
    }

    @Test
    void when_tablesAreDropped_then_eachIsClearedAfterTheTtlThatItHad() {
        main("CREATE DATABASE shop", "ALTER DATABASE shop" + SHORT_TTL);
        Span brief = filled("defaultdb", "brief");
        Span kept = filled("defaultdb", "kept");
        Span inShop = filled("shop", "orders");
        Span alsoInShop = filled("shop", "items");
        Span alive = filled("defaultdb", "alive");
        String before = test.sql("main", "SELECT cluster_logical_timestamp()::STRING")
                .rows()
                .get(0)
                .value(0)
                .toString();
        main(
                "ALTER TABLE brief" + SHORT_TTL,
                "DROP TABLE brief, kept",
                "DROP DATABASE shop CASCADE");
        // Changing a zone removes those of dropped objects, but not what is kept for their data.
        main("ALTER TABLE alive" + SHORT_TTL);
        test.runFor(5);
        assertThat(jobs("job_type, status, running_status, user_name, coordinator_id, finished"))
                .hasSize(3)
                .containsOnly("[SCHEMA CHANGE GC, running, waiting for MVCC GC, root, NULL, NULL]");
        assertThat(storedRows(brief)).isEqualTo(2);

        test.runFor(60);
        assertThat(jobs("description, status"))
                .containsExactly(
                        "[GC for DROP TABLE defaultdb.public.brief, succeeded]",
                        "[GC for DROP TABLE defaultdb.public.kept, running]",
                        "[GC for DROP DATABASE shop, succeeded]");
        assertThat(Stream.of(brief, kept, inShop, alsoInShop, alive).map(this::storedRows))
                .containsExactly(0, 2, 0, 0, 2);
        assertThat(test.rows("main", "SELECT * FROM kept AS OF SYSTEM TIME " + before))
                .hasSize(2);
        assertThat(test.error("main", "SELECT * FROM brief AS OF SYSTEM TIME " + before))
                .contains("GC threshold");

        main("ALTER RANGE default" + SHORT_TTL);
        assertThat(test.rows("main", "SHOW JOBS WHEN COMPLETE " + ALL))
                .hasSize(3)
                .allMatch(row -> row.contains("succeeded"));
        assertThat(storedRows(kept)).isZero();
        assertThat(test.rows("system", "SHOW JOBS")).isEmpty();
    }

    @Test
    void when_aDropIsRolledBack_then_thereIsNoJob() {
        filled("defaultdb", "t");
        TestClient client = test.client("c1");
        client.connect("n1", "main");
        Stream.of("SET autocommit_before_ddl = off", "BEGIN", "DROP TABLE t", "ROLLBACK")
                .forEach(client::execute);
        assertThat(jobs("job_id")).isEmpty();
    }

    @Test
    void when_anIndexIsDropped_then_itsJobLeavesTheRows() {
        main(
                "ALTER RANGE default" + SHORT_TTL,
                "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8, INDEX by_v (v), INDEX other (v, k))",
                "DROP INDEX by_v",
                "INSERT INTO t VALUES (1, 1)",
                "SHOW JOBS WHEN COMPLETE " + ALL);
        assertThat(jobs("description, status"))
                .containsExactly(
                        "[DROP INDEX by_v, succeeded]", "[GC for DROP INDEX t@by_v, succeeded]");
        assertThat(storedRows(test.cluster
                        .storedTables()
                        .named("main", "t")
                        .orElseThrow()
                        .span()))
                .isEqualTo(2);
    }

    @Test
    void when_aVirtualClusterIsDropped_then_itsSpanIsClearedAfterItsTtl() {
        main("ALTER RANGE default" + SHORT_TTL);
        Span rows = filled("defaultdb", "t");
        // Its protected timestamp must not outlive the cluster.
        main("CREATE SCHEDULE FOR BACKUP INTO 's3://bucket/c' RECURRING '@hourly'");
        test.runFor(2);
        test.rows("system", "ALTER VIRTUAL CLUSTER main STOP SERVICE");
        test.rows("system", "DROP VIRTUAL CLUSTER main");
        assertThat(storedRows(rows)).isEqualTo(2);
        assertThat(test.rows("system", "SHOW JOB WHEN COMPLETE " + onlyJob("system"))
                        .get(0))
                .contains("GC for tenant 3, root, succeeded");
        test.runFor(0.1);
        assertThat(storedRows(TenantKeys.span(new TenantId(3)))).isZero();
    }

    @Test
    void when_aVirtualClusterIsDroppedImmediately_then_itIsClearedAndItsIdIsNotReused() {
        filled("defaultdb", "t");
        test.rows("system", "ALTER VIRTUAL CLUSTER main STOP SERVICE");
        test.rows("system", "DROP VIRTUAL CLUSTER main IMMEDIATE");
        test.runFor(0.1);
        assertThat(storedRows(TenantKeys.span(new TenantId(3)))).isZero();
        test.rows("system", "DROP VIRTUAL CLUSTER IF EXISTS main IMMEDIATE");
        test.rows("system", "CREATE VIRTUAL CLUSTER main");
        assertThat(test.rows("system", "SHOW VIRTUAL CLUSTER main"))
                .containsExactly("[4, main, ready, none]");
    }

    @Test
    void when_aJobIsPaused_then_itWaitsUntilItIsResumed() {
        main("ALTER RANGE default" + SHORT_TTL);
        Span rows = filled("defaultdb", "t");
        main("DROP TABLE t");
        long id = onlyJob("main");
        assertThat(test.sql("main", "PAUSE JOBS " + ALL).commandTag()).isEqualTo("PAUSE JOBS 1");
        test.runFor(60);
        assertThat(jobs("status")).containsExactly("[paused]");
        assertThat(storedRows(rows)).isEqualTo(2);

        TestClient client = test.client("c1");
        client.connect("n2", "main");
        assertThat(client.execute("RESUME JOB $1", id).error()).isEmpty();
        assertThat(client.execute("SHOW JOB WHEN COMPLETE $1", id).rows().get(0).value(4))
                .isEqualTo("succeeded");
        assertThat(client.execute("SHOW JOB $1", id).columns())
                .extracting(ResultColumn::name)
                .isEqualTo(JobStatement.SHOWN_COLUMNS);
        assertThat(test.error("main", "PAUSE JOB " + id))
                .endsWith("job with status succeeded cannot be requested to be paused");
        assertThat(test.error("main", "RESUME JOB " + id))
                .endsWith("job with status succeeded cannot be resumed");
    }

    @Test
    void when_aStatementOnJobsIsWrong_then_nothingChanges() {
        filled("defaultdb", "t");
        main("DROP TABLE t");
        long id = onlyJob("main");
        assertThat(test.error("main", "CANCEL JOB " + id))
                .isEqualTo("XXUUU job " + id + ": not cancelable");
        assertThat(test.error("main", "PAUSE JOBS VALUES (" + id + "), (7)"))
                .isEqualTo("XXUUU job with ID 7 does not exist");
        assertThat(test.error("system", "PAUSE JOB " + id)).endsWith("does not exist");
        assertThat(test.error("main", "PAUSE JOBS SELECT status FROM [SHOW JOBS]"))
                .startsWith("42804");
        assertThat(test.error("main", "PAUSE JOB 'x'")).startsWith("22P02");
        assertThat(test.rows("main", "SHOW JOB WHEN COMPLETE 7")).isEmpty();
        assertThat(jobs("status")).containsExactly("[running]");

        TestClient client = test.client("c1");
        client.connect("n1", "main");
        client.execute("SET statement_timeout = '2s'");
        assertThat(client.execute("SHOW JOB WHEN COMPLETE " + id)
                        .error()
                        .orElseThrow()
                        .code())
                .isEqualTo("57014");
        client.execute("BEGIN");
        assertThat(client.execute("PAUSE JOB " + id).error().orElseThrow().code())
                .isEqualTo("25001");
    }

    @Test
    void when_aUserIsNoAdmin_then_onlyTheirOwnJobsAreVisibleAndControllable() {
        filled("defaultdb", "t");
        filled("defaultdb", "u");
        main("CREATE USER ada WITH PASSWORD 'secret'", "GRANT DROP ON u TO ada", "DROP TABLE t");
        long ofRoot = onlyJob("main");
        TestClient ada = test.client("c1");
        ada.connect("n1", "main", "ada", "secret");
        ada.execute("DROP TABLE u");
        assertThat(ada.execute("SELECT user_name FROM crdb_internal.jobs").rows())
                .containsExactly(Row.of("ada"));
        assertThat(ada.execute("SHOW JOB WHEN COMPLETE " + ofRoot).rows()).isEmpty();
        assertThat(ada.execute("PAUSE JOB " + ofRoot).error().orElseThrow().code())
                .isEqualTo("42501");
        assertThat(ada.execute("PAUSE JOBS " + ALL).commandTag()).isEqualTo("PAUSE JOBS 1");
        test.runFor(2);
        assertThat(jobs("user_name, status")).containsExactly("[root, running]", "[ada, paused]");
    }
}
