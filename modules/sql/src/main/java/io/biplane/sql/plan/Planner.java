package io.biplane.sql.plan;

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
        return switch (statement) {
            case BoundStatement.Select select ->
                PhysicalPlan.Read.of(plan(rewriter.rewrite(select.rel())));
            case BoundStatement.With(List<BoundStatement.Step> steps, BoundStatement body) ->
                new PhysicalPlan.With(
                        steps.stream()
                                .map(step ->
                                        new PhysicalPlan.Step(step.id(), action(step.statement())))
                                .toList(),
                        action(body));
            case BoundStatement.Change change ->
                new ChangePlanner(tenantPrefix, rewriter, this::plan, this::counted).plan(change);
        };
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
        if (!(rel instanceof Rel.Filter) && reusesRows()) {
            Optional<PlanNode> reused = reused(rel, conditions);
            if (reused.isPresent()) {
                return reused.get();
            }
        }
        return planAnew(rel, conditions, required);
    }

    private PlanNode planAnew(Rel rel, List<Scalar> conditions, Required required) {
        return switch (rel) {
            case Rel.Filter(Rel input, Scalar predicate) -> {
                List<Scalar> all = new ArrayList<>(Scalars.conjuncts(predicate));
                all.addAll(conditions);
                yield rules.contains(RewriteRule.PUSH_FILTER)
                        ? plan(input, all, required)
                        : filtered(plan(input), all);
            }
            case Rel.Table table -> scan(table, conditions, required);
            case Rel.WriteTimes times -> writeTimes(times, conditions);
            case Rel.Join join -> join(join, conditions);
            case Rel.Project project
            when canMoveBelow(project, conditions) -> {
                List<Scalar> below = conditions.stream()
                        .map(c -> Scalars.over(c, project.columns()))
                        .toList();
                PlanNode input = plan(project.input(), below, required.below(project));
                yield IndexPlanner.project(input, counted(project.columns()));
            }
            case Rel.Apply apply -> {
                boolean isRepeated =
                        repetition.isActive() || !apply.passing().arguments().isEmpty();
                yield new ApplyPlanner(this::plan, this::counted)
                        .plan(
                                apply,
                                () -> repetition.within(isRepeated, () -> plan(apply.right())),
                                conditions);
            }
            case Rel.SetOperation operation -> {
                Map<Boolean, List<Scalar>> byStaying = conditions.stream()
                        .collect(Collectors.partitioningBy(
                                condition -> tellsEqualsApart(operation, condition)));
                yield filtered(setOperation(operation, byStaying.get(false)), byStaying.get(true));
            }
            case Rel.With with -> {
                repetition.define(with);
                yield new PlanNode.With(
                        with.id(), plan(with.definition()), plan(with.body(), conditions));
            }
            case Rel.Project(Rel input, List<Scalar> columns) ->
                filtered(IndexPlanner.project(plan(input), counted(columns)), conditions);
            // Conditions cannot move into the other kinds.
            case Rel _
            when !conditions.isEmpty() ->
                filtered(planAnew(rel, List.of(), Required.NOTHING), conditions);

            case Rel.Values(List<List<Scalar>> rows) ->
                new PlanNode.Values(rows.stream().map(this::counted).toList());
            case Rel.Group group ->
                new PlanNode.Group(plan(group.input()), counted(group.keys()), group.aggregates());
            case Rel.Distinct(Rel input) -> new PlanNode.Distinct(plan(input));
            case Rel.Lock(Rel input, List<Rel.Locked> tables) ->
                new PlanNode.Lock(
                        plan(input, List.of(), required),
                        tables.stream()
                                .map(of -> new PlanNode.Locked(
                                        stored(of.table()), of.key(), of.lock()))
                                .toList(),
                        Optional.empty());
            case Rel.Single(Rel input) -> new PlanNode.Single(plan(input));
            case Rel.ProjectSet set ->
                new PlanNode.ProjectSet(
                        plan(set.input()),
                        set.call().function(),
                        counted(set.call().arguments()),
                        set.hasOrdinality());
            case Rel.Window window -> new PlanNode.Window(plan(window.input()), window.calls());
            case Rel.WithScan scan ->
                repetition.isWorkTable(scan.id())
                        ? new PlanNode.WorkScan(scan.id())
                        : new PlanNode.WithScan(scan.id());
            case Rel.Recursion recursion -> {
                repetition.define(recursion);
                yield new PlanNode.Recursion(
                        recursion.id(),
                        plan(recursion.initial()),
                        repetition.within(true, () -> plan(recursion.step())),
                        recursion.isAll());
            }
            case Rel.Once(Rel input) ->
                repetition.hasSameInputs(input) ? once(input, List.of()) : plan(input);
            case Rel.Sort sort -> sort(sort, required);
            case Rel.Limit limit -> limit(limit);
        };
    }

    /** Conditions on the table's own columns narrow its scan. */
    private PlanNode writeTimes(Rel.WriteTimes times, List<Scalar> conditions) {
        int width = times.table().columns().size();
        Map<Boolean, List<Scalar>> byStaying = conditions.stream()
                .collect(Collectors.partitioningBy(condition -> Scalars.any(
                        condition,
                        node -> node instanceof Scalar.Column column && column.index() == width)));
        return filtered(
                new PlanNode.WriteTimes(
                        plan(times.input(), byStaying.get(false)), stored(times.table())),
                byStaying.get(true));
    }

    private boolean reusesRows() {
        return repetition.isActive() && rules.contains(RewriteRule.REUSE_ROWS);
    }

    private PlanNode join(Rel.Join join, List<Scalar> conditions) {
        if (reusesRows() && repetition.prefersExchange(join, conditions)) {
            return plan(Rels.exchanged(join), conditions);
        }
        // In a repeated plan the exchange above decides, and the two must not undo each other.
        Optional<Rel> ordered = rules.contains(RewriteRule.HASH_JOIN) && !reusesRows()
                ? JoinOrder.improved(join, conditions)
                : Optional.empty();
        if (ordered.isPresent()) {
            return plan(ordered.get(), conditions);
        }
        return new JoinPlanner(
                        this::plan,
                        this::heldSide,
                        this::counted,
                        rules.contains(RewriteRule.HASH_JOIN))
                .plan(
                        join,
                        conditions,
                        rules.contains(RewriteRule.LOOKUP_JOIN)
                                ? Optional.of(this::lookedUpSide)
                                : Optional.empty());
    }

    /** It is read again for each batch, so it keeps no rows. */
    private PlanNode lookedUpSide(Rel rel, List<Scalar> conditions) {
        return repetition.within(false, () -> plan(rel, conditions));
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
                    .filter(probe -> table.index().isEmpty())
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

    private PlanNode scan(Rel.Table read, List<Scalar> conditions, Required required) {
        TableDescriptor table = read.table();
        if (table.isSystem()) {
            return new PlanNode.SystemScan(
                    table,
                    conditions.isEmpty()
                            ? Optional.empty()
                            : Optional.of(counted(Scalars.conjunction(conditions))));
        }
        IndexPlanner indexes = new IndexPlanner(stored(table), this::counted);
        if (read.index().isPresent()) {
            return indexes.forced(read.index().get(), PaddedKeys.added(conditions), required);
        }
        return rules.contains(RewriteRule.KEY_SPANS)
                ? indexes.plan(PaddedKeys.added(conditions), required)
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
                    Optional.of(limit),
                    scan.isMerged());
        }
        return node;
    }
}
