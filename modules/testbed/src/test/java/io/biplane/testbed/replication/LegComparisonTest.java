package io.biplane.testbed.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.feed.Frontier;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.Phase;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.record.JobClaim;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteOperation;
import io.biplane.testbed.replication.ClientLedger.Ended;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Hand-made standbys. The source has row 1 at time 5, the stream starts at 10, and rows 2 to 4
 * follow at 20, 30 and 40.
 */
class LegComparisonTest {
    private static final TenantId FROM = new TenantId(3);
    private static final TenantId TO = new TenantId(7);

    private final CommittedVersions source = new CommittedVersions(
            Stream.of(row(FROM, 1, 5), row(FROM, 2, 20), row(FROM, 3, 30), row(FROM, 4, 40)));
    private final CommittedVersions standby = new CommittedVersions(Stream.empty());
    private final IngestionPlan plan =
            new IngestionPlan(TO, "", "main", "", FROM, 1, Timestamp.of(10), false, 0);
    private final Leg leg = new Leg(job(Phase.INITIALIZING, 0, 0), "east.main", "west.main", 0);
    private final List<Ended> operations = new ArrayList<>();
    private long nowNanos;

    @Test
    void when_theRevertRemovesWhatIsAboveTheFailoverTime_then_onlyThoseWritesAreLost() {
        acknowledge(20, 30, 40);
        replicateUpTo20();
        ingest(3, 30);
        standby.apply(new WriteOperation.Remove(key(TO, 3), Timestamp.of(30)), ++nowNanos);
        failOver(20);

        assertThat(violation()).isEmpty();
        assertThat(comparison().lostWrites(operations)).isEqualTo(operations.subList(1, 3));
    }

    @Test
    void when_theScanMissesARow_then_theStandbyDiffers() {
        ingest(2, 20);
        checkpoint(20);

        assertThat(violation()).contains("the standby differs from the source");
    }

    @Test
    void when_aVersionArrivesAfterItsCheckpoint_then_thatIsAViolation() {
        replicateUpTo20();
        checkpoint(30);
        ingest(3, 30);
        failOver(30);

        assertThat(violation()).contains("the replicated time passed a missing version");
    }

    @Test
    void when_anIngestFollowsTheFailover_then_itsVersionHasSurvived() {
        replicateUpTo20();
        failOver(20);
        assertThat(violation()).isEmpty();

        ingest(3, 30);

        assertThat(violation()).contains("a version above the failover time survived");
    }

    @Test
    void when_theNewPrimaryWrites_then_nothingHasSurvived() {
        replicateUpTo20();
        failOver(20);
        ingest(3, 50);

        assertThat(violation()).isEmpty();
    }

    @Test
    void when_theStandbyHasAHiddenVersionOfItsOwn_then_thatIsAViolation() {
        ingest(2, 15);
        replicateUpTo20();

        assertThat(violation()).contains("the standby has a version of its own");
    }

    @Test
    void when_garbageCollectionTakesTheRowOfTheFailoverTime_then_theStandbyDiffers() {
        replicateUpTo20();
        ingest(2, 35);
        standby.apply(
                new WriteOperation.CollectGarbage(TenantKeys.span(TO), Timestamp.of(36)),
                ++nowNanos);
        standby.apply(new WriteOperation.Remove(key(TO, 2), Timestamp.of(35)), ++nowNanos);
        failOver(20);

        assertThat(violation()).contains("the standby differs from the source");
    }

    @Test
    void when_aSessionsLaterWriteHasTheLowerTime_then_itsWritesAreNoPrefix() {
        acknowledge(30, 20);
        replicateUpTo20();
        failOver(20);

        assertThat(violation()).contains("a session's writes are no prefix");
    }

    private void replicateUpTo20() {
        ingest(1, 5);
        ingest(2, 20);
        checkpoint(20);
    }

    private void acknowledge(long... times) {
        for (long time : times) {
            operations.add(new Ended(
                    "kv",
                    "kv-1",
                    0,
                    0,
                    0,
                    "east.n1",
                    "main",
                    Optional.of(Timestamp.of(time)),
                    operations.size() + 1));
        }
    }

    private void ingest(long key, long time) {
        standby.apply(new WriteOperation.Put(row(TO, key, time)), ++nowNanos);
    }

    private void checkpoint(long replicated) {
        leg.onJob(job(Phase.REPLICATING, replicated, 0), ++nowNanos);
    }

    private void failOver(long time) {
        leg.onJob(job(Phase.FAILING_OVER, time, time), ++nowNanos);
        leg.onReady(++nowNanos);
    }

    private LegComparison comparison() {
        return new LegComparison(
                leg, source, standby, CommittedVersions.NEVER, Timestamp::toString);
    }

    private Optional<String> violation() {
        return comparison().difference(operations).map(LegComparison.Difference::kind);
    }

    private JobRecord job(Phase phase, long replicated, long failoverTime) {
        List<Span> spans = ReplicatedSpans.of(FROM);
        IngestionState state = IngestionState.initial(plan, spans, IngestionState.DEFAULT_RETENTION)
                .advancedTo(Frontier.of(spans, Timestamp.of(replicated)))
                .withPhase(phase)
                .withFailoverTime(Timestamp.of(failoverTime));
        return new JobRecord(
                1,
                new JobSpec(Ingestions.JOB_TYPE, "", plan.encode()),
                "root",
                0,
                0,
                JobStatus.RUNNING,
                new JobProgress(0, "", state.encode()),
                Optional.empty(),
                new JobClaim(Optional.empty(), 0),
                0,
                0);
    }

    private static Key key(TenantId tenant, long key) {
        return KeyEncoding.int8PrimaryKey(
                TenantKeys.prefix(tenant), TenantKeys.FIRST_USER_TABLE_ID, key);
    }

    private static Version row(TenantId tenant, long key, long time) {
        return Version.of(key(tenant, key), Timestamp.of(time), new byte[] {(byte) time});
    }
}
