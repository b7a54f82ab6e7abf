package io.biplane.sql.change;

import io.biplane.base.key.Key;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The parent's side of a foreign key. A referenced value is identified by the key of its entry in
 * the parent's unique index.
 */
@NullMarked
final class ReferencedRows {
    private final Reference reference;
    private final StoredIndex index;
    /** For each key column of the index, its position in a child row and in a parent row. */
    private final int[] inChild;

    private final int[] inParent;

    ReferencedRows(Reference reference, StoredTable parent) {
        this.reference = reference;
        this.index = reference.isToPrimaryKey()
                ? parent.primary()
                : parent.secondary()
                        .get(reference
                                .parent()
                                .indexes()
                                .indexOf(reference.uniqueIndex().orElseThrow()));
        List<Integer> childOrdinals = reference.childOrdinals();
        List<Integer> parentOrdinals = reference.parentOrdinals();
        this.inChild = new int[index.keyLength()];
        this.inParent = new int[index.keyLength()];
        for (int i = 0; i < inChild.length; i++) {
            inParent[i] = index.keyOrdinal(i);
            inChild[i] = childOrdinals.get(parentOrdinals.indexOf(inParent[i]));
        }
    }

    StoredIndex index() {
        return index;
    }

    /** What a child row references; empty if a column is NULL. */
    Optional<Key> ofChild(Object[] row) {
        return key(row, inChild);
    }

    /** The same for a row that is written or validated; 23503 if MATCH FULL forbids its NULLs. */
    Optional<Key> requiredBy(Object[] row) {
        Optional<Key> key = ofChild(row);
        if (key.isEmpty() && reference.key().isMatchFull()) {
            for (int ordinal : inChild) {
                if (row[ordinal] != Null.NULL) {
                    throw Violations.partlyNull(reference).toException();
                }
            }
        }
        return key;
    }

    /** What a parent row provides; empty if a column is NULL. */
    Optional<Key> ofParent(Object[] row) {
        return key(row, inParent);
    }

    private Optional<Key> key(Object[] row, int[] ordinals) {
        KeyWriter writer = new KeyWriter(index.prefix());
        for (int i = 0; i < ordinals.length; i++) {
            if (row[ordinals[i]] == Null.NULL) {
                return Optional.empty();
            }
            index.append(writer, i, row[ordinals[i]]);
        }
        return Optional.of(writer.toKey());
    }
}
