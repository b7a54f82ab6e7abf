package io.biplane.sql.ddl;

import io.biplane.sql.bind.CheckExpressions;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What happens to constraints when something that they rely on is dropped or renamed. A drop
 * returns the descriptors that lose a constraint, in their old versions, or fails with 2BP01 unless
 * it cascades. Pure.
 */
@NullMarked
public final class ConstraintDependencies {
    private ConstraintDependencies() {}

    /** The table's own constraints on the column go without CASCADE, as in PostgreSQL. */
    public static List<TableDescriptor> dropColumn(
            CatalogSnapshot catalog, TableDescriptor table, int columnId, boolean isCascade) {
        TableDescriptor rest = table.toBuilder()
                .constraints(table.constraints().without(one -> one.columnIds().contains(columnId)))
                .build();
        String column = table.column(table.ordinalOfId(columnId).orElseThrow()).name();
        TreeMap<Long, TableDescriptor> changed = drop(
                Reference.to(catalog, rest).stream()
                        .filter(one -> one.key().referencedIds().contains(columnId))
                        .toList(),
                "column " + column + " of table " + table.name(),
                isCascade);
        if (!rest.equals(table)) {
            changed.putIfAbsent(table.id(), rest);
        }
        return List.copyOf(changed.values());
    }

    /** A foreign key stays if another index keeps the same columns unique. */
    public static List<TableDescriptor> dropIndex(
            CatalogSnapshot catalog,
            TableDescriptor table,
            IndexDescriptor index,
            boolean isCascade) {
        TableDescriptor rest = table.without(index.name());
        List<Reference> dependent = Reference.to(catalog, table).stream()
                .filter(one -> !one.isToPrimaryKey()
                        && new Reference(one.child(), one.key(), rest)
                                .uniqueIndex()
                                .isEmpty())
                .toList();
        return List.copyOf(drop(dependent, "index " + index.name(), isCascade).values());
    }

    /** Foreign keys among {@code tables} do not count. */
    public static List<TableDescriptor> dropTables(
            CatalogSnapshot catalog, List<TableDescriptor> tables, boolean isCascade) {
        List<Reference> dependent = tables.stream()
                .flatMap(table -> Reference.to(catalog, table).stream())
                .filter(one -> !contains(tables, one.child()))
                .toList();
        return dependent.isEmpty()
                ? List.of()
                : List.copyOf(
                        drop(dependent, "table " + dependent.get(0).parent().name(), isCascade)
                                .values());
    }

    private static TreeMap<Long, TableDescriptor> drop(
            List<Reference> dependent, String what, boolean isCascade) {
        if (!dependent.isEmpty() && !isCascade) {
            throw SqlError.of(
                            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                            "cannot drop " + what + " because other objects depend on it")
                    .detail(dependent.stream()
                            .map(one -> "constraint " + one.key().name() + " on table "
                                    + one.child().name() + " depends on table "
                                    + one.parent().name())
                            .collect(Collectors.joining("\n")))
                    .hint("Use DROP ... CASCADE to drop the dependent objects too.")
                    .toException();
        }
        TreeMap<Long, TableDescriptor> changed = new TreeMap<>();
        for (Reference one : dependent) {
            TableDescriptor child = changed.getOrDefault(one.child().id(), one.child());
            changed.put(
                    child.id(),
                    child.toBuilder()
                            .constraints(child.constraints().without(one.key().name()))
                            .build());
        }
        return changed;
    }

    /** {@code tables}, and with CASCADE all that reference them; 0A000 without it. */
    public static List<TableDescriptor> truncated(
            CatalogSnapshot catalog, List<TableDescriptor> tables, boolean isCascade) {
        List<TableDescriptor> all = new ArrayList<>(tables);
        for (int i = 0; i < all.size(); i++) {
            for (Reference one : Reference.to(catalog, all.get(i))) {
                if (contains(all, one.child())) {
                    continue;
                }
                if (!isCascade) {
                    throw SqlError.of(
                                    SqlState.FEATURE_NOT_SUPPORTED,
                                    "cannot truncate a table referenced in a foreign key constraint")
                            .detail("Table \"" + one.child().name() + "\" references \""
                                    + one.parent().name() + "\".")
                            .hint("Truncate table \"" + one.child().name()
                                    + "\" at the same time, or use TRUNCATE ... CASCADE.")
                            .toException();
                }
                all.add(one.child());
            }
        }
        return all;
    }

    private static boolean contains(List<TableDescriptor> tables, TableDescriptor table) {
        return tables.stream().anyMatch(one -> one.id() == table.id());
    }

    /** Rewrites the conditions of the table's CHECK constraints, and nothing else. */
    public static TableDescriptor renameColumn(TableDescriptor table, String old, String name) {
        return table.toBuilder()
                .constraints(table.constraints()
                        .map(one -> one instanceof Constraint.Check check
                                ? new Constraint.Check(
                                        check.name(),
                                        check.isValidated(),
                                        check.columnIds(),
                                        CheckExpressions.renameColumn(check.sql(), old, name))
                                : one))
                .build();
    }
}
