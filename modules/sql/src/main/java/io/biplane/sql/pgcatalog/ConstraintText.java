package io.biplane.sql.pgcatalog;

import io.biplane.sql.ast.ConstraintDefinition.Action;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.TableDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The clause that defines a CHECK or foreign key constraint. Source: PostgreSQL
 * {@code ruleutils.c}.
 */
@NullMarked
public final class ConstraintText {
    private ConstraintText() {}

    /** @param quoted writes a name */
    public static String of(
            CatalogSnapshot catalog,
            TableDescriptor table,
            Constraint constraint,
            UnaryOperator<String> quoted) {
        return (switch (constraint) {
                    case Constraint.ForeignKey key ->
                        foreignKey(Reference.of(catalog, table, key), quoted);
                    case Constraint.Check check -> "CHECK (" + check.sql() + ")";
                })
                + (constraint.isValidated() ? "" : " NOT VALID");
    }

    private static String foreignKey(Reference reference, UnaryOperator<String> quoted) {
        Constraint.ForeignKey key = reference.key();
        return "FOREIGN KEY " + columns(reference.child(), reference.childOrdinals(), quoted)
                + " REFERENCES "
                + (reference.parent().info().schema().equals(Relations.PUBLIC)
                        ? ""
                        : quoted.apply(reference.parent().info().schema()) + ".")
                + quoted.apply(reference.parent().name())
                + columns(reference.parent(), reference.parentOrdinals(), quoted)
                + (key.isMatchFull() ? " MATCH FULL" : "")
                + (key.onUpdate() == Action.NO_ACTION
                        ? ""
                        : " ON UPDATE " + key.onUpdate().text())
                + (key.onDelete() == Action.NO_ACTION
                        ? ""
                        : " ON DELETE " + key.onDelete().text());
    }

    private static String columns(
            TableDescriptor table, List<Integer> ordinals, UnaryOperator<String> quoted) {
        return ordinals.stream()
                .map(ordinal -> quoted.apply(table.column(ordinal).name()))
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
