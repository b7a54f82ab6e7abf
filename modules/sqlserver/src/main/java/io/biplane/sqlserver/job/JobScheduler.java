package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.JobQueue;
import io.biplane.sqlserver.record.ScheduleRecord;
import io.biplane.sqlserver.record.ScheduleSpec;
import io.biplane.sqlserver.record.ScheduleTable;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Starts the jobs of schedules that are due. Every SQL server tries when its poll shows one. A job
 * commits together with its schedule's next time, so each run starts one job at most. Source:
 * CockroachDB {@code jobs.jobScheduler}.
 */
public final class JobScheduler {
    /** Our choice: CockroachDB waits a minute, which is longer than most simulated jobs. */
    private static final Duration RECHECK_DELAY = Duration.ofSeconds(5);

    private final ControlContext context;
    private final Jobs jobs;
    private final ScheduleTable table;
    private final List<JobType> types;

    /** The schedules for which a transaction of this server is under way. */
    private final TreeSet<Long> starting = new TreeSet<>();

    /** @param context the SQL server's own */
    public JobScheduler(ControlContext context, List<JobType> types) {
        this.context = context;
        this.jobs = new Jobs(context);
        this.table = new ScheduleTable(context.server().tenant());
        this.types = types;
    }

    /** The server's poll shows that a schedule is due. */
    public void onDue(JobQueue.ScheduleEntry due) {
        if (!starting.add(due.id())) {
            return;
        }
        ifStillDue(due, this::run)
                .recover(
                        SqlError.class,
                        error -> Jobs.isTransient(error)
                                ? Promise.failed(error)
                                : ifStillDue(
                                        due,
                                        (transaction, schedule) -> Promise.ready(schedule.failed(
                                                jobs.nowNanos(),
                                                "failed to start a job: " + error.message()))))
                .onComplete(outcome -> starting.remove(due.id()));
    }

    /** Replaces the schedule's row, unless another server or a statement has changed its time. */
    private Promise<Unit> ifStillDue(
            JobQueue.ScheduleEntry due,
            BiFunction<KvTransaction, ScheduleRecord, Promise<ScheduleRecord>> change) {
        return Transactions.run(
                        context.kv(),
                        transaction -> table.find(transaction, due.id())
                                .flatMap(found -> found.filter(schedule -> schedule.nextRunAtNanos()
                                                .equals(OptionalLong.of(due.dueAtNanos())))
                                        .map(before -> change.apply(transaction, before)
                                                .map(after -> {
                                                    table.update(transaction, before, after);
                                                    return after.lastJobId() != before.lastJobId();
                                                }))
                                        .orElseGet(() -> Promise.ready(false))))
                .then(hasNewJob -> {
                    if (hasNewJob) {
                        jobs.notifyServers();
                    }
                })
                .unit();
    }

    private Promise<ScheduleRecord> run(KvTransaction transaction, ScheduleRecord schedule) {
        ScheduleSpec.Overlap policy = schedule.spec().onPreviousRunning();
        if (policy == ScheduleSpec.Overlap.START) {
            return start(transaction, schedule);
        }
        return jobs.table().find(transaction, schedule.lastJobId()).flatMap(last -> {
            if (last.isEmpty() || last.get().status().isFinished()) {
                return start(transaction, schedule);
            }
            return Promise.ready(
                    policy == ScheduleSpec.Overlap.SKIP
                            ? schedule.advanced(
                                    jobs.nowNanos(), "rescheduled due to 1 already running")
                            : schedule.dueAt(
                                    jobs.nowNanos() + RECHECK_DELAY.toNanos(),
                                    "delayed due to 1 already running"));
        });
    }

    private Promise<ScheduleRecord> start(KvTransaction transaction, ScheduleRecord schedule) {
        long jobId = jobs.newId();
        return type(schedule.spec().jobType())
                .createJob(context.as(schedule.owner()), transaction, schedule, jobId)
                .map(created -> schedule.advanced(jobs.nowNanos(), "").withLastJob(jobId));
    }

    private ScheduledJobType type(String name) {
        for (JobType type : types) {
            if (type.name().equals(name) && type instanceof ScheduledJobType scheduled) {
                return scheduled;
            }
        }
        throw new InvariantViolation("a schedule for jobs of type " + name);
    }
}
