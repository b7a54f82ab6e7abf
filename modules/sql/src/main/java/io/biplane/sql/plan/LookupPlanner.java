package io.biplane.sql.plan;

import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Turns a hash join into one that looks rows up, if one side is narrowed and an index finds the
 * other side's rows by keys of the join. There are no row counts to ask.
 *
 * <p>That side is planned again as if the keys were given, so it uses indexes, shards and regions
 * as any query does. A negative {@link Scalar.Argument} stands for a key meanwhile.
 */
final class LookupPlanner {
    private final BiFunction<Rel, List<Scalar>, PlanNode> planner;
    private final List<Scalar.Call> equalities;

    /** @param equalities the comparison that each key of the join comes from */
    LookupPlanner(BiFunction<Rel, List<Scalar>, PlanNode> planner, List<Scalar.Call> equalities) {
        this.planner = planner;
        this.equalities = equalities;
    }

    /**
     * {@code planned}, or what does the same with fewer rows read.
     *
     * @param leftOnly the conditions that the left side was planned with
     */
    PlanNode improve(
            Rel.Join join, PlanNode.Join planned, List<Scalar> leftOnly, List<Scalar> rightOnly) {
        if (planned.isNullAware() || planned.kind() == Rel.JoinKind.FULL || !planned.isHash()) {
            return planned;
        }
        PlanNode.Side left = planned.left();
        PlanNode.Side right = planned.right();
        if (isNarrow(left.input())) {
            return lookup(left, join.right(), right, rightOnly)
                    .map(found -> joined(planned.kind(), left, found, planned.condition()))
                    .orElse(planned);
        }
        boolean isInner =
                planned.kind() == Rel.JoinKind.INNER || planned.kind() == Rel.JoinKind.CROSS;
        if (!isInner || !isNarrow(right.input())) {
            return planned;
        }
        List<Scalar> moved = Rels.columns(join).stream()
                .map(column -> Rels.exchanged(column, left.width(), right.width()))
                .toList();
        Optional<Scalar> condition =
                planned.condition().map(both -> Rels.exchanged(both, left.width(), right.width()));
        return lookup(right, join.left(), left, leftOnly)
                .<PlanNode>map(found -> new PlanNode.Project(
                        joined(planned.kind(), right, found, condition), moved))
                .orElse(planned);
    }

    private static PlanNode joined(
            Rel.JoinKind kind, PlanNode.Side few, PlanNode.Side found, Optional<Scalar> condition) {
        return new PlanNode.LookupJoin(new PlanNode.Join(kind, few, found, condition, false));
    }

    /** {@code side} with a plan that reads only the rows which {@code few} names. */
    private Optional<PlanNode.Side> lookup(
            PlanNode.Side few, Rel rel, PlanNode.Side side, List<Scalar> conditions) {
        if (!isOfOneTable(rel)
                || PlanNodes.scan(side.input())
                        .filter(scan -> scan.constraint().isPoints(scan.index().keyLength()))
                        .isPresent()) {
            return Optional.empty();
        }
        List<Scalar> all = new ArrayList<>(conditions);
        for (int i = 0; i < equalities.size(); i++) {
            Scalar key = few.keys().get(i);
            if (!Scalars.any(key, Scalars::isVolatile)) {
                all.add(new Scalar.Call(
                        equalities.get(i).function(),
                        List.of(side.keys().get(i), new Scalar.Argument(~i, key.type(), ""))));
            }
        }
        PlanNode plan = planner.apply(rel, all);
        return PlanNodes.scan(plan)
                .filter(LookupPlanner::isSearchedByKeys)
                .map(_ -> new PlanNode.Side(bound(plan, few.keys()), side.width(), side.keys()));
    }

    private static boolean isOfOneTable(Rel rel) {
        return rel instanceof Rel.Table
                || ((rel instanceof Rel.Filter || rel instanceof Rel.Project)
                        && isOfOneTable(Rels.inputs(rel).getFirst()));
    }

    /** A region or a shard alone leaves too many rows for each key. */
    private static boolean isSearchedByKeys(PlanNode.Scan scan) {
        return scan.constraint().arms().stream()
                .allMatch(arm -> IntStream.range(
                                scan.index().firstSearched(), arm.equalities().size())
                        .anyMatch(i -> arm.equalities().get(i).scalars().stream()
                                .anyMatch(LookupPlanner::usesKey)));
    }

    private static boolean usesKey(Scalar scalar) {
        return Scalars.any(
                scalar, node -> node instanceof Scalar.Argument argument && argument.index() < 0);
    }

    /** Puts the keys into the scan's constraint. No filter needs them: the join compares them. */
    private static PlanNode bound(PlanNode node, List<Scalar> keys) {
        if (node instanceof PlanNode.Project(PlanNode input, List<Scalar> columns)) {
            return new PlanNode.Project(bound(input, keys), columns);
        }
        if (node instanceof PlanNode.IndexJoin join) {
            return new PlanNode.IndexJoin(
                    bound(join.input(), keys), join.table(), withoutKeys(join.filter()));
        }
        if (node instanceof PlanNode.Filter(PlanNode input, Scalar condition)) {
            PlanNode below = bound(input, keys);
            return withoutKeys(Optional.of(condition))
                    .<PlanNode>map(rest -> new PlanNode.Filter(below, rest))
                    .orElse(below);
        }
        PlanNode.Scan scan = (PlanNode.Scan) node;
        return new PlanNode.Scan(
                scan.index(),
                scan.constraint()
                        .map(value -> Rels.mapArguments(
                                value, one -> one.index() < 0 ? keys.get(~one.index()) : one)),
                withoutKeys(scan.filter()),
                false,
                Optional.empty(),
                false);
    }

    private static Optional<Scalar> withoutKeys(Optional<Scalar> filter) {
        return filter.map(all -> Scalars.conjuncts(all).stream()
                        .filter(condition -> !usesKey(condition))
                        .toList())
                .filter(rest -> !rest.isEmpty())
                .map(Scalars::conjunction);
    }

    /** Whether something says that not all of a table is read. */
    private static boolean isNarrow(PlanNode node) {
        return switch (node) {
            case PlanNode.Scan scan ->
                !scan.constraint().isAll() || scan.limit().isPresent();
            case PlanNode.IndexJoin _,
                    PlanNode.LookupJoin _,
                    PlanNode.Project _,
                    PlanNode.ProjectSet _,
                    PlanNode.Filter _,
                    PlanNode.Distinct _,
                    PlanNode.Group _ -> isNarrow(PlanNodes.inputs(node).getFirst());
            case PlanNode.Take _, PlanNode.Values _, PlanNode.WithScan _, PlanNode.WorkScan _ ->
                true;
            case PlanNode _ -> false;
        };
    }
}
