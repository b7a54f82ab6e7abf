package io.biplane.integration.changefeed;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.integration.fixture.BackupCluster;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.recovery.change.ChangefeedChange;
import io.biplane.recovery.changefeed.FeedMessage;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.testbed.kafka.Kafka;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The cases share a cluster. Each has its own table, and leaves all machines running. */
class ChangefeedTest {
    private static final String KAFKA = " INTO 'kafka://broker:9092'";
    private static final String OFTEN = "min_checkpoint_frequency = '1s'";

    private static TestCluster test;
    private static PortClient port;

    @BeforeAll
    static void start() {
        test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
        port = PortClient.create(test.sim, "outside");
        run(BackupCluster.TRUST_ALL, "CREATE USER ann", "CREATE VIEW shown AS SELECT 1 AS one");
        table("plain");
    }

    @AfterAll
    static void stop() {
        test.close();
    }

    @AfterEach
    void cancelFeeds() {
        run(
                "CANCEL JOBS SELECT job_id FROM [SHOW CHANGEFEED JOBS] WHERE status IN ('running', 'paused')");
    }

    private static void run(String... statements) {
        for (String statement : statements) {
            test.rows("main", statement);
        }
    }

    private static void table(String name) {
        run(
                "CREATE TABLE " + name + " (k INT PRIMARY KEY, v STRING)",
                "INSERT INTO " + name + " VALUES (1, 'a')");
    }

