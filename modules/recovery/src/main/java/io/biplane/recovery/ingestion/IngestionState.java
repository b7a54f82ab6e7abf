package io.biplane.recovery.ingestion;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.feed.Frontier;
import io.biplane.sqlserver.record.JobRecord;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The progress of an ingestion job, with the options that statements can change.
 *
 * @param frontier for each span of the source, the time up to which it is durable here; zero until
 *     the span is scanned
 * @param replicatedTime the frontier's minimum; zero during the initial scan
 * @param retainedTime the earliest possible failover time
 * @param failoverTime zero until COMPLETE REPLICATION sets it
 * @param retention how far the retained time trails the replicated time
 * @param sourceAddresses the source's nodes as of the last plan
 * @param reverted the keys of the destination that a revert has finished
 * @param error why the job is retrying or has paused itself; otherwise empty
 */
public record IngestionState(
        Phase phase,
        List<Frontier.Entry> frontier,
        Timestamp replicatedTime,
        Timestamp retainedTime,
        Timestamp failoverTime,
        Duration retention,
        List<String> sourceAddresses,
        List<Span> reverted,
        String error) {
    /** Source: docs/reference/cockroachdb-replication.md §4. */
    public static final Duration DEFAULT_RETENTION = Duration.ofHours(4);

    private static final int FORMAT = 1;

    /**
     * The state of a new job. A failback needs no scan, so its spans are resolved at the start
     * time.
     *
     * @param spans what is replicated, in the source's keys
     */
    public static IngestionState initial(IngestionPlan plan, List<Span> spans, Duration retention) {
        Timestamp resolved = plan.isFailback() ? plan.start() : Timestamp.ZERO;
        return new IngestionState(
                Phase.INITIALIZING,
                Frontier.of(spans, resolved).entries(),
                resolved,
                plan.start(),
                Timestamp.ZERO,
                retention,
                List.of(),
                List.of(),
                "");
    }

    public static IngestionState of(JobRecord job) {
        return decode(job.progress().state());
    }

    /** Whether everything up to the failover time has arrived. */
    public boolean isFailoverDue() {
        return !failoverTime.isZero() && !failoverTime.isAfter(replicatedTime);
    }

    /**
     * The state once the data up to {@code durable} is stored. It ends the initial scan with the
     * last span.
     */
    public IngestionState advancedTo(Frontier durable) {
        Timestamp replicated = durable.min();
        Timestamp retained = replicated.plusNanos(-retention.toNanos());
        if (!failoverTime.isZero()) {
            retained = Collections.min(List.of(retained, failoverTime));
        }
        return new IngestionState(
                phase == Phase.INITIAL_SCAN && !replicated.isZero() ? Phase.REPLICATING : phase,
                durable.entries(),
                replicated,
                retainedTime.max(retained),
                failoverTime,
                retention,
                sourceAddresses,
                reverted,
                error);
    }

    public IngestionState withPhase(Phase next) {
        return new IngestionState(
                next,
                frontier,
                replicatedTime,
                retainedTime,
                failoverTime,
                retention,
                sourceAddresses,
                reverted,
                error);
    }

    public IngestionState withFailoverTime(Timestamp next) {
        return new IngestionState(
                phase,
                frontier,
                replicatedTime,
                retainedTime,
                next,
                retention,
                sourceAddresses,
                reverted,
                error);
    }

    public IngestionState withRetention(Duration next) {
        return new IngestionState(
                phase,
                frontier,
                replicatedTime,
                retainedTime,
                failoverTime,
                next,
                sourceAddresses,
                reverted,
                error);
    }

    public IngestionState withSourceAddresses(List<String> next) {
        return new IngestionState(
                phase,
                frontier,
                replicatedTime,
                retainedTime,
                failoverTime,
                retention,
                next,
                reverted,
                error);
    }

    public IngestionState withReverted(List<Span> next) {
        return new IngestionState(
                phase,
                frontier,
                replicatedTime,
                retainedTime,
                failoverTime,
                retention,
                sourceAddresses,
                next,
                error);
    }

    public IngestionState withError(String next) {
        return new IngestionState(
                phase,
                frontier,
                replicatedTime,
                retainedTime,
                failoverTime,
                retention,
                sourceAddresses,
                reverted,
                next);
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(256).varint(FORMAT).constant(phase);
        new Frontier(frontier).write(out);
        out.timestamp(replicatedTime)
                .timestamp(retainedTime)
                .timestamp(failoverTime)
                .varint(retention.toNanos());
        out.list(sourceAddresses, out::text);
        out.list(reverted, out::varSpan);
        return out.text(error).toBytes();
    }

    static IngestionState decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        return new IngestionState(
                in.constant(Phase.values()),
                Frontier.read(in).entries(),
                in.timestamp(),
                in.timestamp(),
                in.timestamp(),
                Duration.ofNanos(in.varint()),
                in.list(in::text),
                in.list(in::varSpan),
                in.text());
    }
}
