package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.change.Backfill;
import io.biplane.sql.change.ConstraintValidator;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.exec.TxnPriority;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The passes over a table's rows in one phase of a schema change. A backfill is a series of
 * ordinary transactions, one per chunk, so it is serializable with the clients' writes. It yields
 * in conflicts: a chunk that loses is halved, and only a chunk of one row takes a lock.
 */
@NullMarked
final class RowPasses {
    /** Most rows of a chunk, and rows between checkpoints. Our choice. */
    private static final int CHUNK_ROWS = 1_000;

    /** Conflicts in a row after which the attempt fails, and the job resumes later. */
    private static final int CONFLICTS_MAX = 100;

    private static final int CURSOR_FORMAT = 1;
    private static final RowLock SHARED = new RowLock(RowLock.Strength.SHARED, RowLock.Wait.BLOCK);

    private final ChangeHost host;
    private final Key tenantPrefix;
    private final StoredTable stored;
    private final PendingChange change;
    private final ChangeHost.Progress progress;
    private final Backfill backfill;

    private int chunkRows = CHUNK_ROWS;
    private int conflicts;
    private long rowsDone;
    private long rowsAtCheckpoint;

    /** @param progress of the phase */
    RowPasses(
            ChangeHost host,
            Key tenantPrefix,
            TableDescriptor table,
            ChangeHost.Progress progress) {
        this.host = host;
        this.tenantPrefix = tenantPrefix;
        this.stored = new StoredTable(tenantPrefix, table);
        this.change = table.change().orElseThrow();
        this.progress = progress;
        this.backfill = new Backfill(stored, new BackfillSequences(host.eval()).eval());
    }

    /** Runs the backfill from its last checkpoint. */
    Promise<Unit> backfill() {
        if (!backfill.isNeeded()) {
            return Promise.done();
        }
        Key start = stored.primary().prefix();
        byte[] cursor = host.cursor();
        if (cursor.length > 0) {
            ByteReader in = new ByteReader(cursor);
            in.version(CURSOR_FORMAT);
            rowsDone = in.varint();
            rowsAtCheckpoint = rowsDone;
            start = start.append(in.varBytes());
        }
        return backfillFrom(start);
    }

    /** Rows beyond today's last one are written by servers that know the change. */
    private Promise<Unit> backfillFrom(Key start) {
        return host.read(transaction -> lastKey(transaction, stored.primary().span()))
                .flatMap(last -> last.isEmpty() || last.get().compareTo(start) < 0
                        ? Promise.done()
                        : chunks(new Span(start, last.get().next())))
                .flatMap(done -> backfill.fillsColumns()
                        ? all((rows, transaction) ->
                                Promise.ready(rows.stream().allMatch(backfill::isFilled)))
                        : Promise.ready(true))
                .flatMap(isFilled -> isFilled
                        ? Promise.done()
                        : backfillFrom(stored.primary().prefix()));
    }

    private static Promise<Optional<Key>> lastKey(KvTransaction transaction, Span span) {
        return Async.loop(
                span,
                rest -> transaction
                        .scan(rest, 1, true)
                        .map(page -> page.rows().isEmpty() && page.resume().isPresent()
                                ? Async.again(page.resume().get())
                                : Async.end(
                                        page.rows().stream().findFirst().map(ScanPage.Pair::key))));
    }

    private Promise<Unit> chunks(Span all) {
        return Async.pages(all, this::writeChunk);
    }

    private Promise<Optional<Span>> writeChunk(Span rest) {
        return host.write(
                        chunkRows == 1 ? TxnPriority.NORMAL : TxnPriority.LOW,
                        transaction -> chunk(transaction, rest))
                .flatMap(this::onWritten)
                .recover(SqlError.class, error -> onFailed(error, rest));
    }

