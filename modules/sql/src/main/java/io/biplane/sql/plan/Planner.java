package io.biplane.sql.plan;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.sql.ast.Query.SetOperator;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.rewrite.RewriteRule;
import io.biplane.sql.rewrite.Rewriter;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Makes physical plans. One planner per statement; its state is the count of its work and its
 * {@link Repetition}.
 */
public final class Planner {
    private static final EnumSet<RewriteRule> ALL_RULES = EnumSet.allOf(RewriteRule.class);

    private final Key tenantPrefix;
    private final Rewriter rewriter;
    private final Set<RewriteRule> rules;
    private final Repetition repetition = new Repetition();
    private int nodeCount;

    private Planner(Key tenantPrefix, Set<RewriteRule> rules) {
        this.tenantPrefix = tenantPrefix;
        this.rewriter = Rewriter.with(rules);
        this.rules = rules;
    }

    /** The plan of a bound statement in the keyspace below {@code tenantPrefix}. */
    public static PhysicalPlan plan(Binder.Result bound, Key tenantPrefix) {
        return plan(bound, tenantPrefix, ALL_RULES);
    }

    /** The same with some rules only; the plan's rows do not depend on them. */
    public static PhysicalPlan plan(Binder.Result bound, Key tenantPrefix, Set<RewriteRule> rules) {
        Planner planner = new Planner(tenantPrefix, rules);
        PhysicalPlan.Action action = planner.action(bound.statement());
        return new PhysicalPlan(
                action,
                bound.statement().outputs(),
                bound.parameterTypes(),
                ChangePlanner.tables(bound.statement(), bound.tables()),
                planner.nodeCount);
    }

    private PhysicalPlan.Action action(BoundStatement statement) {
        if (statement instanceof BoundStatement.Select select) {
            return PhysicalPlan.Read.of(plan(rewriter.rewrite(select.rel())));
        }
        if (statement instanceof BoundStatement.With with) {
            return new PhysicalPlan.With(
                    with.steps().stream()
                            .map(step -> new PhysicalPlan.Step(step.id(), action(step.statement())))
                            .toList(),
                    action(with.body()));
        }
        return new ChangePlanner(tenantPrefix, rewriter, this::plan, this::counted)
                .plan((BoundStatement.Change) statement);
    }

    private StoredTable stored(TableDescriptor table) {
        return new StoredTable(tenantPrefix, table);
    }

    /** A scalar that becomes part of the plan. */
    private Scalar counted(Scalar scalar) {
        nodeCount += Scalars.size(scalar);
        return scalar;
    }

    private List<Scalar> counted(List<Scalar> scalars) {
        return scalars.stream().map(this::counted).toList();
    }

    private PlanNode plan(Rel rel) {
        return plan(rel, List.of());
    }

    private PlanNode plan(Rel rel, List<Scalar> conditions) {
        return plan(rel, conditions, Required.NOTHING);
    }

    /**
     * The plan of {@code rel} restricted by {@code conditions} on its columns; of what is
     * {@code required} as much as costs nothing.
     */
    private PlanNode plan(Rel rel, List<Scalar> conditions, Required required) {
        nodeCount++;
        if (rel instanceof Rel.Filter filter) {
            List<Scalar> all = new ArrayList<>(Scalars.conjuncts(filter.predicate()));
            all.addAll(conditions);
            if (!rules.contains(RewriteRule.PUSH_FILTER)) {
                return filtered(plan(filter.input()), all);
            }
            return plan(filter.input(), all, required);
        }
        if (reusesRows()) {
            Optional<PlanNode> reused = reused(rel, conditions);
            if (reused.isPresent()) {
                return reused.get();
            }
        }
        if (rel instanceof Rel.Table table) {
            return scan(table.table(), conditions, required);
        }
        if (rel instanceof Rel.Join join) {
            return join(join, conditions);
        }
        if (rel instanceof Rel.Project project && canMoveBelow(project, conditions)) {
            List<Scalar> below = conditions.stream()
                    .map(c -> Scalars.over(c, project.columns()))
                    .toList();
            PlanNode input = plan(project.input(), below, required.below(project));
            return IndexPlanner.project(input, counted(project.columns()));
        }
        if (rel instanceof Rel.Apply apply) {
            boolean isRepeated =
                    repetition.isActive() || !apply.passing().arguments().isEmpty();
            return new ApplyPlanner(this::plan, this::counted)
                    .plan(
                            apply,
                            () -> repetition.within(isRepeated, () -> plan(apply.right())),
                            conditions);
        }
        if (rel instanceof Rel.SetOperation operation) {
            Map<Boolean, List<Scalar>> byStaying = conditions.stream()
                    .collect(Collectors.partitioningBy(
                            condition -> tellsEqualsApart(operation, condition)));
            return filtered(setOperation(operation, byStaying.get(false)), byStaying.get(true));
        }
        if (rel instanceof Rel.With with) {
            repetition.define(with);
            return new PlanNode.With(
                    with.id(), plan(with.definition()), plan(with.body(), conditions));
        }
        return conditions.isEmpty()
                ? planWhole(rel, required)
                : filtered(planWhole(rel, Required.NOTHING), conditions);
    }

