package io.biplane.integration.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.integration.fixture.BackupCluster;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.feed.Frontier;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.source.Partition;
import io.biplane.recovery.source.PartitionBatch;
import io.biplane.recovery.source.PartitionStream;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceStream;
import io.biplane.recovery.source.SourceUri;
import io.biplane.recovery.source.StreamPlan;
import io.biplane.recovery.source.StreamStatus;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.transaction.KvPort;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The source's side of a stream, as a standby's client sees it. */
class ProducerTest extends BackupCluster {
    private static final TenantId MAIN = new TenantId(3);
    private static final String ROOT_URI = "postgresql://root@n1:26257";
    private static final String PRODUCER = "SET CLUSTER SETTING physical_replication.producer.";

    private final SourceProbe probe = new SourceProbe(test, TestCluster.V25_4);

    @BeforeEach
    void enableRangefeeds() {
        run("system", "SET CLUSTER SETTING kv.rangefeed.enabled = true");
    }

    private static SourceClient client(ControlContext context, String uri) {
        return new SourceClient(context, SourceUri.parse(uri), List.of("n1", "n2", "n3"));
    }

    private static SourceClient root(ControlContext context) {
        return client(context, ROOT_URI);
    }

    private SourceStream create(Duration window) {
        return probe.get(
                context -> root(context).create("main", Optional.empty(), Optional.of(window)));
    }

    private StreamStatus heartbeat(SourceStream stream) {
        return probe.get(context -> root(context).heartbeat(stream.id(), Timestamp.ZERO));
    }

    private String refusal(String uri, String tenant) {
        SqlError error =
                probe.error(context -> new SourceClient(context, SourceUri.parse(uri), List.of())
                        .create(tenant, Optional.empty(), Optional.empty()));
        return error.code() + " " + error.message();
    }

    private List<String> producerJobs() {
        return columns(
                "system",
                "SELECT * FROM [SHOW JOBS] WHERE job_type = 'REPLICATION STREAM PRODUCER' ORDER BY job_id",
                "status",
                "error");
    }

    /** What has arrived of all of {@code main}, through one node. */
    private final class Copy {
        private final SourceStream stream;
        private final Frontier frontier = Frontier.of(ReplicatedSpans.of(MAIN), Timestamp.ZERO);
        private final List<KeyVersion> versions = new ArrayList<>();
        private PartitionStream partition;

        Copy(SourceStream stream, String address) {
            this.stream = stream;
            subscribe(address);
        }

        void subscribe(String address) {
            partition = probe.get(context -> Promise.ready(root(context)
                    .subscribe(stream.id(), address, stream.start(), frontier.entries())));
        }

        PartitionBatch next() {
            PartitionBatch batch = probe.get(context -> partition.next());
            versions.addAll(batch.versions());
            batch.resolved().forEach(entry -> frontier.forward(entry.span(), entry.at()));
            return batch;
        }

        void catchUp() {
            Timestamp now = probe.get(context -> root(context).describe("main")).now();
            while (now.isAfter(frontier.min())) {
                next();
            }
        }

        /** The versions of table {@code t}, repetitions included. */
        List<KeyVersion> rows() {
            Key first = TenantKeys.table(MAIN, TenantKeys.FIRST_USER_TABLE_ID);
            return versions.stream()
                    .filter(version -> version.key().compareTo(first) >= 0)
                    .toList();
        }
    }

