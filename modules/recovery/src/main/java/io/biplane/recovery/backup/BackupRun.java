package io.biplane.recovery.backup;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.async.Workers;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.format.Coverage;
import io.biplane.recovery.format.Manifest;
import io.biplane.recovery.format.Metadata;
import io.biplane.recovery.progress.Checkpoints;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.rpc.JobNodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** One attempt at a backup: it exports the spans that are not done, then writes the manifest. */
final class BackupRun {
    /** A first file of this size hands its piece to another node. Our choice: worth a call. */
    private static final int SPREAD_BYTES = 1 << 20;

    private final JobContext job;
    private final BackupPlan plan;
    private final BackupCollection collection;
    private final BackupState state;
    private final FileExport local;

    /** What is left of the pieces that the coordinator does not write itself. */
    private final List<Piece> large = new ArrayList<>();

    /** A part of a table that lay in one range when the attempt began. */
    private record Piece(long tableId, Span span) {}

    BackupRun(JobContext job, BackupPlan plan, BackupCollection collection, BackupState state) {
        this.job = job;
        this.plan = plan;
        this.collection = collection;
        this.state = state;
        this.local = new FileExport(job.control(), plan, collection, state.folder());
    }

    Promise<Unit> run() {
        return pieces().flatMap(pieces -> {
            Checkpoints checkpoints = new Checkpoints(job, pieces.size(), state::encode);
            return Workers.forEach(pieces, piece -> export(piece, checkpoints))
                    .andThen(() -> spread(checkpoints))
                    .flatMap(exported -> manifest())
                    .then(manifest -> state.beginCompleting())
                    // The checkpoint fails if the job may no longer complete the backup.
                    .flatMap(manifest -> checkpoints
                            .save()
                            .flatMap(saved -> collection
                                    .complete(new Layer(state.folder(), manifest))
                                    .unit()));
        });
    }

    private Promise<List<Piece>> pieces() {
        Coverage coverage = plan.coverage();
        return job.control()
                .ranges()
                .descriptors(TenantKeys.tables(coverage.tenant()))
                .map(ranges -> {
                    TreeSet<Key> borders = new TreeSet<>();
                    ranges.forEach(range -> borders.add(range.span().start()));
                    List<Piece> pieces = new ArrayList<>();
                    for (long table : coverage.tables()) {
                        plan.exported(table).stream()
                                .flatMap(span -> state.missing(span).stream())
                                .flatMap(missing -> SpanSet.cut(missing, borders).stream())
                                .forEach(span -> pieces.add(new Piece(table, span)));
                    }
                    return pieces;
                });
    }

    /** Writes a piece as files, one after the other, until the backup proves to be large. */
    private Promise<Unit> export(Piece piece, Checkpoints checkpoints) {
        if (!large.isEmpty()) {
            large.add(piece);
            return Promise.done();
        }
        return Async.pages(
                piece.span(),
                span -> local.export(piece.tableId(), span)
                        .flatMap(file -> finish(span, file, checkpoints).map(rest -> {
                            if (rest.isPresent() && file.bytes() >= SPREAD_BYTES) {
                                large.add(new Piece(piece.tableId(), rest.get()));
                                return Optional.empty();
                            }
                            return rest;
                        })));
    }

    /** Has the leaseholders write the rest of the large pieces. */
    private Promise<Unit> spread(Checkpoints checkpoints) {
        if (large.isEmpty()) {
            return Promise.done();
        }
        return JobNodes.find(job.control(), BackupService.NAME)
                .flatMap(nodes -> nodes.run(
                        large,
                        piece -> piece.span().start(),
                        (piece, node) -> Async.pages(
                                piece.span(),
                                span -> node.call(BackupService.request(
                                                job.control().user(),
                                                plan,
                                                state.folder(),
                                                piece.tableId(),
                                                span))
                                        .flatMap(reply -> finish(
                                                span,
                                                FileExport.Result.read(reply),
                                                checkpoints)))));
    }

    /** Records the file at the start of a span; returns the rest of the span. */
    private Promise<Optional<Span>> finish(
            Span span, FileExport.Result result, Checkpoints checkpoints) {
        state.onExport(result.gcThreshold());
        state.finish(FileExport.covered(span, result.rest()), result.file());
        return checkpoints.step(result.rest().isEmpty()).map(_ -> result.rest());
    }

    private Promise<Manifest> manifest() {
        Coverage coverage = plan.coverage();
        BulkKv.Window window =
                new BulkKv.Window(plan.start(), plan.end(), plan.hasRevisionHistory());
        return MetadataExport.read(
                        job.control().bulk(),
                        Metadata.spans(coverage),
                        window,
                        page -> state.onExport(page.gcThreshold()))
                .map(rows -> new Manifest(
                        job.id(),
                        coverage,
                        plan.previous(),
                        plan.start(),
                        plan.end(),
                        plan.hasRevisionHistory()
                                ? Optional.of(plan.start().max(state.gcThreshold()))
                                : Optional.empty(),
                        state.files(),
                        MetadataExport.covered(rows, coverage)));
    }
}
