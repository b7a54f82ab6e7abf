package io.biplane.sqlserver.job;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.EventTable;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Deletes finished jobs and old rows of the event log. It has no timer: the SQL server calls it
 * after each poll, and it reads nothing until an interval has passed. Source: CockroachDB "SHOW
 * JOBS" and the settings below.
 */
@NullMarked
public final class Retention {
    private static final Setting<Duration> JOB_TTL =
            Setting.duration("jobs.retention_time", SettingScope.APPLICATION);
    private static final Setting<Duration> JOB_INTERVAL =
            Setting.duration("jobs.registry.interval.gc", SettingScope.APPLICATION);

    /** Zero keeps the events for good. */
    private static final Setting<Duration> EVENT_TTL =
            Setting.duration("server.eventlog.ttl", SettingScope.APPLICATION);

    private static final Setting<Duration> EVENT_INTERVAL =
            Setting.duration("server.log_gc.period", SettingScope.APPLICATION);
    private static final Setting<Long> EVENTS_MAX =
            Setting.integer("server.log_gc.max_deletions_per_cycle", SettingScope.APPLICATION);

    /** Rows that one transaction deletes. Our choice: far below the limit of a command's size. */
    private static final int BATCH_ROWS = 1_000;

    private final ControlContext context;
    private final Jobs jobs;
    private final List<JobType> types;
    private final Cycle jobCycle;
    private final Cycle eventCycle;

    /** @param context the SQL server's own */
    public Retention(ControlContext context, List<JobType> types) {
        this.context = context;
        this.jobs = new Jobs(context);
        this.types = types;
        this.jobCycle = new Cycle();
        this.eventCycle = new Cycle();
    }

    /** The server has polled its rows. */
    public void onPoll() {
        if (jobCycle.beginIfDue(value(JOB_INTERVAL))) {
            deleteJobs(jobs.nowNanos() - value(JOB_TTL).toNanos()).onComplete(_ -> jobCycle.end());
        }
        if (!value(EVENT_TTL).isZero() && eventCycle.beginIfDue(value(EVENT_INTERVAL))) {
            deleteEvents(jobs.nowNanos() - value(EVENT_TTL).toNanos(), value(EVENTS_MAX))
                    .onComplete(_ -> eventCycle.end());
        }
    }

    private Promise<Unit> deleteJobs(long beforeNanos) {
        return Async.pages(beforeNanos, this::deleteJobBatch);
    }

    private Promise<Optional<Long>> deleteJobBatch(long beforeNanos) {
        return run(transaction -> jobs.all(transaction).map(all -> {
            List<JobRecord> expired = expired(all, beforeNanos);
            expired.forEach(job -> jobs.table().delete(transaction, job));
            return Optional.of(beforeNanos).filter(_ -> expired.size() == BATCH_ROWS);
        }));
    }

    private List<JobRecord> expired(List<JobRecord> all, long beforeNanos) {
        TreeSet<Long> needed = new TreeSet<>();
        for (JobType type : types) {
            needed.addAll(type.stillNeeded(all.stream()
                    .filter(job -> job.spec().type().equals(type.name()))
                    .toList()));
        }
        return all.stream()
                .filter(job -> job.status().isFinished() && job.modifiedAtNanos() < beforeNanos)
                .filter(job -> !needed.contains(job.id()))
                .limit(BATCH_ROWS)
                .toList();
    }

    private Promise<Unit> deleteEvents(long beforeNanos, long countMax) {
        if (countMax <= 0 || beforeNanos <= 0) {
            return Promise.done();
        }
        return Async.pages(countMax, left -> deleteEventBatch(beforeNanos, left));
    }

    /** Returns how many more may be deleted, unless the work is over. */
    private Promise<Optional<Long>> deleteEventBatch(long beforeNanos, long countMax) {
        EventTable table = new EventTable(context.server().tenant());
        int limit = (int) Math.min(countMax, BATCH_ROWS);
        return run(transaction -> transaction
                .scan(table.before(beforeNanos), limit, false)
                .map(page -> {
                    page.rows().forEach(row -> transaction.delete(row.key()));
                    return Optional.of(countMax - page.rows().size())
                            .filter(left -> left > 0 && left < countMax);
                }));
    }

    private <T> Promise<T> run(Function<KvTransaction, Promise<T>> body) {
        return Transactions.run(context.kv(), body);
    }

    private <T> T value(Setting<T> setting) {
        return setting.in(context.server().settings());
    }

    /** Work that is due one interval after its previous end, or after the server's start. */
    private final class Cycle {
        private long endedAtNanos = monotonicNanos();
        private boolean isRunning;

        boolean beginIfDue(Duration interval) {
            if (isRunning || monotonicNanos() - endedAtNanos < interval.toNanos()) {
                return false;
            }
            isRunning = true;
            return true;
        }

        /** A failure is left to the next cycle. */
        void end() {
            isRunning = false;
            endedAtNanos = monotonicNanos();
        }

        private long monotonicNanos() {
            return context.server().services().monotonicNanos();
        }
    }
}
