package io.biplane.sql.bind;

import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.relation.ColumnOrigin;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A statement whose names and types are settled. */
public sealed interface BoundStatement {
    /** Columns of the result. */
    List<Output> outputs();

    /** The stored column that each of them is, if any. */
    List<Optional<ColumnOrigin>> origins();

    /** One result column. */
    record Output(String name, SqlType type) {}

    record Select(Rel rel, List<Output> outputs) implements BoundStatement {
        @Override
        public List<Optional<ColumnOrigin>> origins() {
            return ColumnOrigin.of(rel);
        }
    }

    /** The changes in it, in the order in which they run. */
    default List<Change> changes() {
        return List.of();
    }

    /** INSERT, UPSERT, UPDATE or DELETE. */
    sealed interface Change extends BoundStatement {
        TableDescriptor table();

        Returning returning();

        BoundConstraints constraints();

        @Override
        default List<Output> outputs() {
            return returning().outputs();
        }

        @Override
        default List<Optional<ColumnOrigin>> origins() {
            return ColumnOrigin.of(returning().columns(), returning().origins());
        }

        @Override
        default List<Change> changes() {
            return List.of(this);
        }
    }

    /**
     * @param source gives whole rows of {@code table}
     * @param arbiters the unique indexes whose conflicts ON CONFLICT handles, by their place among
     *     the secondary ones, or {@link #PRIMARY_KEY}. Partial ones come last
     * @param given the ordinals that the user named
     */
    record Insert(
            TableDescriptor table,
            Rel source,
            ConflictAction onConflict,
            List<Integer> arbiters,
            List<Integer> given,
            Optional<ConflictUpdate> update,
            Returning returning,
            BoundConstraints constraints)
            implements Change {
        public static final int PRIMARY_KEY = -1;
    }

    /**
     * ON CONFLICT DO UPDATE.
     *
     * @param id of the common table that its source reads. A row of it has the existing row's
     *     columns, the proposed row's, and the proposed row's number
     */
    record ConflictUpdate(int id, Assigned assigned) {}

    record Update(
            TableDescriptor table,
            Assigned assigned,
            Returning returning,
            BoundConstraints constraints)
            implements Change {}

    /** A SET list over {@code source}, whose rows begin with the old row. */
    record Assigned(Rel source, List<Set> sets) {
        List<Integer> ordinals() {
            return sets.stream().map(Set::ordinal).toList();
        }
    }

    /** A new value over a row of the source. */
    record Set(int ordinal, Scalar value) {}

    record Delete(
            TableDescriptor table, Rel source, Returning returning, BoundConstraints constraints)
            implements Change {}

    /**
     * What a change gives back; empty for nothing.
     *
     * @param columns over the changed row, followed by the columns of FROM or USING
     * @param origins of the columns that they are computed over
     */
    record Returning(
            List<Scalar> columns, List<Output> outputs, List<Optional<ColumnOrigin>> origins) {}

    /** A WITH that precedes or contains a change. */
    record With(List<Step> steps, BoundStatement body) implements BoundStatement {
        @Override
        public List<Output> outputs() {
            return body.outputs();
        }

        @Override
        public List<Optional<ColumnOrigin>> origins() {
            return body.origins();
        }

        @Override
        public List<Change> changes() {
            return Stream.concat(steps.stream().map(Step::statement), Stream.of(body))
                    .flatMap(statement -> statement.changes().stream())
                    .toList();
        }
    }

    /** A statement whose result is the common table {@code id}. */
    record Step(int id, BoundStatement statement) {}
}
