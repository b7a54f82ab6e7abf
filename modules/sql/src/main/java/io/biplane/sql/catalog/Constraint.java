package io.biplane.sql.catalog;

import io.biplane.sql.ast.ConstraintDefinition.Action;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** A CHECK or foreign key constraint. It refers to columns and tables by id. */
@NullMarked
public sealed interface Constraint {
    /** Unique among the constraints of its table. */
    String name();

    /** Whether the rows from before it are known to satisfy it. Writes enforce it in any case. */
    boolean isValidated();

    /** The columns of its own table that it constrains. */
    List<Integer> columnIds();

    Constraint with(String newName, boolean isValidatedNow);

    /** @param sql canonical text of the condition, without table names */
    record Check(String name, boolean isValidated, List<Integer> columnIds, String sql)
            implements Constraint {
        @Override
        public Check with(String newName, boolean isValidatedNow) {
            return new Check(newName, isValidatedNow, columnIds, sql);
        }
    }

    /**
     * @param tableId of the referenced table
     * @param referencedIds its columns, one for each of {@code columnIds}
     * @param isMatchFull whether its columns have to be all NULL or none. Otherwise one NULL
     *     exempts a row
     */
    record ForeignKey(
            String name,
            boolean isValidated,
            List<Integer> columnIds,
            long tableId,
            List<Integer> referencedIds,
            boolean isMatchFull,
            Action onDelete,
            Action onUpdate)
            implements Constraint {
        @Override
        public ForeignKey with(String newName, boolean isValidatedNow) {
            return new ForeignKey(
                    newName,
                    isValidatedNow,
                    columnIds,
                    tableId,
                    referencedIds,
                    isMatchFull,
                    onDelete,
                    onUpdate);
        }

        ForeignKey to(long newTableId) {
            return new ForeignKey(
                    name,
                    isValidated,
                    columnIds,
                    newTableId,
                    referencedIds,
                    isMatchFull,
                    onDelete,
                    onUpdate);
        }
    }
}
