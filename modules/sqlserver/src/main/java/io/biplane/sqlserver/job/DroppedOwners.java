package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.record.ScheduleTable;
import io.biplane.sqlserver.record.UserRecord;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;

/**
 * Detaches jobs and schedules from users that are dropped, so that a later user of the same name
 * does not inherit them. Their owner gets a name that no user can have: {@code ada (dropped)}.
 */
@NullMarked
public final class DroppedOwners {
    private static final String SUFFIX = " (dropped)";

    private DroppedOwners() {}

    /** Buffers the changes, in the transaction that drops the users. */
    public static Promise<Unit> detach(
            KvTransaction transaction, TenantId tenant, Collection<String> users) {
        if (users.isEmpty()) {
            return Promise.done();
        }
        JobTable jobs = new JobTable(tenant);
        ScheduleTable schedules = new ScheduleTable(tenant);
        return Jobs.all(transaction, tenant)
                .then(all -> all.stream()
                        .filter(job -> users.contains(job.user()))
                        .forEach(job -> jobs.update(
                                transaction,
                                job,
                                job.ownedBy(job.user() + SUFFIX),
                                job.modifiedAtNanos())))
                .flatMap(_ -> Schedules.all(transaction, tenant))
                .then(all -> all.stream()
                        .filter(schedule -> users.contains(schedule.owner()))
                        .forEach(schedule -> schedules.update(
                                transaction,
                                schedule,
                                schedule.ownedBy(schedule.owner() + SUFFIX))))
                .unit();
    }

    /** Who owns the objects that a job creates: its user, or admin if that has been dropped. */
    public static String ownerOfResults(JobRecord job) {
        return job.user().endsWith(SUFFIX) ? UserRecord.ADMIN : job.user();
    }
}
