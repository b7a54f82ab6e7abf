package io.biplane.sql.change;

import io.biplane.base.key.Key;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.plan.DerivedColumns;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * The parent's side of a foreign key. A referenced value is identified as in {@link UniqueValues}.
 */
@NullMarked
final class ReferencedRows {
    private final Reference reference;
    private final StoredIndex index;
    private final UniqueValues values;
    private final Optional<Scalar> shard;
    private final EvalContext eval;
    /** For each referenced column, its position in a child row and in a parent row. */
    private final int[] inChild;

    private final int[] inParent;

    ReferencedRows(
            Reference reference, StoredTable parent, DerivedColumns derived, EvalContext eval) {
        this.reference = reference;
        this.eval = eval;
        this.index = reference.isToPrimaryKey()
                ? parent.primary()
                : parent.secondary()
                        .get(reference
                                .parent()
                                .indexes()
                                .indexOf(reference.uniqueIndex().orElseThrow()));
        this.shard = derived.computed().stream()
                .filter(set -> index.bucketCount() > 0
                        && set.ordinal() == index.keyOrdinal(index.firstInPartition()))
                .map(PhysicalPlan.Set::value)
                .findFirst();
        this.inChild =
                reference.childOrdinals().stream().mapToInt(Integer::intValue).toArray();
        this.inParent =
                reference.parentOrdinals().stream().mapToInt(Integer::intValue).toArray();
        this.values = UniqueValues.of(
                index,
                index.isUniqueAcrossRegions()
                        && !reference.parentOrdinals().contains(index.keyOrdinal(0)),
                eval);
    }

    UniqueValues values() {
        return values;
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
        Object[] parent = new Object[index.table().columns().size()];
        for (int i = 0; i < ordinals.length; i++) {
            if (row[ordinals[i]] == Null.NULL) {
                return Optional.empty();
            }
            parent[inParent[i]] = row[ordinals[i]];
        }
        if (values.isAnywhere()) {
            parent[index.keyOrdinal(0)] = index.partitions().getFirst().region();
        }
        shard.ifPresent(value -> parent[index.keyOrdinal(index.firstInPartition())] =
                eval.evaluator(value).evaluate(parent, eval));
        return Optional.of(index.key(parent));
    }
}
