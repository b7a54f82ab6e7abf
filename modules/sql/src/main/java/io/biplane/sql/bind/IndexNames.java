package io.biplane.sql.bind;

import io.biplane.base.key.Key;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Resolves the table or index that a range statement names. */
@NullMarked
public final class IndexNames {
    /**
     * An index of a table.
     *
     * @param secondary absent for the primary index
     */
    public record Resolved(TableDescriptor table, Optional<IndexDescriptor> secondary) {
        public StoredIndex stored(Key tenantPrefix) {
            StoredTable stored = new StoredTable(tenantPrefix, table);
            return secondary
                    .map(index -> stored.secondary().get(table.indexes().indexOf(index)))
                    .orElse(stored.primary());
        }
    }

    private IndexNames() {}

    /** A table stands for its primary index. Fails with 42P01, 42704, 42702 or 42809. */
    public static Resolved resolve(
            CatalogSnapshot catalog, SearchPath path, RangeStatement.Relation relation) {
        return switch (relation) {
            case RangeStatement.OfTable table ->
                new Resolved(stored(catalog, path, table.name()), Optional.empty());
            case RangeStatement.OfIndex of -> {
                Name name = of.index();
                of.table().ifPresent(table -> stored(catalog, path, table));
                TableDescriptor owner = owner(
                                catalog,
                                path,
                                new TableChange.IndexName(
                                        of.table(),
                                        new Query.TableName(List.of(name.text()), name.position())))
                        .orElseThrow(() -> undefined(name));
                yield new Resolved(owner, owner.index(name.text()));
            }
        };
    }

    /** The one table that has an index of that name; 42702 if several have. */
    public static Optional<TableDescriptor> onlyOwner(List<TableDescriptor> owners, Name index) {
        if (owners.size() > 1) {
            throw SqlError.of(
                            SqlState.AMBIGUOUS_COLUMN,
                            "index name \"" + index.text() + "\" is ambiguous")
                    .at(index.position())
                    .hint("Write the table before it: " + owners.get(0).name() + "@" + index.text())
                    .toException();
        }
        return owners.stream().findFirst();
    }

    public static SqlException undefined(Name index) {
        return new SqlException(
                SqlState.UNDEFINED_OBJECT,
                "index \"" + index.text() + "\" does not exist",
                index.position());
    }

    private static TableDescriptor stored(
            CatalogSnapshot catalog, SearchPath path, Query.TableName name) {
        TableDescriptor table = TableNames.resolve(catalog, path, name);
        if (table.isSystem() || table.info().view().isPresent()) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    "\"" + table.name() + "\" is a virtual table and has no ranges",
                    name.position());
        }
        return table;
    }

    /**
     * The table with the index, which may be its primary one. An unqualified index is looked for in
     * the schemas of the path, in their order; 42702 if several tables of a schema have one of that
     * name.
     */
    public static Optional<TableDescriptor> owner(
            CatalogSnapshot catalog, SearchPath path, TableChange.IndexName index) {
        Name name = index.name();
        Predicate<TableDescriptor> hasIndex = table -> table.info().type() == ObjectType.TABLE
                && (table.primaryKeyName().equals(name.text())
                        || table.index(name.text()).isPresent());
        if (index.table().isPresent()) {
            return Optional.of(TableNames.resolve(catalog, path, index.table().get()))
                    .filter(hasIndex);
        }
        return TableNames.searched(catalog, path, index.path()).stream()
                .flatMap(schema -> catalog
                        .database(schema.database())
                        .flatMap(database -> onlyOwner(
                                catalog.tables(database.id(), schema.name()).stream()
                                        .filter(hasIndex)
                                        .toList(),
                                name))
                        .stream())
                .findFirst();
    }
}
