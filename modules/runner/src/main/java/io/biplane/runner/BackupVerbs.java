package io.biplane.runner;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.storage.ExternalStorage;
import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.runner.step.Waiting;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.SystemTime;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.transaction.KvPort;
import io.biplane.testbed.backup.RestoreCheck;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.StoredTables;
import io.biplane.testbed.replication.RestoreAudit;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The verbs {@code backup} and {@code restore}. A job outlives its statement. After an error the
 * step therefore looks for its job and waits for it, and sends the statement again only if there is
 * none. Steps of one verb in one virtual cluster take turns, so a new job can only be the step's
 * own.
 */
@NullMarked
final class BackupVerbs {
    /** Between two attempts, or two looks at a job. Our choice. */
    private static final long RETRY_NANOS = 500_000_000L;

    private final World world;
    private final Waiting waiting;

    /** By verb and virtual cluster, the end of the last step. */
    private final Map<String, Promise<Unit>> lastSteps = new TreeMap<>();

    /** By virtual cluster, the time of its last backup. */
    private final Map<String, Timestamp> lastTimes = new TreeMap<>();

    /** One sending of a statement, and its entry in the check of restores. */
    private record Attempt(String sql, Optional<RestoreCheck.Operation> checked) {}

    /** @param isFinal false if the statement was lost before it had a job */
    private record Fate(boolean isFinal, Optional<SqlError> error) {}

    BackupVerbs(World world, Waiting waiting) {
        this.world = world;
        this.waiting = waiting;
    }

    void begin(AdminVerb.Backup backup, Firing firing) {
        new Step(firing, backup.virtualCluster(), () -> backup(backup, firing), _ -> {}).enqueue();
    }

    void begin(AdminVerb.Restore restore, Firing firing) {
        new Step(
                        firing,
                        restore.virtualCluster(),
                        () -> restore(restore, firing),
                        movingClients(restore, firing))
                .enqueue();
    }

    /**
     * The step chooses the backup's time, so that the check does not depend on the backup for it.
     * Empty while the slowest clock is behind the last backup, which an incremental one must
     * follow.
     */
    private Optional<Attempt> backup(AdminVerb.Backup verb, Firing firing) {
        SimCluster cluster = world.clusters().of(verb.virtualCluster());
        long nowNanos = cluster.nodes().stream()
                .filter(SimNode::isRunning)
                .mapToLong(node -> node.host().clock().wallNanos())
                .min()
                .orElseThrow();
        Timestamp latest = Timestamp.of(nowNanos - verb.ageNanos());
        Timestamp previous = verb.isIncremental()
                ? lastTimes.getOrDefault(verb.virtualCluster(), Timestamp.ZERO)
                : Timestamp.ZERO;
        if (!latest.isAfter(previous)) {
            return Optional.empty();
        }
        Timestamp time = verb.isJustBeforeWrite()
                ? cluster.storedTables()
                        .lastWrite(world.clusters().within(verb.virtualCluster()), latest)
                        .map(write -> Timestamp.of(write.wallNanos() - 1))
                        .filter(before -> before.isAfter(previous))
                        .orElse(latest)
                : latest;
        lastTimes.put(verb.virtualCluster(), time);
        return Optional.of(new Attempt(
                "BACKUP INTO " + (verb.isIncremental() ? "LATEST IN " : "")
                        + literal(verb.collection())
                        + " AS OF SYSTEM TIME "
                        + literal(SystemTime.decimal(time).toPlainString())
                        + (verb.hasRevisionHistory() ? " WITH revision_history" : ""),
                world.restores()
                        .map(check -> check.backup(
                                firing.step().id(),
                                verb.virtualCluster(),
                                verb.collection(),
                                time))));
    }

    private Optional<Attempt> restore(AdminVerb.Restore verb, Firing firing) {
        return Optional.of(new Attempt(
                "RESTORE FROM LATEST IN " + literal(verb.collection()),
                world.restores()
                        .map(check -> check.restore(
                                firing.step().id(), verb.virtualCluster(), verb.collection()))));
    }

