package io.biplane.recovery.backup;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Workers;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.format.Coverage;
import io.biplane.recovery.format.Metadata;
import io.biplane.recovery.format.Versions;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sqlserver.bulk.BulkKv;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads the rows of system tables that a manifest holds. */
final class MetadataExport {

    private MetadataExport() {}

    /**
     * The rows at the window's end. With all revisions, the rows at its start and every change
     * since: a manifest does not depend on the metadata of the one before it.
     */
    static Promise<List<KeyVersion>> read(
            BulkKv kv, List<Span> spans, BulkKv.Window window, Consumer<BulkKv.Page> onPage) {
        List<BulkKv.Window> windows = new ArrayList<>();
        windows.add(window.allRevisions() ? window : BulkKv.Window.at(window.upTo()));
        if (window.allRevisions() && !window.after().isZero()) {
            windows.add(BulkKv.Window.at(window.after()));
        }
        List<List<KeyVersion>> pages = new ArrayList<>();
        return Workers.forEach(
                        windows,
                        part -> Workers.forEach(
                                spans,
                                span -> kv.export(span, part, page -> {
                                    onPage.accept(page);
                                    pages.add(page.versions());
                                    return Promise.done();
                                })))
                .map(done -> Versions.merge(pages));
    }

    /** Leaves out the descriptors that a backup of databases or tables does not cover. */
    static List<KeyVersion> covered(List<KeyVersion> rows, Coverage coverage) {
        if (coverage.isCluster()) {
            return rows;
        }
        TreeSet<Long> ids = new TreeSet<>(coverage.databases());
        DatabaseDescriptor.BUILT_IN.forEach(database -> ids.add(database.id()));
        for (TableDescriptor table : Metadata.catalog(rows).tables()) {
            if (coverage.tables().contains(table.id())) {
                ids.addAll(List.of(table.id(), table.databaseId()));
            }
        }
        TreeSet<Key> keys = new TreeSet<>();
        ids.forEach(
                id -> keys.add(CatalogKeys.descriptor(TenantKeys.prefix(coverage.tenant()), id)));
        return rows.stream().filter(row -> keys.contains(row.key())).toList();
    }
}