    @Test
    void when_aStreamIsCreatedWrongly_then_itIsRefusedAndLeavesNoJob() {
        run("system", "CREATE USER u WITH PASSWORD 'p@ss+1'");
        String user =
                "postgresql://u:p%40ss+1@n1/defaultdb?options=-ccluster%3Dsystem&sslmode=verify-full";

        assertThat(refusal("postgresql://root@db.example.com", "main"))
                .isEqualTo(
                        "08006 error creating replication stream for tenant main: failed to connect to"
                                + " `host=db.example.com port=26257 user=root`: no such host");
        assertThat(refusal("postgresql://root@n1:5432", "main")).endsWith("no such host");
        assertThat(refusal("postgresql://u:wrong@n1", "main"))
                .startsWith("28P01")
                .endsWith("password authentication failed for user u");
        assertThat(refusal("postgresql://nobody@n1", "main")).startsWith("28P01");
        assertThat(refusal(user, "main"))
                .startsWith("42501")
                .endsWith("user u does not have REPLICATIONSOURCE system privilege");
        run("system", "GRANT SYSTEM REPLICATIONSOURCE TO u");
        assertThat(refusal(user, "absent"))
                .startsWith("42704")
                .endsWith("tenant \"absent\" does not exist");
        run("system", "SET CLUSTER SETTING kv.rangefeed.enabled = false");
        assertThat(refusal(user, "main"))
                .endsWith("kv.rangefeed.enabled must be true to start a replication job");
        test.cluster.node("n3").kill();
        assertThat(refusal("postgresql://root@n3", "main"))
                .startsWith("08006")
                .endsWith("n3: connection refused");
        assertThat(producerJobs()).isEmpty();
    }

    @Test
    void when_aStreamIsPlanned_then_eachSpanBelongsToItsLeaseholdersPartition() {
        load(30);
        run("main", "ALTER TABLE t SPLIT AT VALUES (10), (20)");
        SourceStream stream = create(Duration.ofHours(1));

        StreamPlan plan = probe.get(context -> root(context).plan(stream.id()));

        assertThat(stream.tenant().cluster()).isEqualTo(test.cluster.id());
        assertThat(plan.addresses()).containsExactly("n1", "n2", "n3");
        List<RangeDescriptor> ranges = test.cluster.ranges(TenantKeys.span(MAIN));
        assertThat(plan.splits())
                .isEqualTo(ranges.stream()
                        .skip(1)
                        .map(range -> range.span().start())
                        .toList());
        SpanSet covered = new SpanSet();
        for (Partition partition : plan.partitions()) {
            for (Span span : partition.spans()) {
                assertThat(covered.missing(span)).containsExactly(span);
                covered.add(span);
                assertThat(test.cluster.ranges(span))
                        .allMatch(range -> test.cluster
                                .leaseholder(range.id())
                                .equals(Optional.of(partition.node())));
            }
        }
        assertThat(covered.spans()).isEqualTo(ReplicatedSpans.of(MAIN));
    }

    @Test
    void when_aScanResumesOnAnotherNode_then_everyRowArrivesOnceAndChangesFollow() {
        load(400);
        run("main", "ALTER TABLE t SPLIT AT VALUES (100), (200), (300)");
        Copy copy = new Copy(create(Duration.ofHours(1)), "n2");
        run("main", "DELETE FROM t WHERE k = 1", "UPDATE t SET v = 'new' WHERE k = 400");
        while (copy.rows().isEmpty()) {
            copy.next();
        }
        assertThat(copy.frontier.min()).isEqualTo(Timestamp.ZERO);

        test.cluster.node("n2").kill();
        test.runFor(15);
        copy.subscribe("n3");
        copy.catchUp();

        Timestamp start = copy.stream.start();
        assertThat(copy.rows().stream()
                        .filter(row -> !row.at().isAfter(start))
                        .map(KeyVersion::key))
                .hasSize(400)
                .doesNotHaveDuplicates();
        assertThat(copy.rows().stream()
                        .filter(row -> row.at().isAfter(start))
                        .map(row -> row.value().isPresent()))
                .containsExactlyInAnyOrder(false, true);
        assertThat(copy.versions)
                .noneMatch(version -> SystemTables.sqlInstances(MAIN).contains(version.key()));
    }

    @Test
    void when_theSourceIsIdle_then_checkpointsComeAtTheConfiguredInterval() {
        run("system", PRODUCER + "min_checkpoint_frequency = '7s'");
        Copy copy = new Copy(create(Duration.ofHours(1)), "n1");
        copy.catchUp();

        PartitionBatch first = copy.next();
        Timestamp resolved = copy.frontier.min();
        PartitionBatch second = copy.next();

        assertThat(Duration.ofNanos(second.sentAtNanos() - first.sentAtNanos()))
                .isBetween(Duration.ofMillis(6_990), Duration.ofMillis(7_100));
        assertThat(copy.frontier.min()).isGreaterThan(resolved);
    }

