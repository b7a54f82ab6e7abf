package io.biplane.recovery.restore;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.async.Workers;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.collection.Chain;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.DataFile;
import io.biplane.recovery.format.Versions;
import io.biplane.recovery.progress.Checkpoints;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.rpc.JobNodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One attempt at writing a restore's data. Tables are cut at the start of every file of every
 * layer. Each piece merges the files that overlap it, and ingests the rows that were live at the
 * restore's time.
 */
final class Ingestion {
    private final JobContext job;
    private final RestorePlan plan;
    private final BackupCollection collection;
    private final Chain chain;
    private final RestoreState state;
    private final CatalogSnapshot catalog;

    private record Piece(RestoredSpan target, List<SharedFile> files) {
        Span span() {
            return target.span();
        }
    }

    /** A file that is read once, and kept until the last piece that needs it has taken its part. */
    private final class SharedFile {
        private final Layer layer;
        private final DataFile file;
        private Optional<Promise<List<KeyVersion>>> content = Optional.empty();
        private int readerCount;

        SharedFile(Layer layer, DataFile file) {
            this.layer = layer;
            this.file = file;
        }

        Promise<List<KeyVersion>> take(Span span) {
            Promise<List<KeyVersion>> read = content.orElseGet(() -> collection
                    .data(layer, file)
                    .flatMap(versions ->
                            job.work(file.counts().cpuNanos()).map(worked -> versions)));
            content = --readerCount > 0 ? Optional.of(read) : Optional.empty();
            return read.map(versions -> Versions.within(versions, span));
        }
    }

    /** @param catalog of the source at the restore's time */
    Ingestion(
            JobContext job,
            RestorePlan plan,
            BackupCollection collection,
            Chain chain,
            RestoreState state,
            CatalogSnapshot catalog) {
        this.catalog = catalog;
        this.job = job;
        this.plan = plan;
        this.collection = collection;
        this.chain = chain;
        this.state = state;
    }

    Promise<Unit> run() {
        TreeMap<Long, List<SharedFile>> filesByTable = filesByTable();
        List<Piece> pieces = new ArrayList<>();
        plan.tableIds(state.firstTableId())
                .forEach((table, newId) -> pieces.addAll(
                        pieces(table, newId, filesByTable.getOrDefault(table, List.of()))));
        Checkpoints checkpoints = new Checkpoints(job, pieces.size(), state::encode);
        TreeSet<Key> starts = RestoreRanges.starts(
                plan.tables().stream()
                        .flatMap(table -> filesByTable.getOrDefault(table, List.of()).stream())
                        .map(shared -> shared.file)
                        .toList(),
                job.control().server().nodes().members().size());
        if (!starts.isEmpty()) {
            return spread(pieces, starts, checkpoints);
        }
        return Workers.forEach(
                pieces,
                piece -> ingest(piece).flatMap(counts -> {
                    state.finish(piece.span(), counts);
                    return checkpoints.step(true);
                }));
    }

    /** A table starts again in a layer if the one before it lacks the table. */
    private TreeMap<Long, List<SharedFile>> filesByTable() {
        TreeMap<Long, List<SharedFile>> files = new TreeMap<>();
        for (Layer layer : chain.layers()) {
            files.keySet().retainAll(layer.manifest().coverage().tables());
            for (DataFile file : layer.manifest().files()) {
                files.computeIfAbsent(file.tableId(), id -> new ArrayList<>())
                        .add(new SharedFile(layer, file));
            }
        }
        return files;
    }

    /** The pieces of a table that have data and are not done. */
    private List<Piece> pieces(long table, long newId, List<SharedFile> files) {
        Span span = chain.last().manifest().coverage().span(table);
        Key target = TenantKeys.table(plan.target(), newId);
        TreeSet<Key> borders = new TreeSet<>();
        files.forEach(shared -> borders.add(shared.file.span().start()));
        TreeMap<Key, Piece> byStart = new TreeMap<>();
        for (Span missing : state.missing(span)) {
            for (Span part : SpanSet.cut(missing, borders)) {
                byStart.put(
                        part.start(),
                        new Piece(
                                new RestoredSpan(part, span.start(), target, indexIds(table)),
                                new ArrayList<>()));
            }
        }
        for (SharedFile shared : files) {
            Span covered = shared.file.span();
            for (Piece piece : byStart.subMap(covered.start(), covered.end()).values()) {
                piece.files().add(shared);
                shared.readerCount++;
            }
        }
        return byStart.values().stream()
                .filter(piece -> !piece.files().isEmpty())
                .toList();
    }

    private List<Long> indexIds(long tableId) {
        TableDescriptor table = catalog.table(tableId).orElseThrow();
        return Stream.concat(
                        Stream.of(table.primaryIndexId()),
                        table.indexes().stream().map(IndexDescriptor::id))
                .toList();
    }

    private Promise<Counts> ingest(Piece piece) {
        List<List<KeyVersion>> parts = new ArrayList<>();
        return Workers.forEach(piece.files(), file -> file.take(piece.span()).then(parts::add))
                .andThen(() -> piece.target().ingest(job.control().bulk(), parts, plan.time()));
    }

    /** Has the leaseholder of each new range restore that range's pieces, in order. */
    private Promise<Unit> spread(List<Piece> pieces, TreeSet<Key> starts, Checkpoints checkpoints) {
        TreeMap<Key, List<Piece>> byRange = new TreeMap<>();
        pieces.forEach(piece -> byRange.computeIfAbsent(
                        starts.floor(piece.span().start()), _ -> new ArrayList<>())
                .add(piece));
        List<List<Piece>> ranges = List.copyOf(byRange.values());
        Function<List<Piece>, Key> firstKey = range -> range.getFirst().target().start();
        Promise<Unit> split = state.isSpread()
                ? Promise.done()
                : job.control()
                        .ranges()
                        .spread(
                                ranges.stream().map(firstKey).toList(),
                                job.control().server().clock().now())
                        .then(_ -> state.beginSpreading())
                        .andThen(checkpoints::save);
        return split.andThen(() -> JobNodes.find(job.control(), RestoreService.NAME))
                .flatMap(nodes -> nodes.run(
                                ranges,
                                firstKey,
                                (range, node) -> restore(range, node, checkpoints))
                        // An earlier attempt's request must not write into a published table.
                        .andThen(() -> nodes.callAll(RestoreService.drain(job.id()))));
    }

    private Promise<Unit> restore(List<Piece> range, JobNodes.Node node, Checkpoints checkpoints) {
        return Async.pages(0, index -> {
            Piece piece = range.get(index);
            Optional<Integer> next = Optional.of(index + 1).filter(later -> later < range.size());
            List<SharedFile> needed =
                    next.map(later -> range.get(later).files()).orElse(List.of());
            List<RestoreService.Source> sources = piece.files().stream()
                    .map(shared -> new RestoreService.Source(
                            shared.layer.path(shared.file), shared.file, needed.contains(shared)))
                    .toList();
            return node.call(RestoreService.request(
                            job.id(), job.control().user(), plan, piece.target(), sources))
                    .then(reply -> state.finish(piece.span(), Counts.read(reply)))
                    .andThen(() -> checkpoints.step(true))
                    .map(_ -> next);
        });
    }
}
