package io.biplane.recovery.format;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.types.KeyEncoding;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a backup covers.
 *
 * @param tenant the virtual cluster whose keys it holds
 * @param tenantName its name when the backup was taken
 * @param version its active version
 * @param isCluster whether it holds all databases, and the users, zones and settings
 * @param databases ids of the databases of which it holds all tables; none if {@code isCluster}
 * @param tables ids of the tables whose data it holds
 */
public record Coverage(
        TenantId tenant,
        String tenantName,
        ClusterVersion version,
        boolean isCluster,
        SortedSet<Long> databases,
        SortedSet<Long> tables) {

    public Coverage {
        if (!tables.isEmpty() && tables.first() < TenantKeys.FIRST_USER_TABLE_ID) {
            throw new IllegalArgumentException(tables.first() + " is not the id of a user's table");
        }
        databases = Collections.unmodifiableSortedSet(new TreeSet<>(databases));
        tables = Collections.unmodifiableSortedSet(new TreeSet<>(tables));
    }

    /** Whether the backup holds all tables of a database. */
    public boolean isComplete(long databaseId) {
        return isCluster || databases.contains(databaseId);
    }

    /** The keys of one of the tables. */
    public Span span(long tableId) {
        return KeyEncoding.tableSpan(TenantKeys.prefix(tenant), tableId);
    }

    public void write(ByteWriter out) {
        out.varint(tenant.value()).text(tenantName).clusterVersion(version).bool(isCluster);
        Fields.writeIds(out, databases);
        Fields.writeIds(out, tables);
    }

    public static Coverage read(ByteReader in) {
        return new Coverage(
                new TenantId(in.varint()),
                in.text(),
                in.clusterVersion(),
                in.bool(),
                Fields.readIds(in),
                Fields.readIds(in));
    }
}
