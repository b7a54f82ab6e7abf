package io.biplane.sql.plan;

import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.relation.Rel.SortKey;

import java.util.List;
import java.util.Optional;

/** Decides whether a scan's key order, forwards or backwards, already is the order asked for. */
final class KeyOrder {
    private KeyOrder() {}

    /** {@code node}, turned round if need be, when it delivers rows ordered by {@code keys}. */
    static Optional<PlanNode> tryOrder(PlanNode node, List<SortKey> keys) {
        if (node instanceof PlanNode.Project project) {
            return Required.keysBelow(keys, project.columns())
                    .flatMap(below -> tryOrder(project.input(), below))
                    .map(input -> new PlanNode.Project(input, project.columns()));
        }
        if (node instanceof PlanNode.IndexJoin join) {
            return tryOrder(join.input(), keys)
                    .map(input -> new PlanNode.IndexJoin(input, join.table(), join.filter()));
        }
        if (!(node instanceof PlanNode.Scan scan)) {
            return Optional.empty();
        }
        boolean isReverse = isReverse(scan, keys);
        if (!isKeyOrder(scan, keys, isReverse)) {
            return Optional.empty();
        }
        return Optional.of(new PlanNode.Scan(
                scan.index(),
                scan.constraint(),
                scan.filter(),
                isReverse,
                scan.limit(),
                scan.spansRegions()));
    }

    /** The direction that the first column which is not fixed asks for. */
    private static boolean isReverse(PlanNode.Scan scan, List<SortKey> keys) {
        for (SortKey key : keys) {
            for (int i = 0; i < scan.index().keyLength(); i++) {
                if (scan.index().keyOrdinal(i) == key.index() && !isFixed(scan, key.index())) {
                    return key.isDescending() != scan.index().isDescending(i);
                }
            }
        }
        return keys.get(0).isDescending();
    }

    /**
     * The sort keys must be key columns in order, all as the index has them or all the other way
     * round; columns that one value is fixed for may be left out or appear anywhere. Behind the
     * whole key nothing matters any more, unless NULLs let entries share it. NULLs stand before all
     * values.
     */
    private static boolean isKeyOrder(PlanNode.Scan scan, List<SortKey> keys, boolean isReverse) {
        StoredIndex index = scan.index();
        // Partitions are merged by the columns after the region.
        int next = scan.spansRegions() ? 1 : 0;
        for (SortKey key : keys) {
            if (isFixed(scan, key.index())) {
                continue;
            }
            while (next < index.keyLength() && isFixed(scan, index.keyOrdinal(next))) {
                next++;
            }
            if (next == index.keyLength()) {
                return index.isDistinct()
                        && (!scan.spansRegions() || index.isUniqueAcrossRegions());
            }
            boolean isDownwards = index.isDescending(next) != isReverse;
            boolean areNullsAside =
                    index.isNullable(next) && key.isNullsFirst() == key.isDescending();
            if (index.keyOrdinal(next) != key.index()
                    || key.isDescending() != isDownwards
                    || areNullsAside) {
                return false;
            }
            next++;
        }
        return true;
    }

    private static boolean isFixed(PlanNode.Scan scan, int ordinal) {
        if (!scan.constraint().others().isEmpty()) {
            return false;
        }
        List<KeyConstraint.Alternatives> equalities = scan.constraint().equalities();
        for (int i = 0; i < equalities.size(); i++) {
            if (scan.index().keyOrdinal(i) == ordinal) {
                return equalities.get(i).isSingle();
            }
        }
        return false;
    }
}