    /**
     * It reads the descriptor, so the chunk of a superseded attempt cannot commit in a later phase.
     */
    private Promise<ScanPage> chunk(KvTransaction transaction, Span rest) {
        boolean isLocking = chunkRows == 1;

        return transaction
                .get(List.of(stored.guardKey()))
                .then(values -> SchemaChanger.checkStill(
                        values.get(0).map(DescriptorCodec::decode), change))
                .flatMap(values -> isLocking
                        ? transaction.scan(rest, 1, false, SHARED)
                        : transaction.scan(rest, chunkRows, false))
                .flatMap(page -> {
                    if (page.resume().isEmpty()) {
                        chunkRows = Math.max(1, Math.min(chunkRows, page.rows().size()));
                    }
                    return host.work(page.rows().size())
                            .flatMap(worked -> backfill.write(page.rows(), transaction))
                            .map(written -> page);
                });
    }

    private Promise<Optional<Span>> onWritten(ScanPage page) {
        conflicts = 0;
        chunkRows = Math.min(CHUNK_ROWS, 2 * chunkRows);
        rowsDone += page.rows().size();
        if (page.resume().isEmpty() || rowsDone - rowsAtCheckpoint < CHUNK_ROWS) {
            return Promise.ready(page.resume());
        }
        rowsAtCheckpoint = rowsDone;
        // Without the tenant's prefix, because a replicated job continues under another one.
        byte[] next = page.resume().get().start().bytes();
        byte[] cursor = new ByteWriter(32)
                .u8(CURSOR_FORMAT)
                .varint(rowsDone)
                .varBytes(Arrays.copyOfRange(next, stored.primary().prefix().length(), next.length))
                .toBytes();
        String status = progress.status() + ": " + rowsDone + " rows done";
        return host.step(
                        new ChangeHost.Progress(
                                progress.fraction(), status, cursor, progress.isPublished()),
                        transaction -> Promise.done())
                .map(saved -> page.resume());
    }

    private Promise<Optional<Span>> onFailed(SqlError error, Span rest) {
        if (!error.isRetryable() || ++conflicts == CONFLICTS_MAX) {
            return Promise.failed(error);
        }
        chunkRows = Math.max(1, chunkRows / 2);
        return Promise.ready(Optional.of(rest));
    }

    /** Checks the new constraints; fails with 23502, 23503 or 23514. */
    Promise<Unit> validate(CatalogSnapshot catalog) {
        TableDescriptor table = stored.descriptor();
        List<ConstraintValidator> validators = change.validated().stream()
                .filter(table.constraints()::has)
                .map(name -> new ConstraintValidator(tenantPrefix, catalog, table, name))
                .toList();
        if (validators.isEmpty() && change.notNull().isEmpty()) {
            return Promise.done();
        }
        return all((rows, transaction) -> {
                    rows.forEach(row -> Backfill.checkNotNull(table, row));
                    return Async.each(validators, one -> one.check(rows, transaction, host.eval()))
                            .map(_ -> true);
                })
                .unit();
    }

    /** Whether all pages pass. They are of one snapshot, so that no row can move past the scan. */
    private Promise<Boolean> all(BiFunction<List<Object[]>, KvTransaction, Promise<Boolean>> test) {
        return host.read(transaction ->
                Async.loop(stored.primary().span(), rest -> testPage(test, transaction, rest)));
    }

    private Promise<Async.Turn<Span, Boolean>> testPage(
            BiFunction<List<Object[]>, KvTransaction, Promise<Boolean>> test,
            KvTransaction transaction,
            Span rest) {
        return transaction
                .scan(rest, CHUNK_ROWS, false)
                .flatMap(page -> host.work(page.rows().size())
                        .andThen(() -> test.apply(
                                page.rows().stream()
                                        .map(pair -> stored.row(pair.key(), pair.value()))
                                        .toList(),
                                transaction))
                        .map(passes -> passes && page.resume().isPresent()
                                ? Async.again(page.resume().get())
                                : Async.end(passes)));
    }
}
