package io.biplane.recovery.format;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.storage.StorageTables;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.sql.admin.ZonePort;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.UserRow;
import io.biplane.sqlserver.zone.ZoneTable;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What a backup holds beside table data, at one time. A backup of databases or tables has only the
 * catalog.
 *
 * <p>The other system tables describe the running cluster and are left out: SQL instances, jobs,
 * schedules, protected timestamps, userfiles, statistics and the list of virtual clusters.
 *
 * @param overridesForAll the operator's settings for all virtual clusters; only from {@code system}
 * @param connections the URI of each external connection
 */
public record Metadata(
        CatalogSnapshot catalog,
        SortedMap<ZonePort.ZoneId, ZoneConfig> zones,
        SortedMap<String, UserRow> users,
        List<SystemTables.Membership> memberships,
        SortedMap<String, String> settings,
        SortedMap<String, String> overridesForAll,
        SortedMap<String, String> connections) {

    /** The system tables whose rows a backup holds. */
    public static List<Span> spans(Coverage coverage) {
        TenantId tenant = coverage.tenant();
        List<Span> spans = new ArrayList<>(List.of(descriptors(tenant)));
        if (coverage.isCluster()) {
            spans.addAll(List.of(
                    SystemTables.users(tenant),
                    ZoneTable.span(tenant),
                    SystemTables.settings(tenant),
                    SystemTables.roleMembers(tenant),
                    StorageTables.connections(tenant)));
            if (tenant.isSystem()) {
                spans.add(SystemTables.overridesForAll());
            }
        }
        return spans;
    }

    public static Span descriptors(TenantId tenant) {
        return CatalogKeys.descriptors(TenantKeys.prefix(tenant));
    }

    /**
     * Decodes a manifest's rows at a time that it covers; fails with XX001.
     *
     * @param name of the manifest, for messages
     */
    public static Metadata of(String name, Manifest manifest, Timestamp time) {
        try {
            Metadata metadata =
                    of(manifest.coverage().tenant(), Versions.liveAt(manifest.metadata(), time));
            for (TableDescriptor table : metadata.catalog.tables()) {
                if (!manifest.coverage().tables().contains(table.id())
                        || metadata.catalog.database(table.databaseId()).isEmpty()) {
                    throw Versions.malformed("table " + table.name() + " is incomplete");
                }
                // Fails if an index names a column that the table lacks.
                new StoredTable(Key.MIN, table);
            }
            return metadata;
        } catch (SqlException
                | CorruptDataException
                | IllegalArgumentException
                | IndexOutOfBoundsException unreadable) {
            throw FileKind.damaged(name, String.valueOf(unreadable.getMessage()));
        }
    }

    private static Metadata of(TenantId tenant, List<KeyVersion> live) {
        TreeMap<String, UserRow> users = new TreeMap<>();
        for (ScanPage.Pair row : rows(live, SystemTables.users(tenant))) {
            users.put(SystemTables.userOf(tenant, row.key()), UserRow.decode(row.value()));
        }
        return new Metadata(
                catalog(Versions.within(live, descriptors(tenant))),
                new ZoneTable(tenant).read(rows(live, ZoneTable.span(tenant))),
                users,
                rows(live, SystemTables.roleMembers(tenant)).stream()
                        .map(row -> SystemTables.membershipOf(tenant, row.key()))
                        .toList(),
                texts(
                        live,
                        SystemTables.settings(tenant),
                        key -> SystemTables.settingOf(tenant, key)),
                texts(
                        live,
                        SystemTables.overridesForAll(),
                        key -> SystemTables.overrideOf(key).name()),
                texts(
                        live,
                        StorageTables.connections(tenant),
                        key -> StorageTables.connectionName(tenant, key)));
    }

    /** A table of names and single texts. */
    private static SortedMap<String, String> texts(
            List<KeyVersion> live, Span span, Function<Key, String> name) {
        TreeMap<String, String> texts = new TreeMap<>();
        rows(live, span)
                .forEach(row -> texts.put(name.apply(row.key()), RowCodec.decodeOne(row.value())));
        return texts;
    }

    /** The catalog of descriptor rows. Of several versions of a table, the last counts. */
    public static CatalogSnapshot catalog(List<KeyVersion> descriptors) {
        return DescriptorCodec.catalog(
                descriptors.stream().flatMap(row -> row.value().stream()).toList());
    }

    private static List<ScanPage.Pair> rows(List<KeyVersion> live, Span span) {
        return Versions.within(live, span).stream()
                .map(row -> new ScanPage.Pair(row.key(), row.value().orElseThrow()))
                .toList();
    }
}