    private boolean reusesRows() {
        return repetition.isActive() && rules.contains(RewriteRule.REUSE_ROWS);
    }

    private PlanNode join(Rel.Join join, List<Scalar> conditions) {
        if (reusesRows() && repetition.prefersExchange(join, conditions)) {
            return plan(Rels.exchanged(join), conditions);
        }
        PlanNode planned = new JoinPlanner(
                        this::plan,
                        this::heldSide,
                        this::counted,
                        rules.contains(RewriteRule.HASH_JOIN))
                .plan(join, conditions);
        return rules.contains(RewriteRule.LOOKUP_JOIN) ? LookupPlanner.improve(planned) : planned;
    }

    /** The right side of a join, which is kept for all runs if it is the same in each. */
    private PlanNode heldSide(Rel rel, List<Scalar> conditions) {
        return reusesRows() && repetition.isInvariant(rel, conditions)
                ? once(rel, conditions)
                : plan(rel, conditions);
    }

    private PlanNode once(Rel rel, List<Scalar> conditions) {
        PlanNode input = repetition.within(false, () -> plan(rel, conditions));
        return input instanceof PlanNode.Once ? input : new PlanNode.Once(input);
    }

    /**
     * A plan for one of many runs that reuses the rows of the first; empty if none applies at this
     * node.
     */
    private Optional<PlanNode> reused(Rel rel, List<Scalar> conditions) {
        boolean passesConditions = rel instanceof Rel.Join
                || rel instanceof Rel.Project
                || rel instanceof Rel.SetOperation
                || rel instanceof Rel.With;
        if (passesConditions
                || rel instanceof Rel.Values
                || !repetition.isInvariant(rel, List.of())) {
            return Optional.empty();
        }
        if (rel instanceof Rel.Table table) {
            return Repetition.probe(rel, conditions)
                    .filter(probe -> !isNarrowedByArguments(table.table(), conditions))
                    .map(this::plan);
        }
        return Optional.of(Repetition.probe(rel, conditions)
                .map(this::plan)
                .orElseGet(() -> filtered(once(rel, List.of()), conditions)));
    }

    /** Whether an index finds the rows for the arguments, so that no run reads the others. */
    private boolean isNarrowedByArguments(TableDescriptor table, List<Scalar> conditions) {
        if (table.isSystem()) {
            return false;
        }
        IndexPlanner indexes = new IndexPlanner(stored(table), UnaryOperator.identity());
        List<Scalar> local = conditions.stream()
                .filter(condition -> !Repetition.hasArgument(condition))
                .toList();
        return !indexes.constraint(conditions).equals(indexes.constraint(local));
    }

    /** A value that is another one each time must be computed once. */
    private static boolean canMoveBelow(Rel.Project project, List<Scalar> conditions) {
        return conditions.isEmpty()
                || project.columns().stream()
                        .noneMatch(column -> Scalars.any(column, Scalars::isVolatile));
    }

    private static boolean tellsEqualsApart(Rel.SetOperation operation, Scalar condition) {
        boolean comparesRows = operation.kind().operator() != SetOperator.UNION
                || !operation.kind().isAll();
        return comparesRows
                && Scalars.any(
                        condition,
                        node -> node instanceof Scalar.Column
                                && node.type().kind().hasEqualVariants());
    }

    /** The conditions hold or fail for equal rows of both sides alike. */
    private PlanNode setOperation(Rel.SetOperation operation, List<Scalar> conditions) {
        PlanNode left = plan(operation.left(), conditions);
        PlanNode right = plan(operation.right(), conditions);
        if (operation.kind().operator() != SetOperator.UNION) {
            return new PlanNode.Match(operation.kind(), left, right);
        }
        PlanNode all = new PlanNode.Append(left, right);
        return operation.kind().isAll() ? all : new PlanNode.Distinct(all);
    }

    private PlanNode filtered(PlanNode input, List<Scalar> conditions) {
        return conditions.isEmpty()
                ? input
                : new PlanNode.Filter(input, counted(Scalars.conjunction(conditions)));
    }

