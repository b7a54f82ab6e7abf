package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.FeedCourse;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The check and the metrics of changefeeds, with each option and each way in which a job ends. */
class FeedRunsTest {
    @TempDir
    private static Path folder;

    private static final String ONE = """
            clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: {} } } }
            load: { kv: { workload: kv, clients: 1, rate: 5/s, read_percent: 0, keys: 5 } }
            """;

    /** SQL stands for a step, and KAFKA for a sink with frequent checkpoints. */
    private static VariantResult run(String text) throws Exception {
        String scenario = text.replaceAll(
                        "SQL (.*)", "sql: { virtual_cluster: main, statement: \"$1\" } }")
                .replace(
                        "KAFKA",
                        "INTO 'kafka://b?topic_name=all' WITH min_checkpoint_frequency = '500ms'");
        return ScenarioRuns.driven(
                ScenarioFile.load(
                        Files.writeString(
                                folder.resolve("test.yaml"), "scenario: test\n" + scenario),
                        Overrides.NONE),
                1,
                Driver.TO_HORIZON);
    }

    private static List<String> detailsOfPass(VariantResult result) {
        assertThat(result.verdict()).as("%s", result.findings()).isEqualTo(RunVerdict.PASSED);
        CheckResult check = result.findings().checks().stream()
                .filter(one -> one.name().equals("changefeed_guarantees"))
                .findFirst()
                .orElseThrow();
        assertThat(check.outcome()).isEqualTo(Outcome.HELD);
        return List.of(check.detail().split("; (?=[\\w, ]+ in [\\w.]+: )"));
    }

    @Test
    void when_feedsWithAllOptionsShareATopic_then_eachOwesItsOwnMessages() throws Exception {
        VariantResult result = run(ONE + """
                timings: { gc_ttl: 2s }
                timeline:
                  - { at: 0s, SQL CREATE TABLE t (id INT PRIMARY KEY, n INT NOT NULL, note STRING)
                  - { at: 1s, SQL INSERT INTO t VALUES (1, 1, 'a'), (2, 2, 'b'), (3, 3, 'c')
                  - { at: 1500ms, SQL UPDATE t SET note = 'd' WHERE id = 1
                  - { at: 2000ms, SQL CREATE CHANGEFEED FOR t KAFKA, diff, resolved
                  - { at: 2100ms, SQL CREATE CHANGEFEED FOR t KAFKA, cursor = '-800ms', schema_change_policy = 'nobackfill'
                  - { at: 2200ms, SQL CREATE CHANGEFEED KAFKA, diff AS SELECT id, event_op() AS op FROM t WHERE n > 1
                  - { at: 2300ms, SQL CREATE CHANGEFEED FOR t KAFKA, initial_scan = 'only'
                  - { at: 2400ms, SQL CREATE CHANGEFEED FOR t KAFKA, initial_scan = 'no', end_time = '1s', envelope = 'key_only'
                  - { at: 2500ms, SQL CREATE CHANGEFEED FOR t KAFKA, schema_change_policy = 'stop'
                  - { at: 2600ms, SQL CREATE CHANGEFEED FOR t INTO 'null://'
                  - { at: 3s, SQL UPDATE t SET n = n + 10 WHERE id = 2
                  - { at: 4s, SQL DELETE FROM t WHERE id = 3
                  - { at: 5s, id: drop, SQL ALTER TABLE t DROP COLUMN note
                  - { after: drop, id: rekey, SQL ALTER TABLE t ALTER PRIMARY KEY USING COLUMNS (n)
                  - { after: rekey, id: add, SQL INSERT INTO t VALUES (4, 4)
                  - { after: add, wait: 1s, SQL DROP TABLE t
                horizon: 40s
                expect: { sometimes: [garbage_collected] }
                """);

        // The scan, earlier changes, rows that DROP COLUMN rewrites, the backfill, and the insert.
        assertThat(detailsOfPass(result))
                .extracting(detail -> detail.replaceAll("t in main: | versions.*", ""))
                .containsExactly(
                        String.valueOf(3 + 2 + 2 + 2 + 1),
                        String.valueOf(0 + 3 + 2 + 0 + 1),
                        String.valueOf(2 + 1 + 1 + 1 + 1),
                        "3",
                        "1",
                        String.valueOf(3 + 2),
                        "not checked, because null:// keeps no messages");
        assertThat(result.course().feeds())
                .extracting(feed -> feed.stop().map(FeedCourse.Stop::status).orElse("running"))
                .startsWith("failed", "failed", "failed", "succeeded", "succeeded", "failed");
        assertThat(result.course().feeds().getFirst().stop().orElseThrow().error())
                .contains("\"t\" was dropped");
    }

    @Test
    void when_aFeedIsPausedAndCanceled_then_itLagsUntilTheCancellation() throws Exception {
        VariantResult result = run(ONE + """
                timeline:
                  - { at: 0s, SQL CREATE CHANGEFEED FOR kv KAFKA
                  - { at: 7s, id: rest, SQL PAUSE JOBS SELECT job_id FROM [SHOW CHANGEFEED JOBS]
                  - { at: 17s, id: again, SQL RESUME JOBS SELECT job_id FROM [SHOW CHANGEFEED JOBS]
                  - { at: 22s, id: stop, SQL CANCEL JOBS SELECT job_id FROM [SHOW CHANGEFEED JOBS]
                horizon: 45s
                expect:
                  before rest: { changefeed.lag: < 7s, changefeed.delay: < 1s, changefeed.duplicates: 0 }
                  overall: { changefeed.lag: < 20s, changefeed.restarts: 1, changefeed.duplicates: "> 10" }
                  after rest: { changefeed.lag: "> 12s", changefeed.delay: "> 9s" }
                  within 3s of stop: { changefeed.messages: 0 }
                """);

        assertThat(detailsOfPass(result).getFirst()).contains("later ones is not checked");
    }

