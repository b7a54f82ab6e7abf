package io.biplane.sql.pgcatalog;

import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.pgcatalog.Relation.Index;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All relations of one database and of the system, by id and by name. A table without a primary key
 * looks as it does in PostgreSQL: neither its hidden column nor the index on it is here.
 */
final class Relations {
    static final String PUBLIC = "public";

    private final TreeMap<Long, Relation> byOid = new TreeMap<>();
    private final TreeMap<String, Relation> byName = new TreeMap<>();

    Relations(Collection<TableDescriptor> tables) {
        for (TableDescriptor table : tables) {
            if (!table.info().type().isRelation()) {
                continue;
            }
            add(new Relation(
                    ObjectIds.table(table.id()),
                    table.name(),
                    table.info().schema(),
                    table,
                    Optional.empty()));
            indexes(table).forEach(this::add);
        }
        for (SystemTable table : CatalogTables.all()) {
            if (!CatalogTables.isSchema(table.schema())) {
                continue;
            }
            add(new Relation(
                    table.oid(),
                    table.name(),
                    table.schema(),
                    table.descriptor(),
                    Optional.empty()));
        }
    }

    private void add(Relation relation) {
        byOid.put(relation.oid(), relation);
        // An index may have the name of another table's; the first one has it then.
        byName.putIfAbsent(relation.schema() + "." + relation.name(), relation);
    }

    static List<Relation> indexes(TableDescriptor table) {
        List<Relation> indexes = new ArrayList<>();
        if (table.hasPrimaryKey()) {
            indexes.add(new Relation(
                    ObjectIds.part(table.id(), table.primaryIndexId()),
                    table.primaryKeyName(),
                    table.info().schema(),
                    table,
                    Optional.of(new Index(
                            true,
                            true,
                            table.primaryIndex().declared(),
                            List.of(),
                            Optional.empty(),
                            true,
                            false,
                            List.of()))));
        }
        for (IndexDescriptor index : table.indexes()) {
            indexes.add(new Relation(
                    ObjectIds.part(table.id(), index.id()),
                    index.name(),
                    table.info().schema(),
                    table,
                    Optional.of(new Index(
                            false,
                            index.isUnique(),
                            index.declared(),
                            index.stored(),
                            index.predicateSql(),
                            index.isReadable(),
                            index.options().isInverted(),
                            index.ordinals().stream()
                                    .map(table::column)
                                    .filter(ColumnDescriptor::isIndexExpression)
                                    .map(column ->
                                            column.computed().orElseThrow().sql())
                                    .toList()))));
        }
        return indexes;
    }

    /** All, ordered by id. */
    List<Relation> all() {
        return List.copyOf(byOid.values());
    }

    /** The indexes of a table, ordered by id. */
    List<Relation> indexesOf(Relation table) {
        return table.isSystem() || table.isIndex()
                ? List.of()
                : Collections.unmodifiableList(indexes(table.table()));
    }

    Optional<Relation> withOid(long oid) {
        return Optional.ofNullable(byOid.get(oid));
    }

    Optional<Relation> named(String schema, String name) {
        return Optional.ofNullable(byName.get(schema + "." + name));
    }

    static long schemaOid(String name) {
        return switch (name) {
            case PUBLIC -> ObjectIds.PUBLIC_SCHEMA;
            case CatalogTables.CATALOG_SCHEMA -> ObjectIds.CATALOG_SCHEMA;
            case CatalogTables.INFORMATION_SCHEMA -> ObjectIds.INFORMATION_SCHEMA;
            default -> ObjectIds.named(name);
        };
    }
}
