package io.biplane.sql.plan;

import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
                .<PlanNode>map(lookup -> lookupJoin(join, scan, lookup))
                .orElse(node);
    }

    /** The shard of a hash-sharded key becomes one more key of the join. */
    private static PlanNode.LookupJoin lookupJoin(
            PlanNode.Join join, PlanNode.Scan scan, List<Integer> lookup) {
        StoredIndex index = scan.index();
        Stream<Integer> region = index.firstDeclared() == index.firstSearched()
                        && !index.partitions().isEmpty()
                ? key(join, index.keyOrdinal(0)).stream()
                : Stream.empty();
        if (index.bucketCount() == 0) {
            return new PlanNode.LookupJoin(
                    join, scan, Stream.concat(region, lookup.stream()).toList());
        }
        int shard = index.keyOrdinal(index.firstInPartition());
        Scalar given = ComputedKeys.over(
                ComputedKeys.shard(index),
                index,
                lookup.stream().map(join.left().keys()::get).toList());
        Scalar held = new Scalar.Column(
                shard, SqlType.INT8, index.table().column(shard).name());
        return new PlanNode.LookupJoin(
                new PlanNode.Join(
                        join.kind(),
                        withKey(join.left(), given),
                        withKey(join.right(), held),
                        join.condition(),
                        false),
                scan,
                Stream.concat(
                                Stream.concat(
                                        region, Stream.of(join.left().keys().size())),
                                lookup.stream())
                        .toList());
    }

    private static PlanNode.Side withKey(PlanNode.Side side, Scalar key) {
        return new PlanNode.Side(
                side.input(),
                side.width(),
                Stream.concat(side.keys().stream(), Stream.of(key)).toList());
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

    /**
     * For each declared key column of the scan, which key of the join is it; empty if one is none.
     */
    private static Optional<List<Integer>> lookup(PlanNode.Join join, PlanNode.Scan scan) {
        List<Integer> lookup = new ArrayList<>();
        for (int i = scan.index().firstDeclared(); i < scan.index().keyLength(); i++) {
            Optional<Integer> found = key(join, scan.index().keyOrdinal(i));
            if (found.isEmpty()) {
                return Optional.empty();
            }
            lookup.add(found.get());
        }
        return Optional.of(lookup);
    }

    /** The last key of the join that is a column of its right side. */
    private static Optional<Integer> key(PlanNode.Join join, int ordinal) {
        for (int key = join.right().keys().size() - 1; key >= 0; key--) {
            if (join.right().keys().get(key) instanceof Scalar.Column column
                    && column.index() == ordinal) {
                return Optional.of(key);
            }
        }
        return Optional.empty();
    }
}
