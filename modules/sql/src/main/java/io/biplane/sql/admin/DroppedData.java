package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;

/**
 * Arranges, in the transaction that drops an object, that its rows are cleared after
 * {@code gc.ttlseconds}.
 */
@NullMarked
public interface DroppedData {
    /** Without a cluster there are no jobs, and the rows stay. */
    DroppedData KEPT = new DroppedData() {};

    /** Called while the catalog still has the table. */
    default Promise<?> table(KvTransaction transaction, QualifiedName name, long id) {
        return Promise.done();
    }

    /** Likewise for all tables of a database. */
    default Promise<?> database(KvTransaction transaction, String name, List<Long> tables) {
        return Promise.done();
    }

    default void index(KvTransaction transaction, TableDescriptor table, long id, String name) {}

    /**
     * Moves the zone configurations of secondary indexes to the indexes that replace them.
     *
     * @param newIds by the ids of the old indexes
     */
    default Promise<?> replaced(KvTransaction transaction, long tableId, Map<Long, Long> newIds) {
        return Promise.done();
    }
}
