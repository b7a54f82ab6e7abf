package io.biplane.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Walks over {@link PlanNode} trees. */
final class PlanNodes {
    private PlanNodes() {}

    /** What the locking clauses in a tree lock. */
    static List<PlanNode.Locked> locked(PlanNode node) {
        List<PlanNode.Locked> locked = new ArrayList<>();
        if (node instanceof PlanNode.Lock lock) {
            locked.addAll(lock.tables());
        }
        inputs(node).forEach(input -> locked.addAll(locked(input)));
        return locked;
    }

    /** The scan of a plan that only filters and projects the rows of one table. */
    static Optional<PlanNode.Scan> scan(PlanNode node) {
        return switch (node) {
            case PlanNode.Scan scan -> Optional.of(scan);
            case PlanNode.IndexJoin _, PlanNode.Filter _, PlanNode.Project _, PlanNode.Once _ ->
                scan(inputs(node).getFirst());
            case PlanNode _ -> Optional.empty();
        };
    }

    /** The nodes whose rows {@code node} takes, in the order it is written in. */
    static List<PlanNode> inputs(PlanNode node) {
        return switch (node) {
            case PlanNode.IndexJoin join -> List.of(join.input());
            case PlanNode.LookupJoin join -> List.of(join.join().left().input());
            case PlanNode.Filter filter -> List.of(filter.input());
            case PlanNode.Project project -> List.of(project.input());
            case PlanNode.Group group -> List.of(group.input());
            case PlanNode.Distinct(PlanNode input) -> List.of(input);
            case PlanNode.Sort sort -> List.of(sort.input());
            case PlanNode.Take take -> List.of(take.input());
            case PlanNode.Lock lock -> List.of(lock.input());
            case PlanNode.Single(PlanNode input) -> List.of(input);
            case PlanNode.WriteTimes times -> List.of(times.input());
            case PlanNode.ProjectSet set -> List.of(set.input());
            case PlanNode.Window window -> List.of(window.input());
            case PlanNode.Append(PlanNode left, PlanNode right) -> List.of(left, right);
            case PlanNode.Match match -> List.of(match.left(), match.right());
            case PlanNode.With with -> List.of(with.definition(), with.body());
            case PlanNode.Recursion recursion -> List.of(recursion.initial(), recursion.step());
            case PlanNode.Once(PlanNode input) -> List.of(input);
            case PlanNode.Apply apply -> List.of(apply.left(), apply.right().input());
            case PlanNode.Join join -> List.of(join.left().input(), join.right().input());
            case PlanNode.Values _,
                    PlanNode.Scan _,
                    PlanNode.SystemScan _,
                    PlanNode.WithScan _,
                    PlanNode.WorkScan _ -> List.of();
        };
    }
}
