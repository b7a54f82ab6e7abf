package io.biplane.sqlserver.backfill;

import io.biplane.base.async.Async;
import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.ddl.BackfillChunks;
import io.biplane.sql.ddl.ChunkHost;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.SchemaChangeJob;
import io.biplane.sqlserver.rpc.JobNodes;
import io.biplane.sqlserver.rpc.RpcService;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Backfills rows and copies padding, for the schema changes that any node coordinates. */
public final class BackfillService implements RpcService {
    static final String NAME = "backfill";

    /** Pages or chunks of one call. Our choice: up to a gigabyte, so a canceled job stops soon. */
    private static final int STEPS_MAX = 64;

    private final long rowNanos;

    /** @param rowNanos CPU time of decoding or encoding a row */
    public BackfillService(long rowNanos) {
        this.rowNanos = rowNanos;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isOfEveryTenant() {
        return true;
    }

    @Override
    public boolean isBackground() {
        return true;
    }

    @Override
    public Handler open(ControlContext context) {
        Writer writer = new Writer(context);
        return request -> request.equals(JobNodes.PING)
                ? Promise.ready(JobNodes.PING)
                : new Call(context, writer, BackfillTask.read(new ByteReader(request.array())))
                        .run()
                        .map(done -> Bytes.wrap(done.write().toBytes()))
                        .recover(
                                SqlError.class,
                                error -> Promise.failed(SchemaChangeJob.withDetail(error)));
    }

    /**
     * Writes one pair of padding at a time, which leaves the disks room for heartbeats. Source:
     * {@code kv.bulk_io_write.concurrent_addsstable_requests}.
     */
    private static final class Writer {
        private final ControlContext context;
        private Promise<Unit> turn = Promise.done();

        Writer(ControlContext context) {
            this.context = context;
        }

        Promise<Unit> put(ScanPage.Pair pair) {
            Promise<Unit> written =
                    turn.andThen(() -> Transactions.run(context.kv(), transaction -> {
                        transaction.put(pair.key(), pair.value());
                        return Promise.done();
                    }));
            turn = written.recover(Problem.class, _ -> Promise.done());
            return written;
        }
    }

    private final class Call implements ChunkHost {
        private final ControlContext context;
        private final Writer writer;
        private final BackfillTask task;
        private final BackfillChunks chunks;
        private final List<PaddingCopy> copies;
        private int steps;
        private long bytes;

        Call(ControlContext context, Writer writer, BackfillTask task) {
            this.writer = writer;
            this.context = context;
            this.task = task;
            StoredTable table =
                    new StoredTable(TenantKeys.prefix(context.server().tenant()), task.table());
            this.chunks = new BackfillChunks(this, table);
            this.copies = PaddingCopy.of(table, task.relativeSizes());
        }

        /** With padding, the rows that lie between what was copied of it follow. */
        Promise<BackfillTask.Done> run() {
            Promise<Key> end = task.hasPadding()
                    ? Async.loop(task.span(), this::copyPage).flatMap(this::backfillBelow)
                    : backfillBelow(task.span().end());
            return end.map(key -> new BackfillTask.Done(key, bytes));
        }

        private Promise<Async.Turn<Span, Key>> copyPage(Span rest) {
            BulkKv.Window now = BulkKv.Window.at(context.server().clock().now());
            return context.bulk().exportPage(rest, now, BulkKv.PAGE_BYTES).flatMap(page -> {
                List<ScanPage.Pair> writes = new ArrayList<>();
                page.versions().stream()
                        .filter(version -> Padding.isKey(version.key()))
                        .forEach(padding -> copy(padding, writes));
                Optional<Span> next = page.resume().filter(_ -> ++steps < STEPS_MAX);
                if (next.isEmpty()) {
                    copies.forEach(copy -> copy.flush().ifPresent(writes::add));
                }
                return Async.each(writes, writer::put)
                        .map(_ -> next.isPresent()
                                ? Async.again(next.get())
                                : Async.end(page.covered().end()));
            });
        }

        private void copy(KeyVersion padding, List<ScanPage.Pair> writes) {
            bytes += padding.bytes();
            copies.forEach(copy -> copy.add(padding).ifPresent(writes::add));
            if (task.isBackfill() && chunks.backfill().rewritesRows()) {
                writes.add(new ScanPage.Pair(padding.key(), padding.value().orElseThrow()));
            }
        }

        /** Returns the key up to which it has come. */
        private Promise<Key> backfillBelow(Key end) {
            return task.rowsBelow(end)
                    .map(rows -> Async.<Span, Key>loop(
                            rows, rest -> chunks.next(rest).map(chunk -> after(chunk, end))))
                    .orElseGet(() -> Promise.ready(end));
        }

        private Async.Turn<Span, Key> after(ScanPage chunk, Key end) {
            chunk.rows()
                    .forEach(row -> bytes += row.key().length() + DeclaredLength.of(row.value()));
            if (chunk.resume().isEmpty()) {
                return Async.end(end);
            }
            Span rest = chunk.resume().get();
            return task.hasPadding() || chunk.rows().isEmpty() || ++steps < STEPS_MAX
                    ? Async.again(rest)
                    : Async.end(rest.start());
        }

        @Override
        public <T> Promise<T> write(
                TxnPriority priority, Function<KvTransaction, Promise<T>> body) {
            KvTransaction transaction = context.kv().begin(TxnOptions.EXPLICIT);
            transaction.setPriority(priority);
            return transaction.commitAfter(body);
        }

        @Override
        public Promise<Unit> work(int rows) {
            context.server().services().charge(rows * rowNanos);
            return context.timers().sleep(Duration.ZERO);
        }

        @Override
        public EvalContext eval() {
            return SchemaChangeJob.eval(context.server(), task.createdAtNanos());
        }
    }
}