    private static Object value(String sql) {
        StatementResult result = test.sql("main", sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result.rows().getFirst().value(0);
    }

    private static long feed(String rest) {
        return (Long) value("CREATE CHANGEFEED" + rest);
    }

    private static String shown(long job, String column) {
        return value("SELECT " + column + " FROM [SHOW CHANGEFEED JOB " + job + "]")
                .toString();
    }

    private static void awaitStatus(long job, String status) {
        test.runUntil(
                () -> test.changes("job.status").stream()
                        .filter(line -> line.contains("job=" + job))
                        .reduce("", (_, last) -> last)
                        .endsWith("status=" + status),
                60);
    }

    private static List<FeedMessage> messages(String topic) {
        return test.cluster.kafka().messages(topic).stream()
                .map(Kafka.Stored::message)
                .filter(message -> message.kind() != FeedMessage.Kind.RESOLVED)
                .toList();
    }

    private static List<String> lines(String topic) {
        return messages(topic).stream()
                .map(message -> (message.key() + " " + message.value()).strip())
                .toList();
    }

    private static long protections() {
        Span span = ProtectedTimestamps.table(new TenantId(3));
        return test.cluster.ranges(span).stream()
                .mapToLong(range -> test.cluster
                        .invariants()
                        .contents()
                        .values(range, span)
                        .orElseThrow()
                        .size())
                .sum();
    }

    private static void awaitHighWater(long job) {
        long nowNanos = test.sim.wallEpochNanos() + test.sim.nowNanos();
        for (int second = 0; second < 120; second++) {
            test.runFor(1);
            if (test.changes.stream()
                    .anyMatch(event -> event.change() instanceof ChangefeedChange.Checkpointed mark
                            && mark.job() == job
                            && mark.highWater().wallNanos() > nowNanos)) {
                return;
            }
        }
        throw new AssertionError(
                "the feed stands still: " + shown(job, "status || running_status || error"));
    }

    @Test
    void each_envelope_has_the_scan_and_the_committed_changes() {
        table("e");
        feed(" FOR TABLE e INTO 'kafka://b?topic_name=wrapped' WITH diff");
        feed(
                " FOR e INTO 'kafka://b?topic_prefix=keys_' WITH envelope = 'key_only', initial_scan = 'no'");
        feed(
                " INTO 'kafka://b?topic_name=query' WITH diff AS SELECT k, upper(v), event_op() AS op FROM e WHERE k = 1");
        run("UPDATE e SET v = 'b'", "INSERT INTO e VALUES (2, NULL)");
        test.error("main", "INSERT INTO e VALUES (3, 'aborted'), (1, 'taken')");
        test.runFor(8);
        run("DELETE FROM e WHERE k = 1");
        test.runFor(1);

        assertThat(lines("wrapped"))
                .containsExactly(
                        "[1] {\"after\": {\"k\": 1, \"v\": \"a\"}, \"before\": null}",
                        "[1] {\"after\": {\"k\": 1, \"v\": \"b\"}, \"before\": {\"k\": 1, \"v\": \"a\"}}",
                        "[2] {\"after\": {\"k\": 2, \"v\": null}, \"before\": null}",
                        "[1] {\"after\": null, \"before\": {\"k\": 1, \"v\": \"b\"}}");
        assertThat(lines("keys_e")).containsExactly("[1]", "[2]", "[1]");
        assertThat(lines("query"))
                .containsExactly(
                        "[1] {\"k\": 1, \"op\": \"insert\", \"upper\": \"A\"}",
                        "[1] {\"k\": 1, \"op\": \"update\", \"upper\": \"B\"}",
                        "[1] {\"k\": 1, \"op\": \"delete\", \"upper\": null}");
    }

    @Test
    void a_feed_with_an_end_succeeds() {
        table("c");
        Object from = value("SELECT cluster_logical_timestamp()");
        run("UPDATE c SET v = 'b'");
        Object to = value("SELECT cluster_logical_timestamp()");
        run("UPDATE c SET v = 'c'");

        awaitStatus(
                feed(" FOR c" + KAFKA + " WITH updated, cursor = '" + from + "', end_time = '" + to
                        + "'"),
                "succeeded");
        awaitStatus(
                feed(" FOR c" + KAFKA + " WITH initial_scan = 'only', envelope = 'bare'"),
                "succeeded");

        assertThat(lines("c")).hasSize(2).endsWith("[1] {\"k\": 1, \"v\": \"c\"}");
        assertThat(lines("c").getFirst())
                .matches(
                        "\\[1] \\{\"after\": \\{\"k\": 1, \"v\": \"b\"}, \"updated\": \"\\d{19}\\.\\d{10}\"}");
    }

    @Test
    void a_paused_feed_is_silent_and_protects_history_until_it_is_canceled() {
        table("p");
        test.runFor(2);
        long job = feed(
                " FOR p INTO 'kafka://b?sasl_user=u&sasl_password=it''s hush&client_key=hush' WITH "
                        + OFTEN);
        awaitHighWater(job);
        run("PAUSE JOB " + job);
        awaitStatus(job, "paused");
        run("UPDATE p SET v = 'b'");
        test.runFor(3);

        assertThat(lines("p")).hasSize(1);
        assertThat(protections()).isEqualTo(1);
        assertThat(shown(job, "description || sink_uri"))
                .contains("sasl_password=redacted")
                .doesNotContain("hush");

        run("RESUME JOB " + job);
        awaitHighWater(job);
        run("CANCEL JOB " + job);
        awaitStatus(job, "canceled");
        test.runFor(1);

        assertThat(lines("p")).hasSize(2);
        assertThat(protections()).isZero();
    }

    @Test
    void faults_bring_duplicates_and_keep_the_guarantees() {
        run(
                "CREATE TABLE f (k INT PRIMARY KEY, n INT)",
                "INSERT INTO f SELECT g, 0 FROM generate_series(1, 6) g",
                "ALTER TABLE f SPLIT AT VALUES (3), (5)");
        long job = feed(" FOR f" + KAFKA + " WITH resolved, diff, min_checkpoint_frequency = '3s'");
        Kafka kafka = test.cluster.kafka();
        Supplier<String> coordinator =
                () -> test.changes("changefeed.started").getLast().split(" ", -1)[0];
        List<Runnable> faults = List.of(
                () -> test.cluster.restartChangefeed(job),
                () -> run("ALTER TABLE f SPLIT AT VALUES (2)", "ALTER TABLE f SCATTER"),
                () -> kafka.host().kill(),
                kafka::start,
                () -> test.cluster.node(coordinator.get()).kill(),
                test.cluster::boot);
        int writes = 0;
        for (Runnable fault : faults) {
            for (int i = 0; i < 4; i++) {
                run("UPDATE f SET n = " + ++writes);
                test.runFor(1.5);
            }
            fault.run();
            test.runFor(0.5);
        }
        awaitHighWater(job);

        TreeMap<String, List<String>> firsts = new TreeMap<>();
        Timestamp[] resolved = {Timestamp.ZERO, Timestamp.ZERO, Timestamp.ZERO};
        for (Kafka.Stored stored : kafka.messages("f")) {
            FeedMessage message = stored.message();
            if (message.kind() == FeedMessage.Kind.RESOLVED) {
                resolved[stored.partition()] = message.at();
            } else if (!firsts.computeIfAbsent(message.key(), _ -> new ArrayList<>())
                    .contains(message.value())) {
                firsts.get(message.key()).add(message.value());
                assertThat(message.at()).isGreaterThan(resolved[stored.partition()]);
            }
        }
        assertThat(resolved).doesNotContain(Timestamp.ZERO);
        for (int k = 1; k <= 6; k++) {
            String row = "{\"k\": " + k + ", \"n\": %d}";
            assertThat(firsts.get("[" + k + "]"))
                    .containsExactlyElementsOf(IntStream.rangeClosed(0, writes)
                            .mapToObj(n -> "{\"after\": " + row.formatted(n) + ", \"before\": "
                                    + (n == 0 ? "null" : row.formatted(n - 1)) + "}")
                            .toList());
        }
        assertThat(messages("f").size()).isGreaterThan(6 * (writes + 1));
        assertThat(test.changes("changefeed.restarted"))
                .anyMatch(line -> line.contains("a restart was requested"))
                .anyMatch(line -> line.contains("kafka"));
    }

    @Test
    void a_schema_change_follows_the_policy() {
        table("s");
        long backfill = feed(" FOR s" + KAFKA + " WITH " + OFTEN);
        long quiet = feed(
                " FOR s INTO 'kafka://b?topic_name=quiet' WITH schema_change_policy = 'nobackfill', "
                        + OFTEN);
        long stop = feed(
                " FOR s INTO 'null://' WITH schema_change_policy = 'stop', on_error = 'pause'");
        run("ALTER TABLE s ADD COLUMN w INT NOT NULL DEFAULT 7");
        awaitHighWater(backfill);
        awaitHighWater(quiet);

        assertThat(lines("s")).endsWith("[1] {\"after\": {\"k\": 1, \"v\": \"a\", \"w\": 7}}");
        assertThat(lines("quiet")).noneMatch(line -> line.contains("\"w\""));
        assertThat(shown(stop, "status || running_status"))
                .startsWith("pausedjob failed (schema change occurred at 1");

        run(
                "ALTER TABLE s ALTER PRIMARY KEY USING COLUMNS (w)",
                "ALTER TABLE s DROP COLUMN v",
                "UPDATE s SET k = 2");
        awaitHighWater(backfill);
        awaitHighWater(quiet);

        assertThat(lines("s")).endsWith("[7] {\"after\": {\"k\": 2, \"w\": 7}}");
        assertThat(lines("quiet")).endsWith("[7] {\"after\": {\"k\": 2, \"w\": 7}}");
    }

    @ParameterizedTest
    @CsvSource({"truncated, TRUNCATE", "dropped, DROP TABLE"})
    void the_end_of_a_table_fails_the_feed_after_its_last_change(String name, String statement) {
        table(name);
        long job = feed(" FOR " + name + KAFKA);
        run("UPDATE " + name + " SET v = 'b'", statement + " " + name);
        awaitStatus(job, "failed");

        assertThat(shown(job, "error")).isEqualTo("\"" + name + "\" was " + name);
        assertThat(lines(name)).hasSize(2);
    }

    private static PortClient.Connection connect(String user) {
        PortClient.Connection connection = port.connect("n3");
        send(connection, "Startup database=cluster:main/defaultdb user=" + user);
        return connection;
    }

    /** Returns the answers, as lines. */
    private static String send(PortClient.Connection connection, String... messages) {
        connection.heard.reset();
        for (String message : messages) {
            connection.send(MessageLine.bytes(message));
        }
        test.runFor(1.5);
        return String.join("\n", PostgresMessages.lines(connection.heard.toByteArray()));
    }

    @Test
    void a_feed_without_a_sink_streams_until_it_is_canceled() {
        table("l");
        PortClient.Connection client = connect("root");
        send(client, "Query SET bytea_output = escape");

        assertThat(send(client, "Query CREATE CHANGEFEED FOR l"))
                .contains("\"v\": \"a\"")
                .doesNotContain("ReadyForQuery");

        run("UPDATE l SET v = 'b'");
        test.runFor(1);

        assertThat(PostgresMessages.lines(client.heard.toByteArray()).getLast())
                .contains("\"v\": \"b\"");

        client.heard.reset();
        run(
                "CANCEL QUERIES SELECT query_id FROM [SHOW CLUSTER QUERIES] WHERE query LIKE 'CREATE CHANGEFEED%'");
        test.runFor(1);

        assertThat(PostgresMessages.lines(client.heard.toByteArray()).toString())
                .contains("57014");
        assertThat(send(client, "Query SELECT 41 + 1")).contains("42");
        client.hangUp();
    }

    @Test
    void a_driver_fetches_from_a_feed_row_by_row() {
        table("d");
        run("INSERT INTO d VALUES (2, 'b')");
        PortClient.Connection client = connect("root");
        send(client, "Query BEGIN; SET bytea_output = escape");

        assertThat(send(
                        client,
                        "Parse - - CREATE CHANGEFEED FOR d",
                        "Bind c -",
                        "Execute c 1",
                        "Sync"))
                .contains("[1]")
                .doesNotContain("[2]");
        assertThat(send(client, "Execute c 1", "Sync")).contains("[2]");
        assertThat(send(client, "Execute c 1", "Sync")).isEmpty();

        client.heard.reset();
        run("DELETE FROM d WHERE k = 1");
        test.runFor(1);

        assertThat(PostgresMessages.lines(client.heard.toByteArray()).toString())
                .contains("\"after\": null", "Suspended");
        client.hangUp();
    }

    @Test
    void a_job_needs_the_privilege_and_a_stream_needs_select() {
        table("g");
        PortClient.Connection ann = connect("ann");
        String job = "Query CREATE CHANGEFEED FOR g INTO 'null://'";
        String stream = "Query CREATE CHANGEFEED FOR g WITH initial_scan = 'only'";

        assertThat(send(ann, job, stream))
                .contains("not have CHANGEFEED privilege", "not have SELECT privilege");

        run("GRANT CHANGEFEED, SELECT ON g TO ann");

        assertThat(send(ann, job, stream))
                .contains("job_id", "CREATE CHANGEFEED")
                .doesNotContain("42501");
        ann.hangUp();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            FOR missing INTO 'null://'                        | 42P01
            FOR shown INTO 'null://'                          | 42809
            FOR plain, plain INTO 'null://'                   | 22023 CHANGEFEED targets are duplicates
            FOR DATABASE defaultdb INTO 'null://'             | 0A000
            FOR plain INTO 's3://b?AWS_SECRET_ACCESS_KEY=x'   | 0A000 the sink s3:// is not supported
            FOR plain INTO 'broker'                           | 22023 no scheme found
            FOR plain INTO 'kafka://b?topic=x'                | 22023 unknown kafka sink query parameters: topic
            FOR plain WITH format = avro                      | 0A000 format = 'avro'
            FOR plain WITH unordered                          | 0A000 the option unordered
            FOR plain WITH updatd                             | 42601 invalid option
            FOR plain WITH resolved = 'soon'                  | 22023 invalid duration
            FOR plain WITH resolved = '-1s'                   | 22023 negative durations
            FOR plain WITH on_error = 'go'                    | 22023 unknown on_error
            FOR plain WITH initial_scan = 'only', diff        | 22023 cannot specify both
            FOR plain WITH cursor = '1h'                      | 22023 cursor: cannot specify timestamp in the future
            FOR plain WITH end_time = '-1s'                   | 22023 specified end time
            AS SELECT k FROM plain ORDER BY k                 | 0A000 this query
            AS SELECT random() FROM plain                     | 0A000 a function
            AS SELECT count(*) FROM plain                     | 42803
            AS SELECT (SELECT 1) FROM plain                   | 0A000
            AS SELECT x FROM plain                            | 42703
            """)
    void bad_input_is_refused(String rest, String error) {
        assertThat(test.error("main", "CREATE CHANGEFEED " + rest)).startsWith(error);
    }

    @ParameterizedTest
    @CsvSource({
        "system, kv.rangefeed.enabled, rangefeeds require",
        "main, feature.changefeed.enabled, was disabled"
    })
    void a_setting_forbids_new_feeds(String scope, String setting, String error) {
        test.rows(scope, "SET CLUSTER SETTING " + setting + " = false");
        test.runFor(2);
        StatementResult refused = test.sql("main", "CREATE CHANGEFEED FOR plain INTO 'null://'");
        test.rows(scope, "SET CLUSTER SETTING " + setting + " = true");
        test.runFor(2);

        assertThat(refused.error().orElseThrow().message()).contains(error);
    }

    @Test
    void a_feed_adds_few_events_to_a_write() {
        table("b");
        test.runFor(2);
        long before = test.sim.eventCount();
        test.runFor(4);
        long idle = test.sim.eventCount() - before;
        long without = eventsOfWrites() - idle;
        awaitHighWater(feed(" FOR b" + KAFKA + " WITH updated, resolved"));
        long with = eventsOfWrites() - idle;

        assertThat(with).isLessThan(without * 13 / 10);
    }

    /** Of 200 writes over one connection in 4 s. */
    private static long eventsOfWrites() {
        PortClient.Connection client = connect("root");
        long before = test.sim.eventCount();
        for (int k = 0; k < 200; k++) {
            client.send(MessageLine.bytes("Query UPSERT INTO b VALUES (" + k + ", 'x')"));
            test.runFor(0.02);
        }
        long count = test.sim.eventCount() - before;
        client.hangUp();
        return count;
    }
}