    /** What follows a restore that has succeeded. */
    private Consumer<Set<Long>> movingClients(AdminVerb.Restore verb, Firing firing) {
        if (verb.loads().isEmpty()) {
            return _ -> {};
        }
        RestoreAudit.Restore measured = world.streams()
                .restores()
                .begin(
                        firing.step().group(),
                        verb.virtualCluster(),
                        verb.loads(),
                        firing.progress().atNanos(),
                        world.streams()
                                .watch()
                                .downNanos(
                                        world.loads()
                                                .load(verb.loads().getFirst())
                                                .virtualCluster(),
                                        world.simulation().nowNanos()));
        return earlierJobs -> {
            if (world.loads().areOver()) {
                return;
            }
            measured.succeeded(firing.progress().atNanos(), job -> !earlierJobs.contains(job));
            verb.loads().stream()
                    .map(world.loads()::load)
                    .forEach(load ->
                            world.loads().move(load, verb.virtualCluster(), verb.dnsTtlNanos()));
        };
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static boolean isTransient(SqlError error) {
        return Statements.isTransient(error) && !KvPort.isBeforeGcThreshold(error)
                || ExternalStorage.isUnavailable(error);
    }

    private final class Step {
        private final Firing firing;
        private final SimCluster cluster;
        private final String address;
        private final String jobType;
        private final Supplier<Optional<Attempt>> attempts;

        /** Gets the ids of the jobs that had started before the successful attempt. */
        private final Consumer<Set<Long>> onSuccess;

        /** The jobs that had started before the latest attempt. */
        private Set<Long> earlierJobs = new TreeSet<>();

        Step(
                Firing firing,
                String virtualCluster,
                Supplier<Optional<Attempt>> attempts,
                Consumer<Set<Long>> onSuccess) {
            this.onSuccess = onSuccess;
            this.firing = firing;
            this.cluster = world.clusters().of(virtualCluster);
            this.address = world.clusters().addressOf(virtualCluster);
            this.jobType = firing.step().verb().name().toUpperCase(Locale.ROOT);
            this.attempts = attempts;
        }

        void enqueue() {
            String queue = jobType + " " + cluster.fullName(address);
            Promise<Unit> ended = Promise.pending();
            Promise<Unit> previous = lastSteps.getOrDefault(queue, Promise.done());
            lastSteps.put(queue, ended);
            previous.andThen(() -> waiting.repeat(RETRY_NANOS, this::attempt))
                    .then(ended::complete)
                    .detach();
        }

        /** Empty if the statement has to be sent again. */
        private Promise<Optional<Unit>> attempt() {
            return waiting.operatorsNode(cluster)
                    .andThen(() ->
                            attempts.get().map(this::send).orElse(Promise.ready(Optional.empty())));
        }

        private Promise<Optional<Unit>> send(Attempt attempt) {
            earlierJobs = world.jobs().started();
            firing.progress().reports(this::progress);
            return waiting.runSql(cluster, address, attempt.sql())
                    .flatMap(result -> result.error()
                            .filter(error -> !AdminVerbs.isWanted(error, firing))
                            .map(this::follow)
                            .orElse(Promise.ready(new Fate(true, result.error()))))
                    .map(fate -> end(attempt, fate));
        }

        private String progress() {
            StoredTables stores = cluster.storedTables();
            return stores.tenantOf(address).stream()
                    .flatMap(stores::jobsOf)
                    .filter(job ->
                            job.spec().type().equals(jobType) && !earlierJobs.contains(job.id()))
                    .map(job -> "its job was " + job.status().word() + ", at "
                            + (int) (100 * job.progress().fraction()) + " %")
                    .findFirst()
                    .orElse("it had no job yet");
        }

        /** @param failed the error of the statement */
        private Promise<Fate> follow(SqlError failed) {
            String sql = "SELECT job_id, status, error FROM [SHOW JOBS] WHERE job_type = '"
                    + jobType + "'";
            Optional<SqlError> refused = Optional.of(failed).filter(error -> !isTransient(error));
            Fate withoutJob = new Fate(refused.isPresent(), Optional.of(failed));
            return waiting.repeat(
                    RETRY_NANOS,
                    () -> waiting.runSql(cluster, address, sql)
                            .map(jobs -> jobs.rows().stream()
                                    .filter(job -> !earlierJobs.contains((Long) job.value(0)))
                                    .findFirst()
                                    .map(job -> fateOf(job, refused))
                                    .orElse(Optional.of(withoutJob)
                                            .filter(fate -> fate.isFinal() || jobs.isSuccess()))));
        }

        /** @param refused the statement's own error, which has the SQLSTATE that SHOW JOBS lacks */
        private static Optional<Fate> fateOf(Row job, Optional<SqlError> refused) {
            Object status = job.value(1);
            if (status.equals(JobStatus.FAILED.word())
                    || status.equals(JobStatus.CANCELED.word())) {
                SqlError error = SqlError.of(SqlState.UNCATEGORIZED, (String) job.value(2));
                return Optional.of(new Fate(true, refused.or(() -> Optional.of(error))));
            }
            return Optional.of(new Fate(true, Optional.empty()))
                    .filter(_ -> status.equals(JobStatus.SUCCEEDED.word()));
        }

        private Optional<Unit> end(Attempt attempt, Fate fate) {
            attempt.checked().ifPresent(operation -> operation.end(fate.error().isEmpty()));
            if (!fate.isFinal()) {
                return Optional.empty();
            }
            if (fate.error().isEmpty()) {
                onSuccess.accept(earlierJobs);
            }
            AdminVerbs.judge(fate.error(), firing);
            firing.progress().complete();
            return Optional.of(Unit.UNIT);
        }
    }
}
