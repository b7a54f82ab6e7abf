package io.biplane.recovery.storage;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.SqlType;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Keys of the system tables that hold a virtual cluster's connections and userfiles. */
public final class StorageTables {
    /** Source: CockroachDB {@code system.external_connections}. */
    private static final long CONNECTIONS = 52;

    /** Our choice: the last ids below those of databases. CockroachDB uses ordinary tables. */
    private static final long USER_FILE_NAMES = 98;

    private static final long USER_FILE_CONTENTS = 99;

    private StorageTables() {}

    /** {@code system.external_connections}, all rows. */
    public static Span connections(TenantId owner) {
        return KeyEncoding.tableSpan(prefix(owner), CONNECTIONS);
    }

    public static Key connection(TenantId owner, String name) {
        return key(owner, CONNECTIONS, name);
    }

    public static String connectionName(TenantId owner, Key key) {
        return text(owner, CONNECTIONS, key);
    }

    static Span userFileNames(TenantId owner) {
        return KeyEncoding.tableSpan(prefix(owner), USER_FILE_NAMES);
    }

    static Key userFileName(TenantId owner, String path) {
        return key(owner, USER_FILE_NAMES, path);
    }

    static Key userFileContent(TenantId owner, String path) {
        return key(owner, USER_FILE_CONTENTS, path);
    }

    /** The path in the key of a name. */
    static String userFilePath(TenantId owner, Key key) {
        return text(owner, USER_FILE_NAMES, key);
    }

    private static Key key(TenantId owner, long table, String text) {
        return KeyEncoding.primaryKey(prefix(owner), table, List.of(SqlType.STRING), List.of(text));
    }

    private static String text(TenantId owner, long table, Key key) {
        Key index = KeyEncoding.indexPrefix(prefix(owner), table, KeyEncoding.PRIMARY_INDEX_ID);
        return new String(new KeyReader(key, index.length()).bytes(), StandardCharsets.UTF_8);
    }

    private static Key prefix(TenantId owner) {
        return KeyEncoding.tenantPrefix(owner.value());
    }
}
