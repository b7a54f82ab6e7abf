package io.biplane.sql.plan;

import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.rewrite.FallibleConditions;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tracks whether the planner is within something that runs many times, the right side of an Apply
 * or the step of a recursion, and finds the parts of it that are the same in each run.
 */
@NullMarked
final class Repetition {
    private final Set<Integer> workTables = new TreeSet<>();

    /** Ids of the common tables whose rows differ between runs, the working tables among them. */
    private final Set<Integer> varying = new TreeSet<>();

    private boolean isActive;

    boolean isActive() {
        return isActive;
    }

    /** The plan that {@code planning} makes while {@link #isActive} is {@code isRepeated}. */
    PlanNode within(boolean isRepeated, Supplier<PlanNode> planning) {
        boolean before = isActive;
        isActive = isRepeated;
        PlanNode node = planning.get();
        isActive = before;
        return node;
    }

    void define(Rel.Recursion recursion) {
        workTables.add(recursion.id());
        varying.add(recursion.id());
    }

    void define(Rel.With with) {
        if (!hasSameInputs(with.definition()) || (isActive && Rels.isVolatile(with.definition()))) {
            varying.add(with.id());
        }
    }

    boolean isWorkTable(int id) {
        return workTables.contains(id);
    }

    /** Whether all runs give {@code rel} the same arguments and common tables. */
    boolean hasSameInputs(Rel rel) {
        return !Rels.isCorrelated(rel)
                && !contains(
                        rel,
                        node -> node instanceof Rel.WithScan scan && varying.contains(scan.id()));
    }

    /** Whether the rows of {@code rel} that satisfy {@code conditions} can be kept for all runs. */
    boolean isInvariant(Rel rel, List<Scalar> conditions) {
        Rel filtered = filtered(rel, conditions);
        return hasSameInputs(filtered)
                && !Rels.isVolatile(filtered)
                && !contains(rel, Rel.Lock.class::isInstance);
    }

    private static Rel filtered(Rel rel, List<Scalar> conditions) {
        return conditions.isEmpty() ? rel : new Rel.Filter(rel, Scalars.conjunction(conditions));
    }

    private static boolean contains(Rel rel, Predicate<Rel> predicate) {
        return predicate.test(rel)
                || Rels.inputs(rel).stream().anyMatch(input -> contains(input, predicate));
    }

    /**
     * Whether an inner join should exchange its sides, so that it keeps the invariant one as its
     * hash table.
     */
    boolean prefersExchange(Rel.Join join, List<Scalar> where) {
        if (join.kind() != Rel.JoinKind.INNER && join.kind() != Rel.JoinKind.CROSS) {
            return false;
        }
        List<Scalar> conditions = new ArrayList<>(where);
        join.on().map(Scalars::conjuncts).ifPresent(conditions::addAll);
        return isInvariant(join.left(), without(conditions, index -> index >= join.leftWidth()))
                && !isInvariant(
                        join.right(), without(conditions, index -> index < join.leftWidth()));
    }

    private static List<Scalar> without(List<Scalar> conditions, IntPredicate columns) {
        return conditions.stream()
                .filter(condition -> !Scalars.any(
                        condition,
                        node -> node instanceof Scalar.Column column
                                && columns.test(column.index())))
                .toList();
    }

    static boolean hasArgument(Scalar scalar) {
        return Scalars.any(scalar, Scalar.Argument.class::isInstance);
    }

    /**
     * The rows of {@code rel} that satisfy {@code conditions}, as a hash join of one row of
     * arguments with all of them. Empty unless a condition equates a column with an argument.
     */
    static Optional<Rel> probe(Rel rel, List<Scalar> conditions) {
        if (conditions.stream().noneMatch(Repetition::isProbe)
                || Rels.isVolatile(filtered(rel, conditions))) {
            return Optional.empty();
        }
        List<Scalar> arguments = new ArrayList<>();
        conditions.forEach(condition -> Rels.mapArguments(condition, argument -> {
            if (!arguments.contains(argument)) {
                arguments.add(argument);
            }
            return argument;
        }));
        int width = arguments.size();
        List<Scalar> on = conditions.stream()
                .map(condition -> Rels.mapArguments(
                        Scalars.shift(condition, width),
                        argument -> new Scalar.Column(
                                arguments.indexOf(argument),
                                argument.type(),
                                Scalars.text(argument))))
                .toList();
        Rel join = new Rel.Join(
                Rel.JoinKind.INNER,
                new Rel.Values(List.of(arguments)),
                rel,
                width,
                Optional.of(Scalars.conjunction(FallibleConditions.guarded(on, width))));
        return Optional.of(new Rel.Project(
                join,
                Rels.columns(rel).stream()
                        .map(column -> Scalars.shift(column, width))
                        .toList()));
    }

    private static boolean isProbe(Scalar condition) {
        List<Scalar.Call> equalities = JoinPlanner.isComparison(condition, "=")
                ? List.of((Scalar.Call) condition)
                : JoinPlanner.possiblyEqual(condition);
        return equalities.stream()
                .map(Scalar.Call::arguments)
                .anyMatch(sides ->
                        isProbe(sides.get(0), sides.get(1)) || isProbe(sides.get(1), sides.get(0)));
    }

    private static boolean isProbe(Scalar inner, Scalar outer) {
        return !Scalars.isRowIndependent(inner)
                && !hasArgument(inner)
                && Scalars.isRowIndependent(outer)
                && hasArgument(outer);
    }
}
