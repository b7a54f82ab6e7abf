package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.junit.sim.Topics;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

/** Tests of changefeeds and their consumers. {@code TopicsTest} runs them. */
@Nodes(1)
public class Feeds {
    private static final String FEED =
            "CREATE CHANGEFEED FOR t INTO 'kafka://broker' WITH min_checkpoint_frequency = '1s'";

    /** The table gets its own range first, since a split repeats messages too. */
    private static void createFeed(Sql sql) {
        sql.execute("CREATE TABLE t (k INT PRIMARY KEY, v INT)");
        sql.query("SELECT pg_sleep(2)");
        sql.query(FEED);
    }

    private static String row(int k, int v) {
        return "{\"after\": {\"k\": " + k + ", \"v\": " + v + "}}";
    }

    private static List<String> values(Topics topics) {
        return topics.read("t").stream().map(Topics.Message::value).toList();
    }

    @BiplaneTest(seeds = 1)
    void read_without_an_application(Sql sql, Chaos chaos, SimClock clock, Topics topics) {
        createFeed(sql);
        sql.execute("INSERT INTO t VALUES (1, 1)");
        sql.execute("UPDATE t SET v = 2");
        Fault restart = chaos.restartChangefeed();
        topics.catchUp();
        assertThat(restart.isOver()).isTrue();
        assertThat(values(topics)).containsExactly(row(1, 1), row(1, 2), row(1, 1), row(1, 2));

        Fault kill = chaos.kill("kafka");
        sql.execute("UPDATE t SET v = 3");
        clock.run("2s");
        assertThat(values(topics)).hasSize(4);
        assertThat(kill.isOver()).isFalse();
        kill.heal();
        topics.catchUp();
        assertThat(kill.isOver()).isTrue();
        assertThat(values(topics)).endsWith(row(1, 3));

        chaos.powerOff("kafka");
        sql.execute("UPDATE t SET v = 4");
        chaos.healAll();
        topics.catchUp();
        assertThat(values(topics)).endsWith(row(1, 4));

        sql.execute("DROP TABLE t");
        assertThatThrownBy(topics::catchUp).hasMessageContainingAll("status failed", "dropped");
    }

    @BiplaneTest(seeds = 1)
    void consumer_with_jdbc(DataSource db, Sql sql, Topics topics) throws Exception {
        sql.execute("CREATE TABLE seen (part INT, pos INT)");
        long[] nextOffsets = new long[3];
        CountDownLatch first = new CountDownLatch(1);
        topics.consume("t", message -> {
            assertThat(message.offset()).isEqualTo(nextOffsets[message.partition()]++);
            execute(
                    db,
                    "INSERT INTO seen VALUES (" + message.partition() + ", " + message.offset()
                            + ")");
            first.countDown();
            Thread.sleep(300);
        });
        createFeed(sql);
        sql.execute("INSERT INTO t SELECT generate_series(1, 20), 0");
        first.await();
        topics.catchUp();
        assertThat(sql.query("SELECT count(*), count(DISTINCT part) FROM seen"))
                .containsExactly(List.of(20L, 3L));
    }

