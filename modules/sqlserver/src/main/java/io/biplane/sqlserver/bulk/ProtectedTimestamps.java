package io.biplane.sqlserver.bulk;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Protection;
import io.biplane.sql.exec.KvTransaction;

import java.util.List;

/**
 * Writes the records that hold garbage collection back. They lie among their owner's system tables,
 * so they commit atomically with a job's row.
 *
 * <p>The system cluster can protect any span, and a virtual cluster only its own.
 */
public final class ProtectedTimestamps {
    private ProtectedTimestamps() {}

    /**
     * Keeps the spans readable at and above {@code at}. That is certain if the transaction commits
     * within their TTL of {@code at}. Otherwise a later read may fail below the GC threshold.
     *
     * @param owner the virtual cluster whose transaction it is
     * @param id at least 0; replaces the owner's record with this id
     */
    public static void protect(
            KvTransaction transaction, TenantId owner, long id, Timestamp at, List<Span> spans) {
        transaction.put(Protection.key(owner, id), new Protection(at, spans).bytes());
    }

    /** Removes a record, if it exists. */
    public static void release(KvTransaction transaction, TenantId owner, long id) {
        transaction.delete(Protection.key(owner, id));
    }

    /** The span of the owner's records. */
    public static Span table(TenantId owner) {
        return Protection.records(owner);
    }
}
