package io.biplane.sqlserver.job;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Key;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * Runs the migrations of a finalization one after another, each as a job. {@code system.migrations}
 * names the job of each, so a finalization that is repeated, or runs twice at once, waits for the
 * same job. Source: CockroachDB {@code upgrademanager.Manager}.
 */
@NullMarked
public final class Migrations {
    public static final String JOB_TYPE = "MIGRATION";

    private static final int FORMAT = 1;

    /** The payload of a job: one migration of the upgrade to a version. */
    public record Task(ClusterVersion to, Migration migration) {
        public static Task of(JobSpec spec) {
            ByteReader in = new ByteReader(spec.payload());
            in.version(FORMAT);
            return new Task(ClusterVersion.parse(in.text()), Migration.ofStep(in.varint()));
        }

        private JobSpec spec() {
            byte[] payload = new ByteWriter(16)
                    .varint(FORMAT)
                    .text(to.toString())
                    .varint(migration.step())
                    .toBytes();
            String description =
                    "Upgrade to " + to + "-" + migration.step() + ": " + migration.purpose();
            return new JobSpec(JOB_TYPE, description, payload, false, 0);
        }
    }

    private Migrations() {}

    /** Completes when all have succeeded. A paused job holds it up until the job is resumed. */
    public static Promise<Unit> run(
            ControlContext context, ClusterVersion from, ClusterVersion to) {
        Jobs jobs = new Jobs(context.as(ControlContext.NODE_USER));
        return Async.each(
                Migration.between(from, to),
                migration -> Transactions.run(
                                context.kv(),
                                transaction ->
                                        job(context, jobs, transaction, new Task(to, migration)))
                        .then(_ -> jobs.notifyServers())
                        .flatMap(id -> jobs.await(id, JobStatus::isFinished))
                        .then(job -> job.error().ifPresent(error -> {
                            throw error.toException();
                        })));
    }

    /** The id of the task's job. A restored virtual cluster may have lost the job itself. */
    private static Promise<Long> job(
            ControlContext context, Jobs jobs, KvTransaction transaction, Task task) {
        Key key = SystemTables.migration(
                context.server().tenant(), task.to(), task.migration().step());
        return transaction
                .get(List.of(key))
                .flatMap(rows -> rows.get(0)
                        .map(row -> jobs.table()
                                .find(transaction, Long.parseLong(RowCodec.decodeOne(row))))
                        .orElseGet(() -> Promise.ready(Optional.empty())))
                .map(known -> known.map(JobRecord::id).orElseGet(() -> {
                    long id = jobs.newId();
                    jobs.create(transaction, id, task.spec());
                    transaction.put(key, RowCodec.encode(Long.toString(id)));
                    return id;
                }));
    }
}
