package io.biplane.sql.bind;

import io.biplane.base.key.Key;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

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

    /** The table with the index; 42702 if several have one of that name and none is meant. */
    public static Optional<TableDescriptor> owner(
            CatalogSnapshot catalog, String database, Statement.DropIndex drop) {
        Name index = drop.index();
        if (drop.table().isPresent()) {
            TableDescriptor table =
                    TableNames.resolve(catalog, database, drop.table().get());
            return Optional.of(table).filter(known -> known.index(index.text()).isPresent());
        }
        List<TableDescriptor> owners =
                catalog
                        .tables(TableNames.database(catalog, new Name(database, 0))
                                .id())
                        .stream()
                        .filter(table -> table.index(index.text()).isPresent())
                        .toList();
        return onlyOwner(owners, index);
    }
}
