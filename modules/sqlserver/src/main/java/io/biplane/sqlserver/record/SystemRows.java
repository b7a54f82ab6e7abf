package io.biplane.sqlserver.record;

import io.biplane.base.id.TenantId;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Defines system tables in SQL's row encoding. Their columns are never NULL. */
@NullMarked
final class SystemRows {
    record Column(String name, SqlType type) {}

    private SystemRows() {}

    static Column number(String name) {
        return new Column(name, SqlType.INT8);
    }

    static Column text(String name) {
        return new Column(name, SqlType.STRING);
    }

    static Column bytes(String name) {
        return new Column(name, SqlType.BYTES);
    }

    /**
     * A table whose first {@code keyColumns} columns are its primary key. A column's id is its
     * position, so new columns go last.
     */
    static StoredTable table(
            TenantId tenant, long id, String name, int keyColumns, Column... columns) {
        List<ColumnDescriptor> described = IntStream.range(0, columns.length)
                .mapToObj(i -> new ColumnDescriptor(
                        i + 1,
                        columns[i].name(),
                        columns[i].type(),
                        false,
                        false,
                        Optional.empty()))
                .toList();
        return new StoredTable(
                TenantKeys.prefix(tenant),
                new TableDescriptor(
                        id,
                        1,
                        name,
                        described,
                        IntStream.range(0, keyColumns).boxed().toList()));
    }

    /** Fails with XX001 if a newer release wrote the row. */
    static void checkFormat(StoredTable table, Object format, long newest) {
        if ((Long) format > newest) {
            throw new SqlException(
                    SqlState.DATA_CORRUPTED,
                    "a row of system." + table + " has format " + format
                            + ", and this release reads up to " + newest);
        }
    }
}