    @Test
    void when_aFeedHasTwoTablesAndFails_then_eachHasItsMetricsAndOnlyItsTopicEndsTheLag()
            throws Exception {
        VariantResult result = run(ONE + """
                timeline:
                  - { at: 0s, SQL CREATE TABLE t (id INT PRIMARY KEY)
                  - { at: 1500ms, SQL CREATE CHANGEFEED FOR kv, t KAFKA
                  - { at: 2s, SQL INSERT INTO t VALUES (1)
                  - { at: 3s, kill: kafka, for: 1s }
                  - { at: 9s, SQL CREATE CHANGEFEED FOR kv INTO 'kafka://b?topic_name=other'
                  - { at: 10s, SQL CREATE TABLE u (id INT PRIMARY KEY)
                  - { at: 10500ms, SQL INSERT INTO u VALUES (0)
                  - { at: 11s, SQL CREATE CHANGEFEED KAFKA AS SELECT 1 / id FROM u
                  - { at: 12s, id: export, SQL CREATE CHANGEFEED FOR u INTO 'kafka://b' WITH initial_scan = 'only'
                  - { at: 13s, SQL CREATE CHANGEFEED FOR u INTO 'null://?topic_name=all' WITH initial_scan = 'only'
                  - { at: 15s, SQL CREATE CHANGEFEED FOR u KAFKA, initial_scan = 'only'
                horizon: 17s
                expect:
                  overall: { changefeed.t.messages: 2, changefeed.t.duplicates: 1, changefeed.t.delay: < 1s, changefeed.kv.delay: "> 4s", changefeed.u.lag: "> 3s" }
                  after export: { changefeed.u.lag: < 5s }
                """);

        detailsOfPass(result);
    }

    /** The failback also puts the new primary's writes below the mark of the old primary's feed. */
    @Test
    void when_aFailoverLosesDeliveredChanges_then_theyAreNotInvented() throws Exception {
        VariantResult result = run("""
                clusters:
                  east: { nodes: 1, storage: heap, settings: { physical_replication.producer.min_checkpoint_frequency: 1s } }
                  west: { nodes: 1, storage: heap, settings: { physical_replication.consumer.job_checkpoint_frequency: 1s, physical_replication.consumer.minimum_flush_interval: 1s } }
                streams: { dr: { from: east.main, to: west.main } }
                load: { kv: { cluster: east, workload: kv, clients: 1, rate: 5/s, read_percent: 0, keys: 5, until: 30s } }
                timeline:
                  - { at: 0s, sql: { virtual_cluster: east.main, statement: "CREATE CHANGEFEED FOR kv KAFKA" } }
                  - { at: 10s, id: away, failover: dr }
                  - { after: away, sql: { virtual_cluster: west.main, statement: "CREATE CHANGEFEED FOR kv KAFKA" } }
                  - { after: away, wait: 12s, id: back, failback: dr }
                horizon: auto
                expect: { during away: { dr.lost_writes: "> 0" } }
                """);

        assertThat(detailsOfPass(result))
                .hasSize(2)
                .allMatch(detail -> detail.contains("versions delivered"));
    }

    @Test
    void when_dataIsPreloadedUnderAFeed_then_onlyALaterFeedIsChecked() throws Exception {
        Files.writeString(
                folder.resolve("early.sql"),
                "CREATE CHANGEFEED FOR main_data INTO 'kafka://b'; SELECT pg_sleep(1);");

        VariantResult result = run("""
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { data: 64MB } } } }
                setup: [early.sql]
                load: { kv: { workload: kv, clients: 1, rate: 2/s } }
                timeline:
                  - { at: 0s, SQL CREATE CHANGEFEED FOR main_data KAFKA
                horizon: 3s
                """);

        assertThat(detailsOfPass(result))
                .satisfiesExactly(
                        early -> assertThat(early)
                                .contains("not checked, because 'data' filled its table"),
                        late -> assertThat(late).contains("versions delivered"));
    }

    @Test
    void when_theDefaultCheckHasNoEvidence_then_onlyAFeedIntoKafkaIsInconclusive()
            throws Exception {
        String sql = "CREATE TABLE t (id INT PRIMARY KEY); CREATE CHANGEFEED FOR t INTO '%s';";
        Files.writeString(folder.resolve("kafka.sql"), sql.formatted("kafka://b"));
        Files.writeString(folder.resolve("null.sql"), sql.formatted("null://"));
        String idle = ONE + """
                setup: ['%s']
                horizon: 1s
                """;

        VariantResult kafka = run(idle.formatted("kafka.sql"));
        VariantResult expected = run(
                idle.formatted("kafka.sql") + "expect: { overall: { changefeed.messages: 0 } }");
        VariantResult discarded = run(idle.formatted("null.sql"));

        assertThat(kafka.verdict()).isEqualTo(RunVerdict.INCONCLUSIVE);
        assertThat(kafka.findings().notes())
                .singleElement()
                .asString()
                .contains("no row or change");
        assertThat(expected.verdict()).isEqualTo(RunVerdict.PASSED);
        assertThat(discarded.verdict()).isEqualTo(RunVerdict.PASSED);
        assertThat(discarded.findings().remarks()).anyMatch(remark -> remark.contains("null://"));
    }
}
