package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.change.Backfill;
import io.biplane.sql.change.ConstraintValidator;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The passes over a table's rows in one phase of a schema change. */
@NullMarked
final class RowPasses {
    /** Rows of a page, and between checkpoints. */
    private static final int CHUNK_ROWS = BackfillChunks.ROWS_MAX;

    private static final int CURSOR_FORMAT = 1;

    private final ChangeHost host;
    private final Key tenantPrefix;
    private final StoredTable stored;
    private final PendingChange change;
    private final ChangeHost.Progress progress;
    private final Backfill backfill;
    private final BackfillChunks chunks;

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
        this.chunks = new BackfillChunks(host, stored);
        this.backfill = chunks.backfill();
    }

    /** Runs the backfill from its last checkpoint. */
    Promise<Unit> backfill() {
        if (!backfill.isNeeded()) {
            return Promise.done();
        }
        Key start = stored.primary().prefix();
        byte[] cursor = host.cursor();
        if (cursor.length > 0 && cursor[0] == CURSOR_FORMAT) {
            ByteReader in = new ByteReader(cursor);
            in.version(CURSOR_FORMAT);
            rowsDone = in.varint();
            rowsAtCheckpoint = rowsDone;
            start = start.append(in.varBytes());
        }
        return backfillFrom(start, true);
    }

    /** Rows beyond today's last one are written by servers that know the change. */
    private Promise<Unit> backfillFrom(Key start, boolean isFirst) {
        return host.read(transaction -> lastKey(transaction, stored.primary().span()))
                .map(last -> last.map(Key::next).orElse(Key.MIN))
                .flatMap(end -> (isFirst ? distribute(true, end) : Promise.ready(false))
                        .flatMap(isDone -> isDone || end.compareTo(start) <= 0
                                ? Promise.done()
                                : Async.pages(
                                        new Span(start, end),
                                        rest -> chunks.next(rest).flatMap(this::onWritten))))
                .flatMap(done -> backfill.fillsColumns()
                        ? all((rows, transaction) ->
                                Promise.ready(rows.stream().allMatch(backfill::isFilled)))
                        : Promise.ready(true))
                .flatMap(isFilled -> isFilled
                        ? Promise.done()
                        : backfillFrom(stored.primary().prefix(), false));
    }

    private Promise<Boolean> distribute(boolean isBackfill, Key rowsEnd) {
        return host.distribute(new ChangeHost.Pass(stored, progress, isBackfill, rowsEnd));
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

    private Promise<Optional<Span>> onWritten(ScanPage page) {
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
        return distribute(false, Key.MIN)
                .andThen(() -> all((rows, transaction) -> {
                    rows.forEach(row -> Backfill.checkNotNull(table, row));
                    return Async.each(validators, one -> one.check(rows, transaction, host.eval()))
                            .map(_ -> true);
                }))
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
