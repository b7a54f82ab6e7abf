package io.biplane.sql.plan;

import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.Optional;

/**
 * A statement ready to run.
 *
 * @param outputs columns of its result, empty if it returns no rows
 * @param tables it was made from: the plan fits a catalog that holds the same versions
 * @param nodeCount nodes and scalars, the measure of planning work
 */
public record PhysicalPlan(
        Action action,
        List<Output> outputs,
        List<SqlType> parameterTypes,
        List<TableDescriptor> tables,
        int nodeCount) {
    /** What is done. */
    public sealed interface Action {}

    /** What writes. */
    public sealed interface Change extends Action {
        /** What is written to. */
        StoredTable table();

        /** Its partial indexes. */
        List<Partial> partial();

        /** The rows to write, or to write anew. */
        PlanNode source();
    }

    /**
     * {@code point} is present if one row is got by its key and nothing but a projection follows.
     * {@code distribution} says what other instances could do.
     */
    public record Read(PlanNode root, Optional<PointGet> point, Distribution distribution)
            implements Action {
        /** What {@code root} reads, with all that can be said of it. */
        public static Read of(PlanNode root) {
            Optional<PointGet> point = PointGet.of(root);
            return new Read(
                    root, point, point.isPresent() ? Distribution.NONE : Distribution.of(root));
        }
    }

    /** The short way for point reads, without operators. */
    public record PointGet(PlanNode.Scan scan, List<Scalar> columns) {
        private static Optional<PointGet> of(PlanNode root) {
            return root instanceof PlanNode.Project project
                            && project.input() instanceof PlanNode.Scan scan
                            && scan.constraint().isOnePoint(scan.index().keyLength())
                    ? Optional.of(new PointGet(scan, project.columns()))
                    : Optional.empty();
        }
    }

    /**
     * Secondary index number {@code index} of a table, from 0, has entries for rows that satisfy
     * {@code predicate} only.
     */
    public record Partial(int index, Scalar predicate) {}

    /**
     * @param conflictTarget positions, ascending, of the unique columns whose conflicts skip a row;
     *     none for all that are unique
     * @param given positions of the columns that values are given for
     */
    public record Insert(
            StoredTable table,
            List<Partial> partial,
            PlanNode source,
            ConflictAction onConflict,
            List<Integer> conflictTarget,
            List<Integer> given,
            List<Scalar> returning)
            implements Change {
        /** Whether all columns are given, so that an UPSERT need not read. */
        public boolean isWhole() {
            return given.size() == table.descriptor().columns().size();
        }
    }

    public record Update(
            StoredTable table,
            List<Partial> partial,
            PlanNode source,
            List<Set> sets,
            List<Scalar> returning)
            implements Change {}

    /** A new value over the old row. */
    public record Set(int ordinal, Scalar value) {}

    public record Delete(
            StoredTable table, List<Partial> partial, PlanNode source, List<Scalar> returning)
            implements Change {}

    /** Whether it asks something of its session, which other instances cannot answer. */
    public boolean isOfSession() {
        for (TableDescriptor table : tables) {
            if (table.isSystem()) {
                return true;
            }
        }
        return false;
    }

    /** What its locking clauses lock. */
    public List<PlanNode.Locked> locked() {
        return PlanNodes.locked(
                action instanceof Read read ? read.root() : ((Change) action).source());
    }

    /** Whether running it writes. */
    public boolean isWrite() {
        return !(action instanceof Read);
    }
}
