package io.biplane.sql.operator;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.KvTransaction;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;

/** Appends {@code crdb_internal_mvcc_timestamp} to whole rows of a table. */
@NullMarked
record WriteTimesOperator(Operator input, StoredTable table, KvTransaction transaction)
        implements Operator {
    @Override
    public Promise<RowBatch> next() {
        return input.next().flatMap(batch -> {
            // All reads of a batch are in flight at once.
            List<Promise<Object[]>> reads =
                    batch.rows().stream().map(this::withTime).toList();
            return Async.collect(reads, read -> read)
                    .map(rows -> new RowBatch(rows, batch.isLast()));
        });
    }

    private Promise<Object[]> withTime(Object[] row) {
        return transaction.writeTime(table.key(row)).map(at -> {
            Object[] wide = Arrays.copyOf(row, row.length + 1);
            wide[row.length] = at;
            return wide;
        });
    }
}
