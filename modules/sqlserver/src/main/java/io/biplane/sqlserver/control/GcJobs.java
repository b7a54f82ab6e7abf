package io.biplane.sqlserver.control;

import io.biplane.sql.admin.DroppedData;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.Promise;
import io.biplane.sql.parse.Unparser;
import io.biplane.sqlserver.record.DroppedObject;

import org.jspecify.annotations.NullMarked;

import java.util.SortedMap;

/** Creates the jobs that clear dropped tables and indexes. */
@NullMarked
final class GcJobs implements DroppedData {
    private final ControlContext context;
    private final Jobs jobs;

    GcJobs(ControlContext context) {
        this.context = context;
        this.jobs = new Jobs(context);
    }

    @Override
    public Promise<?> tables(KvTransaction transaction, SortedMap<Long, QualifiedName> tables) {
        tables.forEach((id, name) -> create(
                transaction,
                id,
                0,
                "DROP TABLE " + Unparser.name(name.database()) + ".public."
                        + Unparser.name(name.table())));
        return tables.isEmpty()
                ? Promise.ready(true)
                : new ZoneStatements(context).keepForDropped(transaction, tables.keySet());
    }

    @Override
    public void index(KvTransaction transaction, TableDescriptor table, IndexDescriptor index) {
        create(
                transaction,
                table.id(),
                index.id(),
                "DROP INDEX " + Unparser.name(table.name()) + "@" + Unparser.name(index.name()));
    }

    private void create(KvTransaction transaction, long table, long index, String statement) {
        jobs.create(
                transaction,
                jobs.newId(),
                new DroppedObject(context.server().tenant(), table, index, false).job(statement));
    }
}
