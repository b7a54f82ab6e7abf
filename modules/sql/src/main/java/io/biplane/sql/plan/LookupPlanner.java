package io.biplane.sql.plan;

import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns a join into one that looks rows up, if all of a table stood on its right, keys of the join
 * are the table's primary key, and the left side is narrowed. There are no row counts to ask.
 */
final class LookupPlanner {
    private LookupPlanner() {}

    /** {@code node}, or what does the same with fewer rows read. */
    static PlanNode improve(PlanNode node) {
        if (node instanceof PlanNode.Filter filter) {
            return new PlanNode.Filter(improve(filter.input()), filter.condition());
        }
        if (!(node instanceof PlanNode.Join join)
                || join.isNullAware()
                || join.kind() == Rel.JoinKind.FULL
                || !((join.right().input() instanceof PlanNode.Once once
                                ? once.input()
                                : join.right().input())
                        instanceof PlanNode.Scan scan)
                || !isWhole(scan)
                || !isNarrow(join.left().input())) {
            return node;
        }
        return lookup(join, scan)
                .<PlanNode>map(lookup -> new PlanNode.LookupJoin(join, scan, lookup))
                .orElse(node);
    }

    private static boolean isWhole(PlanNode.Scan scan) {
        boolean isPrimary = scan.index().name().equals(scan.index().table().primaryKeyName());
        return isPrimary && scan.constraint().isAll() && scan.limit().isEmpty();
    }

    /** Whether something says that not all of a table is read. */
    private static boolean isNarrow(PlanNode node) {
        if (node instanceof PlanNode.Scan scan) {
            return !scan.constraint().isAll() || scan.limit().isPresent();
        }
        if (node instanceof PlanNode.IndexJoin join) {
            return isNarrow(join.input());
        }
        if (node instanceof PlanNode.LookupJoin join) {
            return isNarrow(join.join().left().input());
        }
        if (node instanceof PlanNode.Project project) {
            return isNarrow(project.input());
        }
        if (node instanceof PlanNode.Filter filter) {
            return isNarrow(filter.input());
        }
        return node instanceof PlanNode.Take
                || node instanceof PlanNode.Values
                || node instanceof PlanNode.WithScan
                || node instanceof PlanNode.WorkScan;
    }

    /** For each key column of the scan, which key of the join is it; empty if one is none. */
    private static Optional<List<Integer>> lookup(PlanNode.Join join, PlanNode.Scan scan) {
        List<Integer> lookup = new ArrayList<>();
        for (int i = 0; i < scan.index().keyLength(); i++) {
            int ordinal = scan.index().keyOrdinal(i);
            int found = -1;
            for (int key = 0; key < join.right().keys().size(); key++) {
                Scalar scalar = join.right().keys().get(key);
                if (scalar instanceof Scalar.Column column && column.index() == ordinal) {
                    found = key;
                }
            }
            if (found < 0) {
                return Optional.empty();
            }
            lookup.add(found);
        }
        return Optional.of(lookup);
    }
}
