package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.admin.Cron;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.ScheduleRecord;
import io.biplane.sqlserver.record.ScheduleSpec;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Keeps one schedule for each table with row-level TTL. Schedules follow the descriptors, so a
 * table gets its own however it came to be: by a statement, a transaction or a restore.
 */
@NullMarked
public final class TtlSchedules {
    private static final int FORMAT = 1;

    private final ControlContext context;
    private final Schedules schedules;
    private final Jobs jobs;

    public TtlSchedules(ControlContext context) {
        this.context = context;
        this.schedules = new Schedules(context);
        this.jobs = new Jobs(context);
    }

    public static boolean isTtl(ScheduleRecord schedule) {
        return schedule.spec().jobType().equals(RowTtlJob.JOB_TYPE);
    }

    /** The table in the payload of a schedule or of its job. */
    static long tableId(byte[] payload) {
        ByteReader in = new ByteReader(payload);
        in.version(FORMAT);
        return in.varint();
    }

    /** Creates, changes and deletes schedules until they match the catalog. */
    public Promise<Unit> reconcile() {
        CatalogStore store = context.server().catalogStore();
        return Transactions.run(
                        context.kv(),
                        transaction -> store.load(transaction)
                                .flatMap(catalog -> schedules
                                        .all(transaction)
                                        .then(stored -> reconcile(transaction, catalog, stored))))
                .unit();
    }

    private void reconcile(
            KvTransaction transaction, CatalogSnapshot catalog, List<ScheduleRecord> stored) {
        TreeMap<Long, ScheduleSpec> wanted = new TreeMap<>();
        catalog.tables()
                .forEach(table ->
                        RowTtl.of(table).ifPresent(ttl -> wanted.put(table.id(), spec(ttl))));
        for (ScheduleRecord old : stored.stream().filter(TtlSchedules::isTtl).toList()) {
            ScheduleSpec spec = wanted.remove(tableId(old.payload()));
            if (spec == null) {
                schedules.table().delete(transaction, old);
                continue;
            }
            boolean isOnTime =
                    spec.recurrence().toString().equals(old.spec().recurrence().toString());
            if (!isOnTime || !spec.label().equals(old.spec().label())) {
                ScheduleRecord next = old.with(spec);
                schedules
                        .table()
                        .update(
                                transaction,
                                old,
                                isOnTime || old.isPaused()
                                        ? next
                                        : next.advanced(jobs.nowNanos(), ""));
            }
        }
        wanted.forEach((tableId, spec) -> schedules
                .table()
                .insert(
                        transaction,
                        new ScheduleRecord(
                                jobs.newId(),
                                spec,
                                ControlContext.NODE_USER,
                                jobs.nowNanos(),
                                OptionalLong.of(spec.recurrence().nextNanos(jobs.nowNanos())),
                                "",
                                0,
                                new ByteWriter(8).u8(FORMAT).varint(tableId).toBytes())));
    }

    /** Source: the output of SHOW SCHEDULES on CockroachDB's page on row-level TTL. */
    private static ScheduleSpec spec(RowTtl ttl) {
        long id = ttl.table().id();
        return new ScheduleSpec(
                "row-level-ttl: " + ttl.table().name() + " [" + id + "]",
                RowTtlJob.JOB_TYPE,
                "{\"tableId\": " + id + "}",
                Cron.parse(ttl.cron()),
                ScheduleSpec.Overlap.WAIT,
                0);
    }
}
