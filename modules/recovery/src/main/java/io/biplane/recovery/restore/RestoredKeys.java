package io.biplane.recovery.restore;

import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.Constraints;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The foreign keys of restored tables. A key can only reference a table of the same restore: the
 * rows of any other table are of another time.
 */
@NullMarked
final class RestoredKeys {
    private RestoredKeys() {}

    /** Fails if one of {@code tables}, by their ids in the backup, references another table. */
    static void checkComplete(CatalogSnapshot backup, Set<Long> tables) {
        for (long id : tables) {
            TableDescriptor table = backup.table(id).orElseThrow();
            for (Constraint.ForeignKey key : table.constraints().foreignKeys()) {
                if (!tables.contains(key.tableId())) {
                    String parent = backup.table(key.tableId())
                            .map(found -> "\"" + found.name() + "\"")
                            .orElse(key.tableId() + ", which is not in the backup");
                    throw SqlError.of(
                                    SqlState.UNCATEGORIZED,
                                    "cannot restore table \"" + table.name()
                                            + "\" without referenced table " + parent)
                            .hint("Restore both tables, or drop constraint \"" + key.name()
                                    + "\" by restoring WITH skip_missing_foreign_keys.")
                            .toException();
                }
            }
        }
    }

    /**
     * {@code table} without the keys to tables that are not restored.
     *
     * @param ids the new id of each restored object, by its id in the backup
     */
    static TableDescriptor rewrite(TableDescriptor table, Map<Long, Long> ids) {
        Constraints kept = table.constraints()
                .without(one -> one instanceof Constraint.ForeignKey key
                        && !ids.containsKey(key.tableId()));
        return table.toBuilder()
                .constraints(kept.withTableIds(id -> Objects.requireNonNull(ids.get(id))))
                .build();
    }
}
