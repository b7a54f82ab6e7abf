package io.biplane.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Timestamp;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.session.SystemTime;
import io.biplane.sql.types.Null;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.testbed.metrics.MetricRegistry;
import io.biplane.testbed.wire.ClusterWire;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A primary {@code east} with the virtual cluster {@code main}, and an empty standby {@code west}.
 * Virtual clusters are named with their cluster, as in {@code east.main}.
 */
final class ReplicationPair implements AutoCloseable {
    static final String PRIMARY = "east.system";
    static final String STANDBY = "west.system";
    static final String CONSUMER = "physical_replication.consumer.";
    static final String CREATE =
            "CREATE VIRTUAL CLUSTER main FROM REPLICATION OF main ON 'postgresql://root@east'";

    private static final long SECOND = 1_000_000_000L;

    final Simulation sim = Simulation.builder()
            .seed(1)
            .stopOnBugs(true)
            .codecs(ClusterWire.CODECS)
            .wireCheck(true)
            .build();

    final SimClusters clusters;
    final MetricRegistry standbyMetrics;
    final List<TraceEvent.StateChanged> changes = new ArrayList<>();
    private final List<ReplicationMeasurement> measurements = new ArrayList<>();

    ReplicationPair(ClusterConfig primary, ClusterConfig standby) {
        sim.trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed) {
                changes.add(changed);
            }
        });
        sim.trace().onMeasurement((host, measurement) -> {
            if (measurement instanceof ReplicationMeasurement own) {
                measurements.add(own);
            }
        });
        clusters = SimClusters.create(sim, List.of(primary.named("east"), standby.named("west")));
        standbyMetrics = MetricRegistry.watch(clusters.named("west"));
        clusters.boot();
        assertThat(clusters.runUntilReady(60 * SECOND)).isTrue();
    }

    /** Both sides with {@link #quick} timers. */
    static ReplicationPair of(int nodeCount) {
        return new ReplicationPair(quick(primary(nodeCount)), quick(standby(nodeCount)));
    }

    static ClusterConfig primary(int nodeCount) {
        return standby(nodeCount).with(VirtualClusterConfig.of("main", 1));
    }

    static ClusterConfig standby(int nodeCount) {
        return ClusterConfig.of(nodeCount, TestCluster.V25_4).with("kv.rangefeed.enabled", "true");
    }

    /** Timers that keep the lag at about two seconds. */
    static ClusterConfig quick(ClusterConfig config) {
        return config.with("kv.closed_timestamp.target_duration", "500ms")
                .with("kv.rangefeed.closed_timestamp_refresh_interval", "500ms")
                .with("physical_replication.producer.min_checkpoint_frequency", "500ms")
                .with(CONSUMER + "minimum_flush_interval", "200ms")
                .with(CONSUMER + "job_checkpoint_frequency", "500ms")
                .with(CONSUMER + "failover_signal_poll_interval", "1s");
    }

    StatementResult sql(String virtualCluster, String statement) {
        List<StatementResult> results = new ArrayList<>();
        clusters.of(virtualCluster)
                .runSql(clusters.within(virtualCluster), statement, results::add);
        runUntil(() -> !results.isEmpty(), 120);
        return results.get(0);
    }

    /** Runs statements that must succeed. */
    void run(String virtualCluster, String... statements) {
        for (String statement : statements) {
            assertThat(sql(virtualCluster, statement).error()).as(statement).isEmpty();
        }
    }

    /** The code and message of a statement that must fail. */
    String error(String virtualCluster, String statement) {
        SqlError error = sql(virtualCluster, statement)
                .error()
                .orElseThrow(() -> new AssertionError(statement + " succeeded"));
        return error.code() + " " + error.message();
    }

    /** The values of each row, separated by spaces. */
    List<String> rows(String virtualCluster, String query) {
        StatementResult result = sql(virtualCluster, query);
        assertThat(result.error()).as(query).isEmpty();
        return result.rows().stream()
                .map(row -> IntStream.range(0, result.columns().size())
                        .mapToObj(i -> row.value(i) == Null.NULL
                                ? "NULL"
                                : result.columns().get(i).type().kind().format(row.value(i)))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    /** Expressions over the standby's row of {@code main} WITH REPLICATION STATUS. */
    String status(String expressions) {
        return rows(
                        STANDBY,
                        "SELECT " + expressions
                                + " FROM [SHOW VIRTUAL CLUSTER main WITH REPLICATION STATUS]")
                .get(0);
    }

    /** The status and error of a cluster's replication jobs, oldest first. */
    List<String> jobs(String system) {
        return rows(
                system,
                "SELECT rtrim(status || ': ' || error, ': ') FROM [SHOW JOBS] WHERE job_type LIKE 'REPLICATION%' ORDER BY job_id");
    }

    /** Table {@code t} of a virtual cluster, with the keys 1 to {@code rowCount}. */
    void load(String virtualCluster, int rowCount) {
        run(
                virtualCluster,
                "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)",
                "INSERT INTO t SELECT g, 'value ' || g::STRING FROM generate_series(1, " + rowCount
                        + ") g");
    }

    /** The state changes of a type so far. */
    <C> List<C> changes(Class<C> type) {
        return changes.stream()
                .map(TraceEvent.StateChanged::change)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    <M> List<M> measured(Class<M> type) {
        return measurements.stream().filter(type::isInstance).map(type::cast).toList();
    }

    long flushedVersions() {
        return measured(ReplicationMeasurement.Flushed.class).stream()
                .mapToLong(ReplicationMeasurement.Flushed::events)
                .sum();
    }

    /** The latest replicated time of any stream; zero before the first. */
    Timestamp replicatedTime() {
        return changes(ReplicationChange.Replicated.class).stream()
                .map(ReplicationChange.Replicated::time)
                .reduce(Timestamp.ZERO, Timestamp::max);
    }

    /**
     * Runs until the standby has all that the primary has committed so far, and returns the
     * primary's time.
     */
    Timestamp catchUp(long seconds) {
        Timestamp now =
                Timestamp.of(new BigDecimal(rows(PRIMARY, "SELECT cluster_logical_timestamp()")
                                        .get(0))
                                .longValue()
                        + 1);
        await(() -> replicatedTime().isAfter(now), seconds);
        return now;
    }

    /** The fingerprint of the rows at a time, or with options of the versions up to it. */
    String fingerprint(String system, String virtualCluster, String options, Timestamp at) {
        return rows(
                        system,
                        "SELECT fingerprint FROM [SHOW EXPERIMENTAL_FINGERPRINTS FROM VIRTUAL CLUSTER "
                                + virtualCluster + options + "] AS OF SYSTEM TIME '"
                                + SystemTime.decimal(at) + "'")
                .get(0);
    }

    /** Catches up, and compares {@code main} on both sides. */
    void assertCatchesUp(long seconds) {
        Timestamp at = catchUp(seconds);
        assertThat(fingerprint(STANDBY, "main", "", at))
                .isEqualTo(fingerprint(PRIMARY, "main", "", at))
                .isNotEqualTo("0");
    }

    void runUntil(BooleanSupplier condition, long seconds) {
        TestCluster.runUntil(sim, condition, seconds);
    }

    /** Like {@link #runUntil} for a costly condition, which is checked four times per second. */
    void await(BooleanSupplier condition, long seconds) {
        long endNanos = sim.nowNanos() + seconds * SECOND;
        while (!condition.getAsBoolean()) {
            assertThat(sim.nowNanos())
                    .as("did not happen within %d virtual seconds", seconds)
                    .isLessThan(endNanos);
            runFor(0.25);
        }
    }

    void runFor(double seconds) {
        sim.runFor((long) (seconds * SECOND));
    }

    @Override
    public void close() {
        sim.close();
    }
}
