package io.biplane.sql.plan;

import java.util.ArrayList;
import java.util.List;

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

    /** The nodes whose rows {@code node} takes, in the order it is written in. */
    static List<PlanNode> inputs(PlanNode node) {
        if (node instanceof PlanNode.IndexJoin join) {
            return List.of(join.input());
        }
        if (node instanceof PlanNode.LookupJoin join) {
            return List.of(join.join().left().input());
        }
        if (node instanceof PlanNode.Filter filter) {
            return List.of(filter.input());
        }
        if (node instanceof PlanNode.Project project) {
            return List.of(project.input());
        }
        if (node instanceof PlanNode.Group group) {
            return List.of(group.input());
        }
        if (node instanceof PlanNode.Distinct distinct) {
            return List.of(distinct.input());
        }
        if (node instanceof PlanNode.Sort sort) {
            return List.of(sort.input());
        }
        if (node instanceof PlanNode.Take take) {
            return List.of(take.input());
        }
        if (node instanceof PlanNode.Lock lock) {
            return List.of(lock.input());
        }
        if (node instanceof PlanNode.Single single) {
            return List.of(single.input());
        }
        if (node instanceof PlanNode.ProjectSet set) {
            return List.of(set.input());
        }
        if (node instanceof PlanNode.Window window) {
            return List.of(window.input());
        }
        if (node instanceof PlanNode.Append append) {
            return List.of(append.left(), append.right());
        }
        if (node instanceof PlanNode.Match match) {
            return List.of(match.left(), match.right());
        }
        if (node instanceof PlanNode.With with) {
            return List.of(with.definition(), with.body());
        }
        if (node instanceof PlanNode.Recursion recursion) {
            return List.of(recursion.initial(), recursion.step());
        }
        if (node instanceof PlanNode.Once once) {
            return List.of(once.input());
        }
        if (node instanceof PlanNode.Apply apply) {
            return List.of(apply.left(), apply.right().input());
        }
        return node instanceof PlanNode.Join join
                ? List.of(join.left().input(), join.right().input())
                : List.of();
    }
}
