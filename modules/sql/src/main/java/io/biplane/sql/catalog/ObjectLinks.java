package io.biplane.sql.catalog;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * What an object depends on, apart from foreign keys. Descriptors hold no back references. All
 * links stay within one database.
 */
@NullMarked
public final class ObjectLinks {
    private ObjectLinks() {}

    /** Its schema, the types of its columns, the sequences it calls, and the sources of a view. */
    public static List<TableDescriptor> needs(CatalogSnapshot catalog, TableDescriptor object) {
        TreeMap<Long, TableDescriptor> found = new TreeMap<>();
        Consumer<TableDescriptor> add = one -> found.put(one.id(), one);
        Consumer<String> addCalled =
                sql -> SequenceNames.in(sql).forEach(name -> catalog.table(name).ifPresent(add));
        catalog.schema(object.databaseId(), object.info().schema()).ifPresent(add);
        for (ColumnDescriptor column : object.columns()) {
            EnumType.within(column.type().kind())
                    .flatMap(kind -> catalog.table(kind.id()))
                    .ifPresent(add);
            column.defaultSql().ifPresent(addCalled);
        }
        object.info().view().ifPresent(view -> {
            addCalled.accept(view.sql());
            view.sources().forEach(source -> catalog.table(source.id()).ifPresent(add));
        });
        found.remove(object.id());
        return List.copyOf(found.values());
    }

    /** The objects that need {@code object}, by schema and name. */
    public static List<TableDescriptor> dependents(
            CatalogSnapshot catalog, TableDescriptor object) {
        return catalog.tables(object.databaseId()).stream()
                .filter(other ->
                        needs(catalog, other).stream().anyMatch(one -> one.id() == object.id()))
                .toList();
    }

    /** The sequences that belong to columns of {@code table}. */
    public static List<TableDescriptor> ownedBy(CatalogSnapshot catalog, TableDescriptor table) {
        return catalog.tables(table.databaseId()).stream()
                .filter(other -> other.info()
                        .sequence()
                        .filter(one -> one.isOwnedBy(table.id()))
                        .isPresent())
                .toList();
    }

    /** The same for one column. */
    public static List<TableDescriptor> ownedBy(
            CatalogSnapshot catalog, TableDescriptor table, int column) {
        return ownedBy(catalog, table).stream()
                .filter(one -> one.info()
                                .sequence()
                                .orElseThrow()
                                .owner()
                                .orElseThrow()
                                .column()
                        == column)
                .toList();
    }

    /** {@code object} with each enum among its column types replaced. */
    public static TableDescriptor withTypes(
            TableDescriptor object, UnaryOperator<EnumType> change) {
        return object.toBuilder()
                .columns(object.columns().stream()
                        .map(column -> withType(column, change))
                        .toList())
                .build();
    }

    private static ColumnDescriptor withType(
            ColumnDescriptor column, UnaryOperator<EnumType> change) {
        Kind old = column.type().kind();
        return EnumType.within(old)
                .map(change)
                .map(kind -> column.withType(
                        SqlType.of(old.element().isPresent() ? Types.arrayOf(kind) : kind.kind())))
                .orElse(column);
    }

    /** The enum that a descriptor of {@link ObjectType#TYPE} defines. */
    public static EnumType enumOf(TableDescriptor type) {
        return EnumType.within(type.column(0).type().kind()).orElseThrow();
    }

    /** Whether {@code object} is the sequence of an identity column. */
    public static boolean isOfIdentity(CatalogSnapshot catalog, TableDescriptor object) {
        return object.info()
                .sequence()
                .flatMap(SequenceDefinition::owner)
                .filter(owner -> catalog.table(owner.table())
                        .filter(table -> table.info().isIdentity(owner.column()))
                        .isPresent())
                .isPresent();
    }
}