    private PlanNode planWhole(Rel rel, Required required) {
        if (rel instanceof Rel.Values values) {
            return new PlanNode.Values(values.rows().stream().map(this::counted).toList());
        }
        if (rel instanceof Rel.Project project) {
            return IndexPlanner.project(plan(project.input()), counted(project.columns()));
        }
        if (rel instanceof Rel.Group group) {
            return new PlanNode.Group(
                    plan(group.input()), counted(group.keys()), group.aggregates());
        }
        if (rel instanceof Rel.Distinct distinct) {
            return new PlanNode.Distinct(plan(distinct.input()));
        }
        if (rel instanceof Rel.Lock lock) {
            return new PlanNode.Lock(
                    plan(lock.input(), List.of(), required),
                    lock.tables().stream()
                            .map(of -> new PlanNode.Locked(stored(of.table()), of.key(), of.lock()))
                            .toList(),
                    Optional.empty());
        }
        if (rel instanceof Rel.Single single) {
            return new PlanNode.Single(plan(single.input()));
        }
        if (rel instanceof Rel.ProjectSet set) {
            return new PlanNode.ProjectSet(
                    plan(set.input()),
                    set.call().function(),
                    counted(set.call().arguments()),
                    set.hasOrdinality());
        }
        if (rel instanceof Rel.Window window) {
            return new PlanNode.Window(plan(window.input()), window.calls());
        }
        if (rel instanceof Rel.WithScan scan) {
            return repetition.isWorkTable(scan.id())
                    ? new PlanNode.WorkScan(scan.id())
                    : new PlanNode.WithScan(scan.id());
        }
        if (rel instanceof Rel.Recursion recursion) {
            repetition.define(recursion);
            return new PlanNode.Recursion(
                    recursion.id(),
                    plan(recursion.initial()),
                    repetition.within(true, () -> plan(recursion.step())),
                    recursion.isAll());
        }
        if (rel instanceof Rel.Once once) {
            return repetition.hasSameInputs(once.input())
                    ? once(once.input(), List.of())
                    : plan(once.input());
        }
        if (rel instanceof Rel.Sort sort) {
            return sort(sort, required);
        }
        if (rel instanceof Rel.Limit limit) {
            return limit(limit);
        }
        throw InvariantViolation.noCase(rel);
    }

    private PlanNode scan(TableDescriptor table, List<Scalar> conditions, Required required) {
        if (table.isSystem()) {
            return new PlanNode.SystemScan(
                    table,
                    conditions.isEmpty()
                            ? Optional.empty()
                            : Optional.of(counted(Scalars.conjunction(conditions))));
        }
        IndexPlanner indexes = new IndexPlanner(stored(table), this::counted);
        return rules.contains(RewriteRule.KEY_SPANS)
                ? indexes.plan(conditions, required)
                : indexes.fullScan(conditions);
    }

    private PlanNode sort(Rel.Sort sort, Required required) {
        boolean usesKeyOrder = rules.contains(RewriteRule.KEY_ORDER);
        PlanNode input = plan(
                sort.input(), List.of(), usesKeyOrder ? required.sorted(sort) : Required.NOTHING);
        Optional<PlanNode> ordered =
                usesKeyOrder ? KeyOrder.tryOrder(input, sort.keys()) : Optional.empty();
        if (ordered.isPresent()) {
            return ordered.get();
        }
        List<SqlType> types = Rels.types(sort.input());
        List<Kind> kinds =
                sort.keys().stream().map(key -> types.get(key.index()).kind()).toList();
        return new PlanNode.Sort(input, sort.keys(), kinds);
    }

    private PlanNode limit(Rel.Limit limit) {
        PlanNode.Limit range = new PlanNode.Limit(
                limit.limit().map(this::counted), limit.offset().map(this::counted));
        PlanNode input = plan(
                limit.input(),
                List.of(),
                range.count().isPresent() ? Required.FIRST_ROWS : Required.NOTHING);
        if (input instanceof PlanNode.Lock lock) {
            return new PlanNode.Take(
                    new PlanNode.Lock(lock.input(), lock.tables(), Optional.of(range)), range);
        }
        return rules.contains(RewriteRule.PUSH_LIMIT)
                ? belowJoin(input, range)
                        .orElseGet(() -> new PlanNode.Take(pushLimit(input, range), range))
                : new PlanNode.Take(input, range);
    }

    /** The first rows by the first entries of an index, if {@code node} gets a row for each. */
    private static Optional<PlanNode> belowJoin(PlanNode node, PlanNode.Limit limit) {
        if (node instanceof PlanNode.Project project) {
            return belowJoin(project.input(), limit)
                    .map(input -> new PlanNode.Project(input, project.columns()));
        }
        return node instanceof PlanNode.IndexJoin join && join.filter().isEmpty()
                ? Optional.of(new PlanNode.IndexJoin(
                        new PlanNode.Take(pushLimit(join.input(), limit), limit),
                        join.table(),
                        join.filter()))
                : Optional.empty();
    }

    /** Tells a scan below projections how many rows are needed. */
    private static PlanNode pushLimit(PlanNode node, PlanNode.Limit limit) {
        if (node instanceof PlanNode.Project project) {
            return new PlanNode.Project(pushLimit(project.input(), limit), project.columns());
        }
        if (node instanceof PlanNode.Scan scan
                && scan.filter().isEmpty()
                && limit.count().isPresent()) {
            return new PlanNode.Scan(
                    scan.index(),
                    scan.constraint(),
                    scan.filter(),
                    scan.isReverse(),
                    Optional.of(limit));
        }
        return node;
    }
}
