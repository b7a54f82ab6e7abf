package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.change.Backfill;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.exec.TxnPriority;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * Backfills a span as a series of ordinary transactions, one per chunk, so it is serializable with
 * the clients' writes. It yields in conflicts: a chunk that loses is halved, and only a chunk of
 * one row takes a lock.
 */
@NullMarked
public final class BackfillChunks {
    /** Most rows of a chunk. Our choice. */
    static final int ROWS_MAX = 1_000;

    /** Conflicts in a row after which the attempt fails, and the job resumes later. */
    private static final int CONFLICTS_MAX = 100;

    private static final RowLock SHARED = new RowLock(RowLock.Strength.SHARED, RowLock.Wait.BLOCK);

    private final ChunkHost host;
    private final StoredTable stored;
    private final Backfill backfill;

    private int chunkRows = ROWS_MAX;
    private int conflicts;

    /** @param stored has a pending change */
    public BackfillChunks(ChunkHost host, StoredTable stored) {
        this.host = host;
        this.stored = stored;
        this.backfill = new Backfill(stored, new BackfillSequences(host.eval()).eval());
    }

    public Backfill backfill() {
        return backfill;
    }

    /** Writes the first chunk of a span. The result has its rows, none after a conflict. */
    public Promise<ScanPage> next(Span rest) {
        return host.write(
                        chunkRows == 1 ? TxnPriority.NORMAL : TxnPriority.LOW,
                        transaction -> chunk(transaction, rest))
                .then(_ -> {
                    conflicts = 0;
                    chunkRows = Math.min(ROWS_MAX, 2 * chunkRows);
                })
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
                        values.get(0).map(DescriptorCodec::decode),
                        stored.descriptor().change().orElseThrow()))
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

    private Promise<ScanPage> onFailed(SqlError error, Span rest) {
        if (!error.isRetryable() || ++conflicts == CONFLICTS_MAX) {
            return Promise.failed(error);
        }
        chunkRows = Math.max(1, chunkRows / 2);
        return Promise.ready(new ScanPage(List.of(), Optional.of(rest)));
    }
}
