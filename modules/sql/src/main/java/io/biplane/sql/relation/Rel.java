package io.biplane.sql.relation;

import io.biplane.sql.ast.Query.Combination;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.SetFunction;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.Optional;

/**
 * A relational tree: what rows are wanted, not how they are found.
 *
 * <p>A {@link Scalar.Argument} within a tree is a value that the nearest {@link Apply} or
 * {@link Scalar.Subquery} above passes in.
 */
public sealed interface Rel extends Scalar.Relation {
    /**
     * All columns of {@code table}, hidden ones too.
     *
     * @param index the name of the index that a hint forces
     */
    record Table(TableDescriptor table, Optional<String> index) implements Rel {
        public Table(TableDescriptor table) {
            this(table, Optional.empty());
        }
    }

    /**
     * The columns of {@code input}, which reads {@code table}, then the time of each row's last
     * write.
     */
    record WriteTimes(Rel input, TableDescriptor table) implements Rel {
        public static final String COLUMN = "crdb_internal_mvcc_timestamp";
    }

    /** Rows of scalars without columns. */
    record Values(List<List<Scalar>> rows) implements Rel {}

    record Filter(Rel input, Scalar predicate) implements Rel {}

    record Project(Rel input, List<Scalar> columns) implements Rel {}

    /** Output: the keys, then the aggregates. Without keys exactly one row. */
    record Group(Rel input, List<Scalar> keys, List<Aggregate> aggregates) implements Rel {}

    record Distinct(Rel input) implements Rel {}

    record Sort(Rel input, List<SortKey> keys) implements Rel {}

    record Limit(Rel input, Optional<Scalar> limit, Optional<Scalar> offset) implements Rel {}

    /** The input's rows, once the stored rows they come from are locked. SKIP LOCKED drops some. */
    record Lock(Rel input, List<Locked> tables) implements Rel {}

    /**
     * @param key the input's columns that hold the primary key; NULL where an outer join has no row
     */
    record Locked(TableDescriptor table, List<Integer> key, RowLock lock) {}

    /** The input, which must not have more than one row (21000). */
    record Single(Rel input) implements Rel {}

    /** Left columns, then right columns; for SEMI and ANTI the left ones alone. */
    record Join(JoinKind kind, Rel left, Rel right, int leftWidth, Optional<Scalar> on)
            implements Rel {}

    /** A join whose right side is another one for each left row, as {@code arguments} say. */
    record Apply(JoinKind kind, Rel left, Rel right, Passing passing, Optional<Scalar> on)
            implements Rel {}

    /**
     * What an {@link Apply} passes to its right side.
     *
     * @param leftWidth number of left columns, over which {@code arguments} are computed
     */
    record Passing(int leftWidth, List<Scalar> arguments) {}

    /** Rows of both sides, which have as many columns of the same kinds. */
    record SetOperation(Combination kind, Rel left, Rel right) implements Rel {}

    /** {@code definition} is computed once at most, for all scans of {@code id} in the body. */
    record With(int id, Rel definition, Rel body) implements Rel {}

    record WithScan(int id, List<SqlType> types) implements Rel {}

    /**
     * The rows of {@code initial}, then those of {@code step} again and again until it returns
     * none. In {@code step}, a {@link WithScan} of {@code id} reads the rows of the previous round.
     *
     * @param isAll false for UNION, which drops rows that came before
     */
    record Recursion(int id, Rel initial, Rel step, boolean isAll) implements Rel {}

    /** An uncorrelated subquery, which runs once for the statement even if it is volatile. */
    record Once(Rel input) implements Rel {}

    /** Each input row with each row that the call gives for it, then their number, from 1. */
    record ProjectSet(Rel input, SetCall call, boolean hasOrdinality) implements Rel {}

    record SetCall(SetFunction function, List<Scalar> arguments) {}

    /** The input's columns, then the calls' results. */
    record Window(Rel input, List<Scalar.WindowCall> calls) implements Rel {}

    /** Column {@code index} of the sorted relation. */
    record SortKey(int index, boolean isDescending, boolean isNullsFirst) {}

    /** How two relations' rows meet. */
    enum JoinKind {
        CROSS,
        INNER,
        LEFT,
        /** Left rows with a match, once. */
        SEMI,
        /** Left rows without a match. */
        ANTI,
        /** As LEFT, and then the right rows without a match. Never of an {@link Apply}. */
        FULL;

        /** Whether the right side's columns come out. */
        public boolean isWide() {
            return this != SEMI && this != ANTI;
        }
    }
}
