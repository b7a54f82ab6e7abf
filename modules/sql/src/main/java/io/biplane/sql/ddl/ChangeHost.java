package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.admin.DroppedData;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.KvTransaction;

import org.jspecify.annotations.NullMarked;

import java.util.function.Function;

/**
 * Where a {@link SchemaChanger} runs: in a job, in a session without a cluster, or within the
 * transaction that has created the table.
 */
@NullMarked
public interface ChangeHost extends ChunkHost {
    /**
     * How far a change has come.
     *
     * @param fraction from 0 to 1
     * @param cursor where a backfill continues; empty for its start
     * @param isPublished whether the change can no longer be canceled
     */
    record Progress(double fraction, String status, byte[] cursor, boolean isPublished) {}

    /**
     * Commits {@code writes} to the catalog together with the progress, and tries again after
     * conflicts. Fails if the job was paused, canceled or adopted.
     */
    Promise<Unit> step(Progress progress, Function<KvTransaction, Promise<Unit>> writes);

    /** The cursor of the last step. */
    byte[] cursor();

    /** Whether a step has published the change. */
    boolean isPublished();

    /** Runs {@code body} on one snapshot, and again if that has to move. */
    <T> Promise<T> read(Function<KvTransaction, Promise<T>> body);

    /**
     * Completes when no SQL server uses a descriptor that was replaced before the call, nor any
     * transaction one of these tables.
     */
    Promise<Unit> awaitLeases(TableRelease tables);

    /**
     * A pass over a table in one phase.
     *
     * @param isBackfill false for a validation, which only reads the table's padding
     * @param rowsEnd rows from this key on need no backfill
     */
    record Pass(StoredTable table, Progress progress, boolean isBackfill, Key rowsEnd) {}

    /** Runs a pass on the nodes that hold a large table. False if the table is small. */
    default Promise<Boolean> distribute(Pass pass) {
        return Promise.ready(false);
    }

    DroppedData dropped();
}
