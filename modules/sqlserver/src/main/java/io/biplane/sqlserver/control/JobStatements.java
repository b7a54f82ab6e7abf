package io.biplane.sqlserver.control;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.admin.JobPort;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.types.Null;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.job.Schedules;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.system.UserDirectory;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** The statements on jobs and schedules. Source of the errors: CockroachDB {@code pkg/jobs}. */
@NullMarked
final class JobStatements implements JobPort {

    private static final Comparator<JobRecord> SHOWN_ORDER = Comparator.<JobRecord>comparingLong(
                    job -> job.status().isFinished() ? job.modifiedAtNanos() : Long.MAX_VALUE)
            .thenComparingLong(JobRecord::id)
            .reversed();

    private final ControlContext context;
    private final Jobs jobs;

    JobStatements(ControlContext context) {
        this.context = context;
        this.jobs = new Jobs(context);
    }

    @Override
    public Promise<List<Object[]>> jobs() {
        return SystemPrivileges.has(context, SystemPrivilege.VIEWJOB)
                .flatMap(seesAll -> Transactions.run(context.kv(), jobs::all)
                        .map(all -> all.stream()
                                .filter(job -> seesAll || job.user().equals(context.user()))
                                .sorted(SHOWN_ORDER)
                                .map(JobStatements::row)
                                .toList()));
    }

    private static Object[] row(JobRecord job) {
        String runningStatus = job.progress().runningStatus();
        return new Object[] {
            job.id(),
            job.spec().type(),
            job.spec().description(),
            job.user(),
            job.status().word(),
            runningStatus.isEmpty() || job.status().isFinished() ? Null.NULL : runningStatus,
            RowCodec.timestamp(job.createdAtNanos()),
            RowCodec.timestamp(job.createdAtNanos()),
            job.status().isFinished() ? RowCodec.timestamp(job.modifiedAtNanos()) : Null.NULL,
            RowCodec.timestamp(job.modifiedAtNanos()),
            job.progress().fraction(),
            job.error().map(SqlError::message).orElse(""),
            job.claim().coordinator().<Object>map(node -> (long) node.value()).orElse(Null.NULL),
            job.spec().scheduleId() == 0 ? Null.NULL : (Object) job.spec().scheduleId()
        };
    }

    @Override
    public Promise<List<Object[]>> schedules() {
        return SystemPrivileges.requireAdmin(context, "SHOW SCHEDULES")
                .flatMap(allowed -> new Schedules(context).rows());
    }

    @Override
    public Promise<Integer> control(JobStatement.ScheduleCommand command, List<Long> ids) {
        return SystemPrivileges.requireAdmin(context, command + " SCHEDULES")
                .flatMap(allowed -> new Schedules(context).control(command, ids));
    }

    @Override
    public Promise<Unit> awaitFinished(long id) {
        return jobs.await(id, JobStatus::isFinished).unit();
    }

    @Override
    public Promise<Unit> control(JobStatement.Command command, List<Long> ids) {
        return mayControl()
                .flatMap(may -> Transactions.run(
                        context.kv(), transaction -> control(transaction, command, ids, may)))
                .then(changed -> {
                    changed.forEach(jobs::emitStatus);
                    jobs.notifyServers();
                })
                .unit();
    }

    /** Whose jobs the user may control. CONTROLJOB does not extend to the jobs of admins. */
    private Promise<Predicate<String>> mayControl() {
        if (SystemPrivileges.isTrusted(context.user())) {
            return Promise.ready(owner -> true);
        }
        return UserDirectory.read(context.kv(), context.server().tenant())
                .map(users -> owner -> owner.equals(context.user())
                        || SystemPrivileges.isAdmin(users, context.user())
                        || (SystemPrivilege.CONTROLJOB.isIn(
                                        SystemPrivileges.held(users, context.user()))
                                && !SystemPrivileges.isAdmin(users, owner)));
    }

    /** Returns the jobs that it has changed. */
    private Promise<List<JobRecord>> control(
            KvTransaction transaction,
            JobStatement.Command command,
            List<Long> ids,
            Predicate<String> mayControl) {
        List<JobRecord> changed = new ArrayList<>();
        return Async.each(
                        ids,
                        id -> jobs.table().get(transaction, id).then(job -> {
                            if (!mayControl.test(job.user())) {
                                throw SqlError.of(
                                                SqlState.INSUFFICIENT_PRIVILEGE,
                                                "user " + context.user()
                                                        + " does not have privileges for job " + id)
                                        .hint(
                                                "The job of another user needs the CONTROLJOB system privilege, and that of an admin needs the admin role.")
                                        .toException();
                            }
                            JobStatus next = next(command, job);
                            if (next != job.status()) {
                                changed.add(jobs.update(transaction, job, job.in(next)));
                            }
                        }))
                .map(_ -> changed);
    }

    private static JobStatus next(JobStatement.Command command, JobRecord job) {
        return switch (command) {
            case PAUSE -> paused(job);
            case RESUME -> resumed(job);
            case CANCEL -> canceled(job);
        };
    }

    private static JobStatus paused(JobRecord job) {
        return switch (job.status()) {
            case RUNNING, REVERTING -> JobStatus.PAUSE_REQUESTED;
            case PAUSE_REQUESTED, PAUSED -> job.status();
            case CANCEL_REQUESTED, SUCCEEDED, FAILED, CANCELED ->
                throw refused(job, "requested to be paused");
        };
    }

    private static JobStatus resumed(JobRecord job) {
        return switch (job.status()) {
            case PAUSED -> job.error().isPresent() ? JobStatus.REVERTING : JobStatus.RUNNING;
            case RUNNING, REVERTING -> job.status();
            case PAUSE_REQUESTED, CANCEL_REQUESTED, SUCCEEDED, FAILED, CANCELED ->
                throw refused(job, "resumed");
        };
    }

    private static JobStatus canceled(JobRecord job) {
        if (!job.spec().isCancelable()) {
            throw new SqlException(SqlState.UNCATEGORIZED, "job " + job.id() + ": not cancelable");
        }
        if (job.status() == JobStatus.PAUSED && job.error().isPresent()) {
            throw SqlError.of(
                            SqlState.UNCATEGORIZED,
                            "job " + job.id() + " was paused while it was reverting")
                    .hint("RESUME JOB " + job.id() + " completes its clean-up.")
                    .toException();
        }
        return switch (job.status()) {
            case RUNNING, PAUSED -> JobStatus.CANCEL_REQUESTED;
            case CANCEL_REQUESTED, REVERTING -> job.status();
            case PAUSE_REQUESTED, SUCCEEDED, FAILED, CANCELED ->
                throw refused(job, "requested to be canceled");
        };
    }

    private static SqlException refused(JobRecord job, String change) {
        return new SqlException(
                SqlState.UNCATEGORIZED,
                "job " + job.id() + ": job with status " + job.status().word() + " cannot be "
                        + change);
    }
}
