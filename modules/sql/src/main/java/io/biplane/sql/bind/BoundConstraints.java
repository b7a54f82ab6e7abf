package io.biplane.sql.bind;

import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.Scalar;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The CHECK and foreign key constraints that a change and its cascades can violate.
 *
 * @param tables both tables of each foreign key. The user needs no privilege on them
 */
@NullMarked
public record BoundConstraints(
        List<Check> checks, List<ForeignKey> foreignKeys, List<TableDescriptor> tables) {
    public static final BoundConstraints NONE =
            new BoundConstraints(List.of(), List.of(), List.of());

    /** @param condition over a row of the table */
    public record Check(long tableId, String name, Scalar condition) {}

    /**
     * @param number its place among the foreign keys of the child
     * @param onDelete the child's new values if the action sets any, and the change can cause it
     * @param onUpdate the same, over the parent's new row
     */
    public record ForeignKey(
            long childId,
            int number,
            long parentId,
            List<Scalar> onDelete,
            List<Scalar> onUpdate) {}
}
