package io.biplane.recovery.backup;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.Coverage;
import io.biplane.recovery.format.DataFile;
import io.biplane.recovery.format.Manifest;
import io.biplane.recovery.format.Metadata;
import io.biplane.recovery.progress.Checkpoints;
import io.biplane.recovery.progress.SpanSet;
import io.biplane.recovery.progress.Workers;
import io.biplane.settings.registry.ByteSize;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.job.JobContext;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** One attempt at a backup: it exports the spans that are not done, then writes the manifest. */
final class BackupRun {
    private static final Setting<ByteSize> FILE_SIZE =
            Setting.bytes("bulkio.backup.file_size", SettingScope.APPLICATION);

    /**
     * Caps the setting. Our choice: simulated tables are small, and a file is a unit of progress.
     */
    private static final int FILE_BYTES_MAX = 2 << 20;

    private final JobContext job;
    private final BackupPlan plan;
    private final BackupCollection collection;
    private final BackupState state;
    private final int fileBytes;

    /** A part of a table that lay in one range when the attempt began. */
    private record Piece(long tableId, Span span) {}

    BackupRun(JobContext job, BackupPlan plan, BackupCollection collection, BackupState state) {
        this.job = job;
        this.plan = plan;
        this.collection = collection;
        this.state = state;
        long wanted = FILE_SIZE.in(job.control().server().settings()).count();
        this.fileBytes = (int) Math.max(1, Math.min(wanted, FILE_BYTES_MAX));
    }

    Promise<Unit> run() {
        return pieces().flatMap(pieces -> {
            Checkpoints checkpoints = new Checkpoints(job, pieces.size(), state::encode);
            return Workers.forEach(pieces, piece -> export(piece, checkpoints))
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
                        for (Span missing : state.missing(coverage.span(table))) {
                            SpanSet.cut(missing, borders)
                                    .forEach(span -> pieces.add(new Piece(table, span)));
                        }
                    }
                    return pieces;
                });
    }

    /** Writes a piece as files of about {@link #fileBytes}, one after the other. */
    private Promise<Unit> export(Piece piece, Checkpoints checkpoints) {
        return Async.pages(
                piece.span(),
                span -> exportFile(piece.tableId(), span)
                        .flatMap(rest -> checkpoints.step(rest.isEmpty()).map(_ -> rest)));
    }

    /** Writes the start of a span as one file; returns the rest of the span. */
    private Promise<Optional<Span>> exportFile(long tableId, Span span) {
        List<KeyVersion> versions = new ArrayList<>();
        return fill(span, plan.window(tableId), versions).flatMap(rest -> {
            Span covered = new Span(span.start(), rest.map(Span::start).orElse(span.end()));
            return write(tableId, covered, versions)
                    .then(file -> state.finish(covered, file))
                    .map(_ -> rest);
        });
    }

    /** Adds pages to {@code versions} until they fill a file; returns the rest of the span. */
    private Promise<Optional<Span>> fill(
            Span span, BulkKv.Window window, List<KeyVersion> versions) {
        record Rest(Span span, int roomBytes) {}
        return Async.<Rest, Optional<Span>>loop(
                new Rest(span, fileBytes),
                rest -> job.control()
                        .bulk()
                        .exportPage(
                                rest.span(), window, Math.min(rest.roomBytes(), BulkKv.PAGE_BYTES))
                        .map(page -> {
                            state.onExport(page);
                            versions.addAll(page.versions());
                            int left = rest.roomBytes()
                                    - page.versions().stream()
                                            .mapToInt(KeyVersion::bytes)
                                            .sum();
                            return page.resume().isPresent() && left > 0
                                    ? Async.again(new Rest(page.resume().get(), left))
                                    : Async.end(page.resume());
                        }));
    }

    private Promise<Optional<DataFile>> write(long tableId, Span span, List<KeyVersion> versions) {
        if (versions.isEmpty()) {
            return Promise.ready(Optional.empty());
        }
        byte[] content = DataFile.encode(versions);
        Counts counts = Counts.of(
                versions, plan.coverage().span(tableId).start(), plan.primaryIndex(tableId));
        DataFile file = new DataFile(DataFile.digest(content), tableId, span, counts);
        return job.work(counts.cpuNanos())
                .flatMap(worked -> collection
                        .write(state.folder(), file, content)
                        .map(written -> Optional.of(file)));
    }

    private Promise<Manifest> manifest() {
        Coverage coverage = plan.coverage();
        BulkKv.Window window =
                new BulkKv.Window(plan.start(), plan.end(), plan.hasRevisionHistory());
        return MetadataExport.read(
                        job.control().bulk(), Metadata.spans(coverage), window, state::onExport)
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
