package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.admin.DroppedData;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.parse.Unparser;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.DroppedObject;
import io.biplane.sqlserver.system.ZoneStore;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;

/** Creates the jobs that clear dropped tables and indexes. */
@NullMarked
public final class GcJobs implements DroppedData {
    private final ControlContext context;
    private final Jobs jobs;

    public GcJobs(ControlContext context) {
        this.context = context;
        this.jobs = new Jobs(context);
    }

    @Override
    public Promise<Unit> table(KvTransaction transaction, QualifiedName name, long id) {
        return tables(
                transaction,
                List.of(id),
                "DROP TABLE " + Unparser.name(name.database()) + "."
                        + Unparser.schema(name.schema())
                        + "." + Unparser.name(name.table()));
    }

    @Override
    public Promise<Unit> database(KvTransaction transaction, String name, List<Long> tables) {
        return tables.isEmpty()
                ? Promise.done()
                : tables(transaction, tables, "DROP DATABASE " + Unparser.name(name));
    }

    private Promise<Unit> tables(KvTransaction transaction, List<Long> ids, String statement) {
        create(transaction, ids, 0, statement);
        return new ZoneStore(context).keepForDropped(transaction, ids);
    }

    @Override
    public void index(KvTransaction transaction, TableDescriptor table, long id, String name) {
        create(
                transaction,
                List.of(table.id()),
                id,
                "DROP INDEX " + Unparser.name(table.name()) + "@" + Unparser.name(name));
    }

    @Override
    public Promise<Unit> replaced(KvTransaction transaction, long tableId, Map<Long, Long> newIds) {
        return newIds.isEmpty()
                ? Promise.done()
                : new ZoneStore(context).move(transaction, tableId, newIds);
    }

    private void create(
            KvTransaction transaction, List<Long> tables, long index, String statement) {
        jobs.create(
                transaction,
                jobs.newId(),
                new DroppedObject(context.server().tenant(), tables, index, false).job(statement));
    }
}
