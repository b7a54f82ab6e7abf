package io.biplane.sql.pgcatalog;

import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.PostgresKeywords;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What has a row in {@code pg_constraint}.
 *
 * @param ordinals of its columns in {@code table}
 * @param definition as {@code pg_get_constraintdef} gives it
 * @param check the condition of a CHECK
 */
@NullMarked
public record ListedConstraint(
        long oid,
        String name,
        Type type,
        String schema,
        TableDescriptor table,
        List<Integer> ordinals,
        boolean isValidated,
        String definition,
        Optional<String> check,
        Optional<Reference> reference) {
    /** Named as in {@code information_schema}. */
    public enum Type {
        PRIMARY_KEY,
        UNIQUE,
        CHECK,
        FOREIGN_KEY;

        public String text() {
            return name().replace('_', ' ');
        }

        boolean isIndex() {
            return this == PRIMARY_KEY || this == UNIQUE;
        }
    }

    /** Those of one table: its keys, then the others in the order in which they were added. */
    public static List<ListedConstraint> of(CatalogSnapshot catalog, TableDescriptor table) {
        List<ListedConstraint> all = new ArrayList<>();
        if (table.isSystem()) {
            return all;
        }
        for (Relation relation : Relations.indexes(table)) {
            Relation.Index index = relation.index().orElseThrow();
            // In CockroachDB that includes partial and expression indexes.
            if (index.isUnique()) {
                all.add(new ListedConstraint(
                        relation.oid(),
                        relation.name(),
                        index.isPrimary() ? Type.PRIMARY_KEY : Type.UNIQUE,
                        relation.schema(),
                        table,
                        index.key().stream()
                                .map(IndexDescriptor.Column::ordinal)
                                .toList(),
                        index.isValid(),
                        Definitions.constraint(relation),
                        Optional.empty(),
                        Optional.empty()));
            }
        }
        for (Constraint one : table.constraints().all()) {
            all.add(new ListedConstraint(
                    ObjectIds.named(table.id() + "." + one.name()),
                    one.name(),
                    one instanceof Constraint.Check ? Type.CHECK : Type.FOREIGN_KEY,
                    schemaOf(table),
                    table,
                    one.columnIds().stream()
                            .map(id -> table.ordinalOfId(id).orElseThrow())
                            .toList(),
                    one.isValidated(),
                    ConstraintText.of(catalog, table, one, PostgresKeywords::quoted),
                    one instanceof Constraint.Check check
                            ? Optional.of(check.sql())
                            : Optional.empty(),
                    one instanceof Constraint.ForeignKey key
                            ? Optional.of(Reference.of(catalog, table, key))
                            : Optional.empty()));
        }
        return all;
    }

    static String schemaOf(TableDescriptor table) {
        return table.info().schema();
    }

    ListedConstraint withNextOid() {
        return new ListedConstraint(
                oid + 1,
                name,
                type,
                schema,
                table,
                ordinals,
                isValidated,
                definition,
                check,
                reference);
    }

    /** The index that it is or relies on; 0 for none. */
    long indexOid() {
        return reference
                .map(to -> ObjectIds.part(
                        to.parent().id(),
                        to.isToPrimaryKey()
                                ? to.parent().primaryIndexId()
                                : to.uniqueIndex().orElseThrow().id()))
                .orElse(type.isIndex() ? oid : 0);
    }
}
