package io.biplane.sql.plan;

import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Decides which index a table is read by: one that whole keys are given for, if there is any. There
 * are no row counts to ask, so rules rank the others:
 *
 * <ol>
 *   <li>the one that most columns of conditions narrow;
 *   <li>of those, one that holds all that is needed, or whose rows are looked up only as far as a
 *       LIMIT goes: no row is got in vain;
 *   <li>of those, one in the order asked for, which saves the sort;
 *   <li>of those, the primary one, then the first.
 * </ol>
 */
final class IndexPlanner {
    private final StoredTable table;
    private final UnaryOperator<Scalar> counted;

    /**
     * One way to read the table.
     *
     * @param rank the higher the better
     */
    private record Choice(PlanNode node, int rank) {
        /** Whether whole keys are given: nothing reads less. */
        boolean isPoints() {
            PlanNode.Scan scan =
                    (PlanNode.Scan) (node instanceof PlanNode.IndexJoin join ? join.input() : node);
            return scan.constraint().isPoints(scan.index().keyLength());
        }
    }

    IndexPlanner(StoredTable table, UnaryOperator<Scalar> counted) {
        this.table = table;
        this.counted = counted;
    }

    /** Reads all rows and keeps those that satisfy {@code conditions}. */
    PlanNode fullScan(List<Scalar> conditions) {
        return counted(scan(table.primary(), KeyConstraint.ALL, conditions));
    }

    /** Reads the rows that satisfy {@code conditions}, and few others. */
    PlanNode plan(List<Scalar> conditions, Required required) {
        StoredIndex primary = table.primary();
        ConstraintFinder.Found found =
                ConstraintFinder.find(primary, ComputedKeys.rewritten(primary, conditions));
        Choice best = choice(
                scan(primary, found.constraint(), found.rest()), weight(primary, found), required);
        for (int i = 0; i < table.secondary().size() && !best.isPoints(); i++) {
            IndexDescriptor described = table.descriptor().indexes().get(i);
            if (!described.isReadable()
                    || described.options().isHidden()
                    || described.options().isInverted()) {
                continue;
            }
            Optional<List<Scalar>> covered =
                    PartialIndexes.covered(table.descriptor(), i, conditions);
            if (covered.isPresent()) {
                Choice choice =
                        secondary(table.secondary().get(i), conditions, covered.get(), required);
                best = choice.rank() > best.rank() ? choice : best;
            }
        }
        return counted(best.node());
    }

    /**
     * The same by the index that a hint names; 42809 if that may lack some of the rows. An inverted
     * index has no entries, so another is read in its place.
     */
    PlanNode forced(String name, List<Scalar> conditions, Required required) {
        for (int i = 0; i < table.secondary().size(); i++) {
            if (table.secondary().get(i).name().equals(name)) {
                if (table.descriptor().indexes().get(i).options().isInverted()) {
                    checkSearched(i, conditions);
                    return plan(conditions, required);
                }
                List<Scalar> covered = PartialIndexes.covered(table.descriptor(), i, conditions)
                        .orElseThrow(
                                () -> new SqlException(
                                        SqlState.WRONG_OBJECT_TYPE,
                                        "index \"" + name
                                                + "\" is a partial index that does not contain all the rows needed to execute this query"));
                return counted(secondary(table.secondary().get(i), conditions, covered, required)
                        .node());
            }
        }
        ConstraintFinder.Found found = ConstraintFinder.find(table.primary(), conditions);
        return counted(scan(table.primary(), found.constraint(), found.rest()));
    }