    @BiplaneTest(seeds = 1)
    void statements_of_pgjdbc(DataSource db, Sql sql, SimClock clock, Topics topics)
            throws Exception {
        sql.execute("CREATE TABLE t (k INT PRIMARY KEY, v INT)");
        clock.run("2s");
        Object before = sql.query("SELECT cluster_logical_timestamp()::STRING")
                .getFirst()
                .getFirst();
        sql.execute("INSERT INTO t VALUES (1, 1)");
        try (Connection connection = db.getConnection()) {
            Object job = first(
                    connection,
                    "job_id",
                    "CREATE CHANGEFEED FOR t INTO ? WITH cursor = ?, min_checkpoint_frequency = ?",
                    "kafka://broker?sasl_password=hush",
                    before,
                    "1s");
            topics.catchUp();
            assertThat(values(topics)).containsExactly(row(1, 1));
            assertThat(first(connection, "sink_uri", "SHOW CHANGEFEED JOB ?", job))
                    .isEqualTo("kafka://broker?sasl_password=redacted");
            try (PreparedStatement pause = connection.prepareStatement("PAUSE JOB ?")) {
                pause.setObject(1, job);
                assertThat(pause.executeUpdate()).isOne();
            }
            clock.run("2s");
            assertThat(first(
                            connection,
                            "status",
                            "SELECT * FROM [SHOW CHANGEFEED JOBS] WHERE job_id = ?",
                            job))
                    .isEqualTo("paused");
            assertThatThrownBy(() ->
                            first(connection, "", "CREATE CHANGEFEED FOR t INTO ?", (Object) null))
                    .hasMessageContaining("other than NULL for $1");
            assertThatThrownBy(() -> first(
                            connection,
                            "",
                            "CREATE CHANGEFEED INTO 'null://' AS SELECT * FROM t WHERE k = ?",
                            1))
                    .hasMessageContaining("a placeholder in the query");

            connection.setAutoCommit(false);
            try (PreparedStatement feed =
                    connection.prepareStatement("CREATE CHANGEFEED FOR t WITH cursor = ?")) {
                feed.setObject(1, before);
                feed.setFetchSize(1);
                ResultSet rows = feed.executeQuery();
                for (int v = 1; v <= 3; v++) {
                    assertThat(rows.next()).isTrue();
                    assertThat(rows.getString("table")).isEqualTo("t");
                    assertThat(new String(rows.getBytes("value"), StandardCharsets.UTF_8))
                            .isEqualTo(row(1, v));
                    sql.execute("UPDATE t SET v = v + 1");
                }
            }
            connection.rollback();
            assertThat(first(connection, "v", "SELECT v FROM t")).isEqualTo(4L);
        }
    }

    @BiplaneTest(seeds = 3)
    void blind_under_random_faults(DataSource db, Sql sql, Chaos chaos, Topics topics) {
        createFeed(sql);
        sql.execute("INSERT INTO t VALUES (1, 0)");
        AtomicLong shown = new AtomicLong();
        topics.consume("t", message -> {
            long v = Long.parseLong(message.value().replaceAll(".*: |}", ""));
            assertThat(v).as("the counter").isGreaterThanOrEqualTo(shown.getAndSet(v));
        });
        chaos.random();
        for (int i = 0; i < 3; i++) {
            try {
                execute(db, "UPDATE t SET v = v + 1");
            } catch (SQLException _) {
                // The counter never falls, whether or not it was committed.
            }
        }
        topics.catchUp();
    }

    @BiplaneTest(seeds = 1)
    void consumer_throws_unawaited(DataSource db, Sql sql, SimClock clock, Topics topics)
            throws SQLException {
        sql.execute("CREATE TABLE t (k INT PRIMARY KEY, v INT)");
        try (Connection connection = db.getConnection()) {
            first(
                    connection,
                    "job_id",
                    "CREATE CHANGEFEED FOR t INTO ?",
                    "kafka://b?sasl_password=hush");
        }
        topics.consume("t", _ -> execute(db, "SELECT * FROM missing"));
        sql.execute("INSERT INTO t VALUES (1, 0)");
        clock.run("1s");
    }

    @BiplaneTest(seeds = 1)
    void nothing_is_checked(DataSource db, Sql sql, Chaos chaos, Topics topics) {
        sql.execute("CREATE TABLE t (k INT PRIMARY KEY, v INT)");
        chaos.restartChangefeed();
        sql.query(FEED + ", resolved");
        List<Topics.Message> resolved = new ArrayList<>();
        topics.consume("t", resolved::add);
        topics.catchUp();
        assertThat(resolved).isNotEmpty().allMatch(message -> message.key() == null);
        topics.read("typo");
    }

    @BiplaneTest(seeds = 1)
    void consumer_without_an_application(Sql sql, Chaos chaos, Topics topics) {
        createFeed(sql);
        chaos.restartChangefeed();
        topics.consume("t", _ -> {});
    }

    private static void execute(DataSource db, String sql) throws SQLException {
        try (Connection connection = db.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Object first(Connection connection, String column, String sql, Object... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            ResultSet rows = statement.executeQuery();
            assertThat(rows.next()).isTrue();
            return rows.getObject(column);
        }
    }
}
