package io.biplane.sql.bind;

import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.relation.ColumnOrigin;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.Optional;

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

    /**
     * {@code source} gives whole rows of {@code table}; {@code given} are the ordinals the user
     * named.
     */
    record Insert(
            TableDescriptor table,
            Rel source,
            ConflictAction onConflict,
            List<Integer> conflictTarget,
            List<Integer> given,
            Returning returning)
            implements BoundStatement {
        @Override
        public List<Output> outputs() {
            return returning.outputs();
        }

        @Override
        public List<Optional<ColumnOrigin>> origins() {
            return returning.origins(table);
        }
    }

    /** {@code source} gives the old rows of {@code table}. */
    record Update(TableDescriptor table, Rel source, List<Set> sets, Returning returning)
            implements BoundStatement {
        @Override
        public List<Output> outputs() {
            return returning.outputs();
        }

        @Override
        public List<Optional<ColumnOrigin>> origins() {
            return returning.origins(table);
        }
    }

    /** A new value over the old row. */
    record Set(int ordinal, Scalar value) {}

    record Delete(TableDescriptor table, Rel source, Returning returning)
            implements BoundStatement {
        @Override
        public List<Output> outputs() {
            return returning.outputs();
        }

        @Override
        public List<Optional<ColumnOrigin>> origins() {
            return returning.origins(table);
        }
    }

    /** What a change gives back, over the changed row; empty for nothing. */
    record Returning(List<Scalar> columns, List<Output> outputs) {
        private List<Optional<ColumnOrigin>> origins(TableDescriptor table) {
            return ColumnOrigin.of(columns, ColumnOrigin.of(new Rel.Table(table)));
        }
    }
}
