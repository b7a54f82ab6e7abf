package io.biplane.recovery.statement;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Workers;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.Manifest;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.session.SystemTime;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The rows of SHOW BACKUPS and SHOW BACKUP. Source of the columns: CockroachDB's page on them. */
final class BackupListing {
    static final List<ControlReply.Column> PATHS =
            List.of(new ControlReply.Column("path", SqlType.STRING));

    static final List<ControlReply.Column> OBJECTS = List.of(
            new ControlReply.Column("database_name", SqlType.STRING),
            new ControlReply.Column("parent_schema_name", SqlType.STRING),
            new ControlReply.Column("object_name", SqlType.STRING),
            new ControlReply.Column("object_type", SqlType.STRING),
            new ControlReply.Column("backup_type", SqlType.STRING),
            new ControlReply.Column("start_time", SqlType.TIMESTAMPTZ),
            new ControlReply.Column("end_time", SqlType.TIMESTAMPTZ),
            new ControlReply.Column("size_bytes", SqlType.INT8),
            new ControlReply.Column("rows", SqlType.INT8),
            new ControlReply.Column("is_full_cluster", SqlType.BOOL));

    private BackupListing() {}

    static Promise<ControlReply> paths(BackupCollection collection) {
        return collection
                .fullBackups()
                .map(folders -> new ControlReply.Rows(
                        PATHS,
                        folders.stream()
                                .map(folder -> new Object[] {"/" + folder})
                                .toList()));
    }

    /** The databases and tables of each layer at its end. */
    static Promise<ControlReply> objects(
            BackupCollection collection, BackupStatement.ShowBackup show) {
        return collection.newestChain(show.subdirectory()).flatMap(chain -> {
            List<Object[]> rows = new ArrayList<>();
            for (Layer layer : chain.layers()) {
                addRows(
                        layer.manifest(),
                        collection.metadata(layer, layer.manifest().end()).catalog(),
                        rows);
            }
            return Workers.forEach(
                            show.checksFiles() ? chain.layers() : List.<Layer>of(),
                            layer -> Workers.forEach(
                                    layer.manifest().files(), file -> collection.data(layer, file)))
                    .map(checked -> new ControlReply.Rows(OBJECTS, rows));
        });
    }

    private static void addRows(Manifest manifest, CatalogSnapshot catalog, List<Object[]> rows) {
        TreeMap<Long, Counts> byTable = new TreeMap<>();
        manifest.files()
                .forEach(file -> byTable.merge(file.tableId(), file.counts(), Counts::plus));
        for (DatabaseDescriptor database : catalog.databases()) {
            Collection<TableDescriptor> tables = catalog.tables(database.id());
            if (manifest.coverage().isComplete(database.id()) || !tables.isEmpty()) {
                rows.add(row(
                        manifest, Optional.empty(), database.name(), "database", Optional.empty()));
            }
            for (TableDescriptor table : tables) {
                Counts counts = byTable.getOrDefault(table.id(), Counts.ZERO);
                rows.add(row(
                        manifest,
                        Optional.of(catalog.qualifiedName(table)),
                        table.name(),
                        table.info().type().word(),
                        Optional.of(counts)));
            }
        }
    }

    /** @param parent the full name of an object; absent for a database, as its counts are */
    private static Object[] row(
            Manifest manifest,
            Optional<QualifiedName> parent,
            String name,
            String type,
            Optional<Counts> counts) {
        return new Object[] {
            parent.<Object>map(QualifiedName::database).orElse(Null.NULL),
            parent.map(QualifiedName::schema)
                    .filter(schema -> !schema.isEmpty())
                    .<Object>map(schema -> schema)
                    .orElse(Null.NULL),
            name,
            type,
            manifest.isFull() ? "full" : "incremental",
            manifest.isFull() ? Null.NULL : SystemTime.timestamp(manifest.start()),
            SystemTime.timestamp(manifest.end()),
            counts.<Object>map(Counts::bytes).orElse(Null.NULL),
            counts.<Object>map(Counts::rows).orElse(Null.NULL),
            manifest.coverage().isCluster()
        };
    }
}
