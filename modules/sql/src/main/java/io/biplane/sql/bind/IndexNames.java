package io.biplane.sql.bind;

import io.biplane.base.key.Key;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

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
            CatalogSnapshot catalog, String database, RangeStatement.Relation relation) {
        if (relation instanceof RangeStatement.OfTable table) {
            return new Resolved(stored(catalog, database, table.name()), Optional.empty());
        }
        RangeStatement.OfIndex of = (RangeStatement.OfIndex) relation;
        Name name = of.index();
        Collection<TableDescriptor> candidates = of.table().isPresent()
                ? List.of(stored(catalog, database, of.table().get()))
                : catalog.tables(
                        TableNames.database(catalog, new Name(database, 0)).id());
        List<TableDescriptor> owners = candidates.stream()
                .filter(table -> table.primaryKeyName().equals(name.text())
                        || table.index(name.text()).isPresent())
                .toList();
        TableDescriptor owner = onlyOwner(owners, name).orElseThrow(() -> undefined(name));
        return new Resolved(owner, owner.index(name.text()));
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
            CatalogSnapshot catalog, String database, Query.TableName name) {
        TableDescriptor table = TableNames.resolve(catalog, database, name);
        if (table.isSystem()) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    "\"" + table.name() + "\" is a virtual table and has no ranges",
                    name.position());
        }
        return table;
    }

    /**
     * The table with the index, which may be its primary one; 42702 if several have one of that
     * name.
     */
    public static Optional<TableDescriptor> owner(
            CatalogSnapshot catalog, String database, TableChange.IndexName index) {
        String name = index.name().text();
        Collection<TableDescriptor> candidates = index.table().isPresent()
                ? List.of(TableNames.resolve(catalog, database, index.table().get()))
                : catalog.tables();
        return onlyOwner(
                candidates.stream()
                        .filter(table -> table.index(name).isPresent()
                                || table.primaryKeyName().equals(name))
                        .filter(table -> index.table().isPresent()
                                || isBeside(catalog, database, index.path(), table))
                        .toList(),
                index.name());
    }

    /** Whether the qualifiers of an index's name lead to {@code table}. */
    private static boolean isBeside(
            CatalogSnapshot catalog,
            String database,
            Query.TableName index,
            TableDescriptor table) {
        List<String> parts = new ArrayList<>(index.parts());
        parts.set(parts.size() - 1, table.name());
        return tableIfExists(catalog, database, new Query.TableName(parts, index.position()))
                .filter(found -> found.id() == table.id())
                .isPresent();
    }

    /** For IF EXISTS. */
    public static Optional<TableDescriptor> tableIfExists(
            CatalogSnapshot catalog, String database, Query.TableName name) {
        try {
            return Optional.of(TableNames.resolve(catalog, database, name));
        } catch (SqlException failure) {
            if (failure.error().state() != SqlState.UNDEFINED_TABLE) {
                throw failure;
            }
            return Optional.empty();
        }
    }
}
