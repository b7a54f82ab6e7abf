package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.change.ChangeExecutor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The result of the query of CREATE TABLE AS.
 *
 * @param rowIds gives the keys of the rows
 */
@NullMarked
public record CopiedRows(
        List<BoundStatement.Output> outputs, List<Object[]> rows, LongSupplier rowIds) {
    /** Buffers the descriptor and the rows, so both appear at once or not at all. */
    Promise<?> create(ObjectStatement.CreateTableAs create, CatalogEdit edit) {
        TableDescriptor model = edit.session()
                .locks()
                .created(
                        TableDefinitions.describe(
                                create, ViewStatements.columns(outputs, create.columns())),
                        List.of());
        return edit.place(ObjectType.TABLE, create)
                .then(place -> place.ifPresent(free -> {
                    // The query may have run by an older version of an enum.
                    TableDescriptor table = ObjectLinks.withTypes(
                            ColumnObjects.of(edit).resolved(free.holding(model)),
                            kind -> edit.catalog()
                                    .table(kind.id())
                                    .map(ObjectLinks::enumOf)
                                    .orElseThrow(
                                            () -> SqlError.restart("a type was dropped meanwhile")
                                                    .toException()));
                    edit.create(free, table);
                    StoredTable stored = edit.store().stored(table);
                    Set<Key> keys = new TreeSet<>();
                    for (Object[] values : rows) {
                        Object[] row = create.key().isPresent() ? values : withRowId(values);
                        checkKey(table, row);
                        Key key = stored.key(row);
                        if (!keys.add(key)) {
                            throw ChangeExecutor.duplicate(stored, key).toException();
                        }
                        edit.transaction().put(key, stored.value(row));
                    }
                }));
    }

    private static void checkKey(TableDescriptor table, Object[] row) {
        for (int ordinal : table.keyOrdinals()) {
            if (row[ordinal] == Null.NULL) {
                throw new SqlException(
                        SqlState.NOT_NULL_VIOLATION,
                        "null value in column \"" + table.column(ordinal).name()
                                + "\" violates not-null constraint");
            }
        }
    }

    private Object[] withRowId(Object[] values) {
        Object[] row = Arrays.copyOf(values, values.length + 1);
        row[values.length] = rowIds.getAsLong();
        return row;
    }
}
