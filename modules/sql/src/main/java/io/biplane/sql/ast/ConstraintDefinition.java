package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * A constraint as written. One on a column is the same as one on the table that names the column.
 */
@NullMarked
public sealed interface ConstraintDefinition {
    /** Absent if one is to be generated. */
    Optional<Name> name();

    int position();

    /** @param index has no expressions, stored columns or predicate */
    record PrimaryKey(Statement.IndexDefinition index) implements ConstraintDefinition {
        @Override
        public Optional<Name> name() {
            return index.name();
        }

        @Override
        public int position() {
            return index.position();
        }

        public List<Name> columns() {
            return index.columns().stream().map(Statement.IndexColumn::name).toList();
        }
    }

    /** A unique constraint is its index. */
    record Unique(Statement.IndexDefinition index) implements ConstraintDefinition {
        @Override
        public Optional<Name> name() {
            return index.name();
        }

        @Override
        public int position() {
            return index.position();
        }
    }

    record Check(Optional<Name> name, Expr condition, int position)
            implements ConstraintDefinition {}

    /** @param referenced columns of {@code table}; none for its primary key */
    record ForeignKey(
            Optional<Name> name,
            List<Name> columns,
            TableName table,
            List<Name> referenced,
            boolean isMatchFull,
            Action onDelete,
            Action onUpdate,
            int position)
            implements ConstraintDefinition {}

    /** What happens to the rows that reference a deleted or changed key. Stored by position. */
    enum Action {
        NO_ACTION,
        RESTRICT,
        CASCADE,
        SET_NULL,
        SET_DEFAULT;

        /** As it is written. */
        public String text() {
            return name().replace('_', ' ');
        }

        /** Whether it changes the referencing rows. */
        public boolean isWriting() {
            return this != NO_ACTION && this != RESTRICT;
        }
    }
}
