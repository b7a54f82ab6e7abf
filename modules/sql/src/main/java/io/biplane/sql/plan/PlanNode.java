package io.biplane.sql.plan;

import io.biplane.sql.ast.Query.Combination;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.relation.Rel.JoinKind;
import io.biplane.sql.relation.Rel.SortKey;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.SetFunction;
import io.biplane.sql.types.Kind;

import java.util.List;
import java.util.Optional;

/** A node of a physical plan: which operator runs over which others. */
public sealed interface PlanNode {
    record Values(List<List<Scalar>> rows) implements PlanNode {}

    /**
     * Reads entries of one index; of a secondary one they are rows with NULL for what it does not
     * hold.
     *
     * @param filter what the constraint does not cover
     * @param limit most rows needed, if known and nothing filters; computed at execution
     * @param isMerged whether the rows of several partitions come in the order of the key columns
     *     after the region
     */
    record Scan(
            StoredIndex index,
            KeyConstraint constraint,
            Optional<Scalar> filter,
            boolean isReverse,
            Optional<Limit> limit,
            boolean isMerged)
            implements PlanNode {
        /**
         * Whether it may read several partitions. Its rows then come in no order, unless merged.
         */
        public boolean spansRegions() {
            return !index.partitions().isEmpty() && !constraint.fixesFirst();
        }
    }

    /**
     * Gets the whole row of each entry that {@code input} reads, in its order.
     *
     * @param input a scan, or the first entries of one
     * @param filter over whole rows
     */
    record IndexJoin(PlanNode input, StoredTable table, Optional<Scalar> filter)
            implements PlanNode {
        /** The index that names the rows. */
        public StoredIndex index() {
            return ((Scan) (input instanceof Take take ? take.input() : input)).index();
        }
    }

    /** The rows of a system table that satisfy {@code filter}; made by the session. */
    record SystemScan(TableDescriptor table, Optional<Scalar> filter) implements PlanNode {}

    /** A limit and an offset. */
    record Limit(Optional<Scalar> count, Optional<Scalar> offset) {}

    record Filter(PlanNode input, Scalar condition) implements PlanNode {}

    record Project(PlanNode input, List<Scalar> columns) implements PlanNode {}

    record Group(PlanNode input, List<Scalar> keys, List<Aggregate> aggregates)
            implements PlanNode {}

    record Distinct(PlanNode input) implements PlanNode {}

    /** {@code kinds} of the sort keys. */
    record Sort(PlanNode input, List<SortKey> keys, List<Kind> kinds) implements PlanNode {}

    record Take(PlanNode input, Limit limit) implements PlanNode {}

    /**
     * Locks the stored rows that the input's rows come from.
     *
     * @param limit of the {@link Take} above: no more rows are locked than that takes
     */
    record Lock(PlanNode input, List<Locked> tables, Optional<Limit> limit) implements PlanNode {}

    /** @param key the input's columns that hold the table's primary key */
    record Locked(StoredTable table, List<Integer> key, RowLock lock) {}

    /** Fails with 21000 if the input has more than one row. */
    record Single(PlanNode input) implements PlanNode {}

    /** The left side's rows, then the right side's. */
    record Append(PlanNode left, PlanNode right) implements PlanNode {}

    /** INTERSECT and EXCEPT: the right side is held, the left side streams past. */
    record Match(Combination kind, PlanNode left, PlanNode right) implements PlanNode {}

    /** {@code definition} runs when the first scan of {@code id} in the body wants rows. */
    record With(int id, PlanNode definition, PlanNode body) implements PlanNode {}

    record WithScan(int id) implements PlanNode {}

    /**
     * Runs {@code step} on the previous round's rows until it returns none; UNION drops rows that
     * came before.
     */
    record Recursion(int id, PlanNode initial, PlanNode step, boolean isAll) implements PlanNode {}

    /** The rows of the previous round of the {@link Recursion} with this id. */
    record WorkScan(int id) implements PlanNode {}

    /**
     * Runs its input once for the statement, and keeps the rows for each run of the {@link Apply}
     * or {@link Recursion} above. As the right side of a {@link Join}, it keeps the hash table too.
     */
    record Once(PlanNode input) implements PlanNode {}

    /**
     * Runs the right side for each left row.
     *
     * @param right its {@code keys} are the arguments, over left rows
     * @param isStable equal arguments give equal rows, which are remembered
     */
    record Apply(JoinKind kind, PlanNode left, Side right, When when, boolean isStable)
            implements PlanNode {}

    /**
     * Which rows of an {@link Apply} match.
     *
     * @param guard over the left row alone; the right side does not run if it does not hold
     * @param condition over both
     */
    record When(Optional<Scalar> guard, Optional<Scalar> condition) {}

    /** Each input row with each row of {@code function}, then their number if wanted. */
    record ProjectSet(
            PlanNode input, SetFunction function, List<Scalar> arguments, boolean hasOrdinality)
            implements PlanNode {}

    /** The input's columns, then the calls' results. */
    record Window(PlanNode input, List<Scalar.WindowCall> calls) implements PlanNode {}

    /**
     * In memory: the right side is held, the left side streams past.
     *
     * @param isNullAware the keys match as well when one of them is NULL, as NOT IN wants it
     */
    record Join(
            JoinKind kind, Side left, Side right, Optional<Scalar> condition, boolean isNullAware)
            implements PlanNode {
        boolean isHash() {
            return !left.keys().isEmpty();
        }
    }

    /**
     * A join that reads, for each batch of the left side, the right side's rows that it names.
     *
     * @param join its right side reads one table, by a constraint over a row of the left side
     */
    record LookupJoin(Join join) implements PlanNode {
        public Scan scan() {
            return PlanNodes.scan(join.right().input()).orElseThrow();
        }
    }

    /**
     * @param width number of columns
     * @param keys for a hash join, what has to be equal; in the columns of this side
     */
    record Side(PlanNode input, int width, List<Scalar> keys) {}

    /** Each row of {@code table} that the input gives, then the time of its last write. */
    record WriteTimes(PlanNode input, StoredTable table) implements PlanNode {}
}