    /** An inverted index serves only a query with a condition on its last column. */
    private void checkSearched(int index, List<Scalar> conditions) {
        StoredIndex inverted = table.secondary().get(index);
        int searched = table.descriptor().indexes().get(index).ordinals().getLast();
        if (ComputedKeys.rewritten(inverted, conditions).stream()
                .noneMatch(condition -> Scalars.any(
                        condition,
                        node -> node instanceof Scalar.Column column
                                && column.index() == searched))) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    "index \"" + inverted.name()
                            + "\" is inverted and cannot be used for this query");
        }
    }

    /** The keys that {@link #plan} would read. */
    KeyConstraint constraint(List<Scalar> conditions) {
        PlanNode node = plan(conditions, Required.NOTHING);
        return ((PlanNode.Scan) (node instanceof PlanNode.IndexJoin join ? join.input() : node))
                .constraint();
    }

    /** @param known conditions that all entries satisfy */
    private Choice secondary(
            StoredIndex index, List<Scalar> conditions, List<Scalar> known, Required required) {
        ConstraintFinder.Found found =
                ConstraintFinder.find(index, ComputedKeys.rewritten(index, conditions));
        List<Scalar> early = new ArrayList<>();
        List<Scalar> late = new ArrayList<>();
        for (Scalar condition : found.without(known).rest()) {
            (isHeld(index, condition) ? early : late).add(condition);
        }
        PlanNode.Scan scan = scan(index, found.constraint(), early);
        return choice(
                new PlanNode.IndexJoin(scan, table, conjunction(late)),
                weight(index, found) + (PartialIndexes.isNarrow(known) ? 1 : 0),
                required);
    }

    /** A region or a shard narrows nothing that the other columns do not. */
    private static int weight(StoredIndex index, ConstraintFinder.Found found) {
        return Math.max(0, found.constraint().weight() - 4 * index.firstSearched());
    }

    private static Choice choice(PlanNode node, int weight, Required required) {
        boolean isOrdered = !required.ordering().isEmpty()
                && KeyOrder.tryOrder(node, required.ordering()).isPresent();
        boolean isFrugal = !(node instanceof PlanNode.IndexJoin join)
                || join.filter().isEmpty()
                        && (isOrdered && required.hasLimit()
                                || required.columns()
                                        .filter(columns -> isHeld(join.index(), columns))
                                        .isPresent());
        return new Choice(node, 4 * weight + (isFrugal ? 2 : 0) + (isOrdered ? 1 : 0));
    }

    private static PlanNode.Scan scan(
            StoredIndex index, KeyConstraint constraint, List<Scalar> conditions) {
        return new PlanNode.Scan(
                index, constraint, conjunction(conditions), false, Optional.empty(), false);
    }

    private static Optional<Scalar> conjunction(List<Scalar> conditions) {
        return conditions.isEmpty()
                ? Optional.empty()
                : Optional.of(Scalars.conjunction(conditions));
    }

    /** {@code node}, whose filters become part of the plan. */
    private PlanNode counted(PlanNode node) {
        if (node instanceof PlanNode.IndexJoin join) {
            return new PlanNode.IndexJoin(
                    counted(join.input()), join.table(), join.filter().map(counted));
        }
        PlanNode.Scan scan = (PlanNode.Scan) node;
        return new PlanNode.Scan(
                scan.index(),
                scan.constraint(),
                scan.filter().map(counted),
                scan.isReverse(),
                scan.limit(),
                scan.isMerged());
    }

    private static boolean isHeld(StoredIndex index, List<Scalar> scalars) {
        return scalars.stream().allMatch(scalar -> isHeld(index, scalar));
    }

    /** Whether entries of {@code index} hold all that {@code scalar} needs. */
    private static boolean isHeld(StoredIndex index, Scalar scalar) {
        return !Scalars.any(
                scalar,
                node -> node instanceof Scalar.Column column && !index.holds(column.index()));
    }

    /** Columns over {@code input}; whole rows are not got if the index holds what they need. */
    static PlanNode project(PlanNode input, List<Scalar> columns) {
        if (input instanceof PlanNode.IndexJoin join
                && join.filter().isEmpty()
                && isHeld(join.index(), columns)) {
            return new PlanNode.Project(join.input(), columns);
        }
        // The sides of a lookup join were exchanged.
        if (input instanceof PlanNode.Project(PlanNode.LookupJoin join, List<Scalar> moved)
                && moved.stream().allMatch(Scalar.Column.class::isInstance)) {
            return new PlanNode.Project(
                    join, columns.stream().map(column -> moved(column, moved)).toList());
        }
        return new PlanNode.Project(input, columns);
    }

    /** Unlike {@link Scalars#over}, it keeps the columns' names. */
    private static Scalar moved(Scalar scalar, List<Scalar> places) {
        return scalar instanceof Scalar.Column column
                ? Scalars.shift(
                        column,
                        ((Scalar.Column) places.get(column.index())).index() - column.index())
                : Scalars.mapChildren(scalar, child -> moved(child, places));
    }
}
