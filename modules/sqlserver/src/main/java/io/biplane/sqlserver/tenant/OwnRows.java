package io.biplane.sqlserver.tenant;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.sql.admin.ZonePort;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.record.InstanceRecord;
import io.biplane.sqlserver.system.ControlRows;
import io.biplane.sqlserver.transaction.DescriptorVersions;
import io.biplane.sqlserver.zone.ZoneTable;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A tenant server's copy of its virtual cluster's own rows: settings, table descriptors, SQL
 * servers. Immutable.
 *
 * @param settings own values by name
 * @param descriptors versions of table and database descriptors
 * @param leasable those of them that the server's lease covers
 * @param changing the rows of those that may have a pending schema change
 * @param instances the virtual cluster's SQL servers
 * @param zones the rows of {@code system.zones}
 */
record OwnRows(
        SortedMap<String, String> settings,
        DescriptorVersions descriptors,
        DescriptorVersions leasable,
        List<KvResponse.Row> changing,
        SortedMap<NodeId, InstanceRecord> instances,
        SortedMap<ZonePort.ZoneId, ZoneConfig> zones) {

    /** Nothing read yet. */
    static final OwnRows NONE = new OwnRows(
            new TreeMap<>(),
            DescriptorVersions.NONE,
            DescriptorVersions.NONE,
            List.of(),
            new TreeMap<>(),
            new TreeMap<>());

    /** The batch that reads them; all lie in one range. */
    static List<KvRequest> requests(TenantId tenant, KvRequest instances) {
        Key prefix = KeyEncoding.tenantPrefix(tenant.value());
        return List.of(
                ControlRows.settingsRequest(tenant),
                // One more than there can be, so that the scan is never cut short.
                new KvRequest.Scan(
                        CatalogKeys.markersAndDescriptors(prefix),
                        CatalogStore.TABLES_MAX + CatalogStore.DESCRIPTORS_MAX + 1,
                        false),
                instances,
                new KvRequest.Scan(ZoneTable.span(tenant), Integer.MAX_VALUE, false));
    }

    /** The response to the request for the instances. */
    static KvResponse ofInstances(List<KvResponse> responses) {
        return responses.get(2);
    }

    static OwnRows read(
            TenantId tenant,
            List<KvResponse> responses,
            SortedMap<NodeId, InstanceRecord> instances) {
        Key prefix = KeyEncoding.tenantPrefix(tenant.value());
        Span descriptorSpan = CatalogKeys.descriptors(prefix);
        List<KvResponse.Row> rows = ControlRows.rows(responses.get(1));
        List<Key> unleasable = new ArrayList<>();
        int markers = 0;
        while (markers < rows.size()
                && !descriptorSpan.contains(rows.get(markers).key())) {
            unleasable.add(
                    CatalogKeys.markedDescriptor(prefix, rows.get(markers++).key()));
        }
        List<KvResponse.Row> changing = new ArrayList<>();
        for (KvResponse.Row row : rows.subList(markers, rows.size())) {
            if (DescriptorCodec.mayHaveChange(row.value())) {
                changing.add(row);
                if (DescriptorCodec.decode(row.value()).isConverting()) {
                    unleasable.add(row.key());
                }
            }
        }
        DescriptorVersions descriptors = new DescriptorVersions(rows.subList(markers, rows.size()));

        return new OwnRows(
                ControlRows.settings(tenant, responses.get(0)),
                descriptors,
                descriptors.without(unleasable),
                changing,
                instances,
                zones(tenant, responses.get(3)));
    }

    private static SortedMap<ZonePort.ZoneId, ZoneConfig> zones(
            TenantId tenant, KvResponse response) {
        List<KvResponse.Row> rows = ControlRows.rows(response);
        return rows.isEmpty()
                ? NONE.zones()
                : new ZoneTable(tenant)
                        .read(rows.stream()
                                .map(row -> new ScanPage.Pair(row.key(), row.value()))
                                .toList());
    }

    /** Whether the catalog has a table or a created database that is not among these rows. */
    boolean lacksAnyOf(TenantId tenant, CatalogSnapshot catalog) {
        Key prefix = KeyEncoding.tenantPrefix(tenant.value());
        Stream<Long> databases = catalog.databases().stream()
                .filter(database -> !database.isBuiltIn())
                .map(DatabaseDescriptor::id);
        return Stream.concat(databases, catalog.tables().stream().map(TableDescriptor::id))
                .anyMatch(
                        id -> descriptors.of(CatalogKeys.descriptor(prefix, id)).isEmpty());
    }
}