    @Test
    void when_theLinkIsNarrow_then_batchesStaySmallAndHeartbeatsPass() {
        run(
                "main",
                "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)",
                "INSERT INTO t SELECT g, '" + "x".repeat(1_000)
                        + "' FROM generate_series(1, 100) g");
        test.sim.network().throttle("narrow", (from, to) -> to.equals(SourceProbe.HOST), 4_000);
        Copy copy = new Copy(create(Duration.ofHours(1)), "n1");

        while (copy.frontier.min().isZero()) {
            assertThat(copy.next().sizeBytes()).isLessThan(18_000);
            assertThat(heartbeat(copy.stream)).isEqualTo(StreamStatus.ACTIVE);
        }

        assertThat(copy.rows()).hasSize(100);
    }

    @Test
    @Tag("slow")
    void when_eitherEndFallsSilent_then_theOtherGivesUp() {
        SourceStream stream = create(Duration.ofHours(1));
        Copy abandoned = new Copy(stream, "n2");
        Copy waiting = new Copy(stream, "n1");
        waiting.catchUp();

        test.cluster.node("n1").host().pause();

        assertThat(probe.error(context -> waiting.partition.next()))
                .matches(SourceClient::isUnreachable);
        assertThat(heartbeat(stream)).isEqualTo(StreamStatus.ACTIVE);
        test.runFor(100);
        abandoned.next();
        assertThat(probe.error(context -> abandoned.partition.next()).message())
                .isEqualTo("n2: the source has closed the stream");
    }

    @Test
    @Tag("slow")
    void when_heartbeatsStop_then_theJobExpiresAndItsHistoryIsCollected() {
        run("system", PRODUCER + "stream_liveness_track_frequency = '1s'");
        run("main", "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 1");
        load(10);
        SourceStream stream = create(Duration.ofSeconds(50));
        run("main", "UPDATE t SET v = 'new'");
        for (int i = 0; i < 3; i++) {
            test.runFor(40);
            heartbeat(stream);
        }
        Copy copy = new Copy(stream, "n1");
        copy.catchUp();
        assertThat(copy.rows()).hasSize(20);
        assertThat(producerJobs()).containsExactly("running ");

        test.runFor(120);

        String reason = "replication stream " + stream.id() + " timed out";
        assertThat(producerJobs()).containsExactly("failed " + reason);
        assertThat(heartbeat(stream)).isEqualTo(new StreamStatus(false, reason));
        assertThat(probe.error(context -> root(context).plan(stream.id())))
                .matches(SourceClient::isStreamLost);
        assertThat(probe.error(context -> root(context)
                        .create("main", Optional.of(stream.start()), Optional.empty())))
                .matches(KvPort::isBeforeGcThreshold);
    }

    @Test
    void when_streamsEnd_then_onlyASuccessfulOneRetainsHistoryForItsWindow() {
        run("system", PRODUCER + "stream_liveness_track_frequency = '1s'");
        SourceStream completed = create(Duration.ofSeconds(10));
        SourceStream canceled = create(Duration.ofSeconds(10));
        probe.get(context -> root(context).create("other", Optional.empty(), Optional.empty()));

        for (int i = 0; i < 2; i++) {
            probe.get(context -> root(context).complete(completed.id(), true).unit());
            probe.get(context -> root(context).complete(canceled.id(), false).unit());
        }
        run("system", "ALTER VIRTUAL CLUSTER other STOP SERVICE", "DROP VIRTUAL CLUSTER other");
        test.runFor(3);

        assertThat(producerJobs())
                .containsExactly(
                        "running ",
                        "canceled job canceled by user",
                        "failed source tenant 4 is no longer online");
        test.runFor(10);
        assertThat(producerJobs()).first().isEqualTo("succeeded ");
    }
}
