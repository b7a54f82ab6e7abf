package io.biplane.sql.change;

import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The errors for violated CHECK and foreign key constraints, worded as PostgreSQL 15 words them.
 */
@NullMarked
final class Violations {
    private Violations() {}

    static SqlError check(TableDescriptor table, String name, Object[] row) {
        return of(
                        SqlState.CHECK_VIOLATION,
                        "new row for relation \"" + table.name() + "\" violates check constraint \""
                                + name + "\"",
                        table,
                        name)
                .detail("Failing row contains " + values(table, table.visibleOrdinals(), row)
                        + ".");
    }

    /** For a row that was there before the constraint. */
    static SqlError checkOfOldRow(TableDescriptor table, String name) {
        return of(
                SqlState.CHECK_VIOLATION,
                "check constraint \"" + name + "\" of relation \"" + table.name()
                        + "\" is violated by some row",
                table,
                name);
    }

    static SqlError missingParent(Reference reference, Object[] child) {
        return ofChild(reference)
                .detail(key(reference.child(), reference.childOrdinals(), child)
                        + " is not present in table \"" + reference.parent().name() + "\".");
    }

    static SqlError partlyNull(Reference reference) {
        return ofChild(reference)
                .detail("MATCH FULL does not allow mixing of null and nonnull key values.");
    }

    private static SqlError ofChild(Reference reference) {
        return of(
                SqlState.FOREIGN_KEY_VIOLATION,
                "insert or update on table \"" + reference.child().name()
                        + "\" violates foreign key constraint \""
                        + reference.key().name() + "\"",
                reference.child(),
                reference.key().name());
    }

    static SqlError stillReferenced(Reference reference, Object[] parent) {
        return of(
                        SqlState.FOREIGN_KEY_VIOLATION,
                        "update or delete on table \"" + reference.parent().name()
                                + "\" violates foreign key constraint \""
                                + reference.key().name()
                                + "\" on table \"" + reference.child().name() + "\"",
                        reference.child(),
                        reference.key().name())
                .detail(key(reference.parent(), reference.parentOrdinals(), parent)
                        + " is still referenced from table \""
                        + reference.child().name() + "\".");
    }

    private static SqlError of(SqlState state, String message, TableDescriptor table, String name) {
        return SqlError.of(state, message)
                .subject(new SqlError.Subject(table.info().schema(), table.name(), "", name));
    }

    private static String key(TableDescriptor table, List<Integer> ordinals, Object[] row) {
        return ordinals.stream()
                        .map(ordinal -> table.column(ordinal).name())
                        .collect(Collectors.joining(", ", "Key (", ")="))
                + values(table, ordinals, row);
    }

    private static String values(TableDescriptor table, List<Integer> ordinals, Object[] row) {
        return ordinals.stream()
                .map(ordinal -> row[ordinal] == Null.NULL
                        ? "null"
                        : Datums.format(table.column(ordinal).type().kind(), row[ordinal]))
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
