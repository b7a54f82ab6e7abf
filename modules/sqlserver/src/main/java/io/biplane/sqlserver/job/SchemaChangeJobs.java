package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.admin.SchemaJobs;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.ddl.SchemaChanger;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.parse.Unparser;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Creates the jobs of schema changes, and waits for them. */
@NullMarked
public final class SchemaChangeJobs implements SchemaJobs {
    /** Source: CockroachDB {@code jobspb.TypeSchemaChange}. */
    public static final String JOB_TYPE = "SCHEMA CHANGE";

    /** Between looks of a statement that is queued behind another change. Our choice. */
    private static final Duration QUEUE_POLL = Duration.ofMillis(50);

    private static final Duration PAUSED_POLL = Duration.ofSeconds(1);

    /**
     * The arguments of such a job. The change itself is in the table's descriptor.
     *
     * @param isRollback whether the job only rolls the change back
     */
    public record Payload(long tableId, boolean isRollback) {
        private static final int FORMAT = 1;

        byte[] encode() {
            return new ByteWriter(8).u8(FORMAT).varint(tableId).bool(isRollback).toBytes();
        }

        public static Payload of(JobRecord job) {
            ByteReader in = new ByteReader(job.spec().payload());
            in.version(FORMAT);
            return new Payload(in.varint(), in.bool());
        }
    }

    private final ControlContext context;
    private final Jobs jobs;

    /** @param onWait is run before each pause of a waiting statement */
    public SchemaChangeJobs(ControlContext context, Runnable onWait) {
        this.context = context;
        this.jobs = new Jobs(context, onWait);
    }

    @Override
    public long create(
            KvTransaction transaction, long tableId, String description, boolean isPublished) {
        return create(transaction, new Payload(tableId, false), description, !isPublished);
    }

    private long create(
            KvTransaction transaction, Payload payload, String description, boolean isCancelable) {
        long id = jobs.newId();
        jobs.create(
                transaction,
                id,
                new JobSpec(JOB_TYPE, description, payload.encode(), isCancelable, 0));
        return id;
    }

    @Override
    public Promise<Unit> await(long id) {
        jobs.notifyServers();
        return jobs.await(id).unit();
    }

    @Override
    public Promise<Unit> waitBehind(long id) {
        return Transactions.run(context.kv(), transaction -> jobs.table().find(transaction, id))
                .flatMap(job -> jobs.pause(
                        job.filter(found -> found.status().isActive()).isPresent()
                                ? QUEUE_POLL
                                : PAUSED_POLL));
    }

    @Override
    public Promise<Unit> scheduleTtl() {
        return new TtlSchedules(context).reconcile();
    }

    /**
     * Has a table's pending change rolled back if it has no job. That happens to restored tables,
     * because backups hold no jobs.
     */
    public Promise<Boolean> adoptIfOrphaned(long tableId) {
        Key prefix = TenantKeys.prefix(context.server().tenant());
        return Transactions.run(
                context.kv(),
                transaction -> transaction
                        .get(List.of(CatalogKeys.descriptor(prefix, tableId)))
                        .flatMap(values -> {
                            Optional<TableDescriptor> changing = values.get(0)
                                    .map(DescriptorCodec::decode)
                                    .filter(table -> table.change().isPresent());
                            return changing.isEmpty()
                                    ? Promise.ready(false)
                                    : adoptIfOrphaned(transaction, prefix, changing.get());
                        }));
    }

    private Promise<Boolean> adoptIfOrphaned(
            KvTransaction transaction, Key prefix, TableDescriptor table) {
        return jobs.table()
                .find(transaction, table.change().orElseThrow().jobId())
                .map(job -> {
                    boolean isOrphan = job.filter(found -> found.spec().type().equals(JOB_TYPE)
                                    && !found.status().isFinished()
                                    && Payload.of(found).tableId() == table.id())
                            .isEmpty();
                    if (isOrphan) {
                        String description = "clean-up of an unfinished schema change of "
                                + Unparser.name(table.name());
                        long id = create(
                                transaction, new Payload(table.id(), true), description, false);
                        SchemaChanger.reassign(new CatalogStore(prefix), transaction, table, id);
                    }
                    return isOrphan;
                });
    }
}
