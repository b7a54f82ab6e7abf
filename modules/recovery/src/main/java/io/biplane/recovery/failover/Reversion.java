package io.biplane.recovery.failover;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.async.Workers;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.Ranges;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.record.SystemTables;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Removes the destination's versions above a time, many ranges at once. It continues from the spans
 * that {@link IngestionState#reverted} lists, and sends nothing once that lists all.
 */
final class Reversion {
    /** Source: docs/reference/cockroachdb-replication.md §5. */
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(15);

    private final JobContext job;
    private final IngestionPlan plan;
    private final Timestamp to;
    private final long epoch;
    private final SpanSet done = new SpanSet();
    private long savedAtNanos;
    private int rangesLeft;

    Reversion(JobContext job, Timestamp to, long epoch) {
        this.job = job;
        this.plan = IngestionPlan.of(job.record());
        this.to = to;
        this.epoch = epoch;
        this.savedAtNanos = job.services().monotonicNanos();
        IngestionState.of(job.record()).reverted().forEach(done::add);
    }

    /** Reverts, stores that it has, and then fences out the reverts of earlier attempts. */
    Promise<Unit> run() {
        Span all = TenantKeys.span(plan.destination());
        return job.control()
                .ranges()
                .descriptors(all)
                .flatMap(ranges ->
                        Workers.forEach(pieces(all, ranges), Ranges.CONCURRENCY, this::revertPiece))
                .flatMap(reverted -> save())
                .flatMap(saved -> fence(job.control(), plan.destination(), epoch + 1));
    }

    /** {@link BulkKv#fence(TenantId, long)}, for many ranges at once. */
    static Promise<Unit> fence(ControlContext context, TenantId tenant, long epoch) {
        Span all = TenantKeys.span(tenant);
        return context.ranges()
                .descriptors(all)
                .flatMap(ranges -> Workers.forEach(
                        ranges,
                        Ranges.CONCURRENCY,
                        range -> context.bulk().fence(all.intersection(range.span()), epoch)));
    }

    private List<Span> pieces(Span all, List<RangeDescriptor> ranges) {
        TreeSet<Key> borders = new TreeSet<>();
        ranges.forEach(range -> borders.add(range.span().start()));
        List<Span> pieces = done.missing(all).stream()
                .flatMap(gap -> SpanSet.cut(gap, borders).stream())
                .toList();
        report(pieces.size());
        return pieces;
    }

    private Promise<Unit> revertPiece(Span piece) {
        return forgetInstances(piece)
                .andThen(() -> Async.pages(piece, this::revertPage))
                .then(reverted -> report(rangesLeft - 1));
    }

    /**
     * A former primary still has the rows of its SQL servers. Their descriptor leases and job
     * claims would count until they expire.
     */
    private Promise<Unit> forgetInstances(Span piece) {
        Span instances = SystemTables.sqlInstances(plan.destination());
        return piece.contains(instances.start())
                ? job.control().bulk().removeAll(instances, epoch)
                : Promise.done();
    }

    private Promise<Optional<Span>> revertPage(Span span) {
        // An initial scan copies only the rows that are live at its time.
        Timestamp historyFrom = plan.isFailback() ? Timestamp.ZERO : plan.start();
        return job.control().bulk().revertPage(span, to, historyFrom, epoch).flatMap(rest -> {
            done.add(new Span(span.start(), rest.map(Span::start).orElse(span.end())));
            return saveIfDue().map(_ -> rest);
        });
    }

    private Promise<Unit> saveIfDue() {
        boolean isDue = job.services().monotonicNanos() - savedAtNanos >= SAVE_INTERVAL.toNanos();
        return isDue ? save() : Promise.done();
    }

    private Promise<Unit> save() {
        savedAtNanos = job.services().monotonicNanos();
        List<Span> reverted = done.spans();
        return Ingestions.checkpoint(job, state -> state.withReverted(reverted)).unit();
    }

    private void report(int left) {
        rangesLeft = left;
        job.services().measured(new ReplicationMeasurement.Reverting(job.id(), left));
    }
}
