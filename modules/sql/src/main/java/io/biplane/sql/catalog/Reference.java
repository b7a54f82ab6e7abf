package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A foreign key with its two tables, which may be the same.
 *
 * @param child has the constraint
 * @param parent is referenced by it
 */
@NullMarked
public record Reference(TableDescriptor child, Constraint.ForeignKey key, TableDescriptor parent) {
    /** A foreign key of {@code child}, whose own version counts if it references itself. */
    public static Reference of(
            CatalogSnapshot catalog, TableDescriptor child, Constraint.ForeignKey key) {
        return new Reference(
                child,
                key,
                key.tableId() == child.id()
                        ? child
                        : catalog.table(key.tableId()).orElseThrow());
    }

    /** The foreign keys of {@code child}. */
    public static List<Reference> from(CatalogSnapshot catalog, TableDescriptor child) {
        return child.constraints().foreignKeys().stream()
                .map(key -> of(catalog, child, key))
                .toList();
    }

    /** The foreign keys that reference {@code parent}, its own included. */
    public static List<Reference> to(CatalogSnapshot catalog, TableDescriptor parent) {
        if (!parent.constraints().wasReferenced()) {
            return List.of();
        }
        List<Reference> references = new ArrayList<>();
        for (TableDescriptor table : catalog.tables()) {
            TableDescriptor child = table.id() == parent.id() ? parent : table;
            for (Constraint constraint : child.constraints().all()) {
                if (constraint instanceof Constraint.ForeignKey key
                        && key.tableId() == parent.id()) {
                    references.add(new Reference(child, key, parent));
                }
            }
        }
        return references;
    }

    /** Positions of the referencing columns, in the constraint's order. */
    public List<Integer> childOrdinals() {
        return ordinals(child, key.columnIds());
    }

    /** Positions of the referenced columns, in the same order. */
    public List<Integer> parentOrdinals() {
        return ordinals(parent, key.referencedIds());
    }

    private static List<Integer> ordinals(TableDescriptor table, List<Integer> ids) {
        return ids.stream().map(id -> table.ordinalOfId(id).orElseThrow()).toList();
    }

    /** Whether the referenced columns are the parent's primary key. */
    public boolean isToPrimaryKey() {
        return isTo(parent.primaryIndex());
    }

    /** A key may also name the region that is implicit in the index. */
    private boolean isTo(IndexDescriptor index) {
        List<Integer> sorted = parentOrdinals().stream().sorted().toList();
        OptionalInt region = parent.regionOrdinal();
        return index.isUniqueOver(sorted)
                || (region.isPresent()
                        && index.isUniqueOver(sorted.stream()
                                .filter(ordinal -> ordinal != region.getAsInt())
                                .toList()));
    }

    /** The first secondary index that keeps the referenced columns unique. */
    public Optional<IndexDescriptor> uniqueIndex() {
        return parent.indexes().stream().filter(this::isTo).findFirst();
    }

    /** The name of the parent's constraint that the key relies on. */
    public String uniqueName() {
        return isToPrimaryKey()
                ? parent.primaryKeyName()
                : uniqueIndex().orElseThrow().name();
    }
}
