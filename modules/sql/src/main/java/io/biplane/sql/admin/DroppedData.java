package io.biplane.sql.admin;

import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.Promise;

import org.jspecify.annotations.NullMarked;

import java.util.SortedMap;

/**
 * Arranges, in the transaction that drops an object, that its rows are cleared after
 * {@code gc.ttlseconds}.
 */
@NullMarked
public interface DroppedData {
    /** Without a cluster there are no jobs, and the rows stay. */
    DroppedData KEPT = new DroppedData() {
        @Override
        public Promise<?> tables(KvTransaction transaction, SortedMap<Long, QualifiedName> tables) {
            return Promise.ready(true);
        }

        @Override
        public void index(
                KvTransaction transaction, TableDescriptor table, IndexDescriptor index) {}
    };

    /**
     * Called while the catalog still has the tables.
     *
     * @param tables by id
     */
    Promise<?> tables(KvTransaction transaction, SortedMap<Long, QualifiedName> tables);

    void index(KvTransaction transaction, TableDescriptor table, IndexDescriptor index);
}
