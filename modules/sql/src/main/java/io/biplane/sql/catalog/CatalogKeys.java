package io.biplane.sql.catalog;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.SqlType;

import java.util.Collections;
import java.util.List;

/**
 * Where the catalog lives: in system tables of the tenant's own span. All of it lies below
 * {@link KeyEncoding#FIRST_USER_TABLE_ID}, so that one range can hold it and a schema change stays
 * within one range. Source of the ids: CockroachDB {@code pkg/keys/constants.go}.
 */
public final class CatalogKeys {
    /** Our choice: next to the descriptors, so that one scan reads both. */
    private static final long UNLEASABLE_TABLE_ID = 2;

    private static final long DESCRIPTOR_TABLE_ID = 3;
    private static final long ID_SEQUENCE_TABLE_ID = 7;
    private static final long NAMESPACE_TABLE_ID = 30;

    private CatalogKeys() {}

    /** The descriptor of a table, which writers guard, or of a database. */
    public static Key descriptor(Key tenantPrefix, long tableId) {
        return KeyEncoding.int8PrimaryKey(tenantPrefix, DESCRIPTOR_TABLE_ID, tableId);
    }

    /** All descriptors: what a watcher of schema changes watches. */
    public static Span descriptors(Key tenantPrefix) {
        return KeyEncoding.tableSpan(tenantPrefix, DESCRIPTOR_TABLE_ID);
    }

    /**
     * The marker of a table whose descriptor no lease covers. Its value is the descriptor's key.
     */
    public static Key unleasable(Key tenantPrefix, long tableId) {
        return KeyEncoding.int8PrimaryKey(tenantPrefix, UNLEASABLE_TABLE_ID, tableId);
    }

    /**
     * The descriptor that a marker is for. The marker's value does not say so in a replicated
     * virtual cluster, where it has the source's prefix.
     */
    public static Key markedDescriptor(Key tenantPrefix, Key marker) {
        Key markers = KeyEncoding.indexPrefix(
                tenantPrefix, UNLEASABLE_TABLE_ID, KeyEncoding.PRIMARY_INDEX_ID);
        return descriptor(tenantPrefix, new KeyReader(marker, markers.length()).varint());
    }

    /** All markers of {@link #unleasable}, followed by all descriptors. */
    public static Span markersAndDescriptors(Key tenantPrefix) {
        return new Span(
                KeyEncoding.tablePrefix(tenantPrefix, UNLEASABLE_TABLE_ID),
                descriptors(tenantPrefix).end());
    }

    /**
     * The id of the table called {@code name}. The key holds the database's name rather than its
     * id, so that the entry of a dropped table is also found in a re-created database.
     */
    public static Key namespace(Key tenantPrefix, QualifiedName name) {
        List<Object> parts = name.schema().equals(Securable.SCHEMA)
                ? List.of(name.database(), name.table())
                : List.of(name.database(), name.table(), name.schema());
        return KeyEncoding.primaryKey(
                tenantPrefix,
                NAMESPACE_TABLE_ID,
                Collections.nCopies(parts.size(), SqlType.STRING),
                parts);
    }

    /** The id of the database called {@code name}. No table has an empty name. */
    public static Key databaseNamespace(Key tenantPrefix, String name) {
        return namespace(tenantPrefix, new QualifiedName(name, ""));
    }

    /** The next free database id. */
    public static Key nextDatabaseId(Key tenantPrefix) {
        return KeyEncoding.int8PrimaryKey(tenantPrefix, ID_SEQUENCE_TABLE_ID, 1);
    }

    /** The next free table id. */
    public static Key nextTableId(Key tenantPrefix) {
        return KeyEncoding.int8PrimaryKey(tenantPrefix, ID_SEQUENCE_TABLE_ID, 0);
    }
}
