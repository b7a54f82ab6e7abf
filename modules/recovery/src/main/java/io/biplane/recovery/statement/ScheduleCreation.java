package io.biplane.recovery.statement;

import io.biplane.base.async.Promise;
import io.biplane.recovery.backup.BackupJob;
import io.biplane.recovery.backup.BackupPlanner;
import io.biplane.recovery.backup.ScheduledBackups;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.Cron;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.CreateSchedule;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.TimestampText;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.job.Schedules;
import io.biplane.sqlserver.record.ScheduleRecord;
import io.biplane.sqlserver.record.ScheduleSpec;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs one CREATE SCHEDULE FOR BACKUP. It creates a schedule of full backups and, unless all are
 * full, one of incrementals that is paused until the first full backup has succeeded.
 */
final class ScheduleCreation {
    /** Source: docs/reference/operations.md §5. */
    static final List<ControlReply.Column> COLUMNS = List.of(
            new ControlReply.Column("schedule_id", SqlType.INT8),
                    new ControlReply.Column("name", SqlType.STRING),
            new ControlReply.Column("status", SqlType.STRING),
                    new ControlReply.Column("first_run", SqlType.TIMESTAMPTZ),
            new ControlReply.Column("schedule", SqlType.STRING),
                    new ControlReply.Column("backup_stmt", SqlType.STRING));

    private static final String WAITING = "Waiting for initial backup to complete";

    private final ControlContext context;
    private final CreateSchedule statement;
    private final SearchPath path;
    private final long nowNanos;
    private final String label;
    private final Cron recurrence;

    /** Empty if every backup is a full one. */
    private final Optional<Cron> fullRecurrence;

    private final ScheduleSpec.Overlap onPreviousRunning;
    private final ScheduleSpec.OnFailure onFailure;
    private final long firstRunAtNanos;

    /** Fails on an invalid recurrence or option. */
    ScheduleCreation(ControlContext context, CreateSchedule statement, SearchPath path) {
        this.context = context;
        this.statement = statement;
        this.path = path;
        this.nowNanos = new Jobs(context).nowNanos();
        this.label = statement.label().orElse("BACKUP " + TimeUnit.NANOSECONDS.toSeconds(nowNanos));
        this.recurrence = parsed(statement.recurrence(), this::cron);
        this.fullRecurrence = statement.fullRecurrence().isEmpty()
                ? defaultFullRecurrence(recurrence.period(nowNanos))
                : statement
                        .fullRecurrence()
                        .filter(full ->
                                !full.text().equals(statement.recurrence().text()))
                        .map(full -> parsed(full, this::cron));
        this.onPreviousRunning = statement
                .options()
                .onPreviousRunning()
                .map(value -> parsed(
                        value,
                        text -> policy(ScheduleSpec.Overlap.values(), "on_previous_running", text)))
                .orElse(ScheduleSpec.Overlap.WAIT);
        this.onFailure = statement
                .options()
                .onExecutionFailure()
                .map(value -> parsed(
                        value,
                        text -> policy(
                                ScheduleSpec.OnFailure.values(), "on_execution_failure", text)))
                .orElse(ScheduleSpec.OnFailure.RESCHEDULE);
        // Incrementals should not wait for days because of a recurrence that the user did not
        // choose.
        boolean startsNow = statement.fullRecurrence().isEmpty() && fullRecurrence.isPresent();
        this.firstRunAtNanos = statement
                .options()
                .firstRun()
                .map(value -> parsed(value, this::firstRun))
                .orElse(
                        startsNow
                                ? nowNanos
                                : fullRecurrence.orElse(recurrence).nextNanos(nowNanos));
    }

    private static <T> T parsed(Name value, Function<String, T> parser) {
        try {
            return parser.apply(value.text());
        } catch (SqlException invalid) {
            throw invalid.error().at(value.position()).toException();
        }
    }

    private Cron cron(String text) {
        Cron cron = Cron.parse(text);
        // Fails if it would never run.
        cron.nextNanos(nowNanos);
        return cron;
    }

    /** Source: CockroachDB {@code pickFullRecurrenceFromIncremental}. */
    private static Optional<Cron> defaultFullRecurrence(Duration period) {
        if (period.compareTo(Duration.ofHours(1)) <= 0) {
            return Optional.of(Cron.parse("@daily"));
        }
        return period.compareTo(Duration.ofDays(1)) <= 0
                ? Optional.of(Cron.parse("@weekly"))
                : Optional.empty();
    }

    private static <T extends Enum<T>> T policy(T[] all, String option, String text) {
        List<String> names = Stream.of(all)
                .map(policy -> policy.name().toLowerCase(Locale.ROOT))
                .toList();
        int index = names.indexOf(text.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "\"" + text + "\" is not a valid " + option + "; valid values are ["
                            + String.join("|", names) + "]");
        }
        return all[index];
    }

    /** A time in the past means now. */
    private long firstRun(String text) {
        if (text.equalsIgnoreCase("now")) {
            return nowNanos;
        }
        long nanos =
                TimeUnit.MICROSECONDS.toNanos((Long) SqlType.TIMESTAMPTZ.kind().parse(text));
        long epochNanos = TimeUnit.MICROSECONDS.toNanos(TimestampText.EPOCH_MICROS);
        if (nanos > Long.MAX_VALUE - epochNanos) {
            throw new SqlException(
                    SqlState.DATETIME_OVERFLOW, "first_run must be before the year 2262");
        }
        return Math.max(nowNanos, epochNanos + nanos);
    }

    Promise<ControlReply> run() {
        Schedules schedules = new Schedules(context);
        return Transactions.run(
                        context.kv(),
                        transaction -> schedules.all(transaction).flatMap(existing -> {
                            if (statement.isIfNotExists()
                                    && existing.stream()
                                            .anyMatch(other ->
                                                    other.spec().label().equals(label))) {
                                return Promise.ready(List.<ScheduleRecord>of());
                            }
                            return checkedCollection()
                                    .map(this::records)
                                    .then(created -> created.forEach(schedule ->
                                            schedules.table().insert(transaction, schedule)));
                        }))
                .map(created -> new ControlReply.Rows(
                        COLUMNS, created.stream().map(ScheduleCreation::row).toList()));
    }

    /**
     * Plans a backup, so that errors show now. Returns the collection's URI without credentials.
     */
    private Promise<String> checkedCollection() {
        return new BackupPlanner(context)
                .plan(statement.backup(), path, context.server().clock().now())
                .flatMap(planned -> BackupCollection.open(planned.plan().uri(), context))
                .flatMap(collection -> collection.fullBackups().map(backups -> {
                    if (!backups.isEmpty() && !statement.options().ignoresExistingBackups()) {
                        throw SqlError.of(
                                        SqlState.UNCATEGORIZED,
                                        "backups already created in " + collection.uri())
                                .hint(
                                        "Use another collection, or add WITH SCHEDULE OPTIONS ignore_existing_backups.")
                                .toException();
                    }
                    return collection.uri();
                }));
    }

    private List<ScheduleRecord> records(String uri) {
        Jobs jobs = new Jobs(context);
        long incrementalId = fullRecurrence.isPresent() ? jobs.newId() : 0;
        long fullId = jobs.newId();
        ScheduleRecord full = record(
                        fullId,
                        new ScheduleSpec(
                                label,
                                BackupJob.NAME,
                                command(Optional.empty(), uri),
                                fullRecurrence.orElse(recurrence),
                                onPreviousRunning,
                                incrementalId,
                                onFailure),
                        "")
                .dueAt(firstRunAtNanos, "");
        if (fullRecurrence.isEmpty()) {
            return List.of(full);
        }
        // Each incremental starts where the one before it ends, so they never overlap.
        ScheduleSpec.Overlap serial = onPreviousRunning == ScheduleSpec.Overlap.START
                ? ScheduleSpec.Overlap.WAIT
                : onPreviousRunning;
        ScheduleSpec incrementals = new ScheduleSpec(
                label,
                BackupJob.NAME,
                command(Optional.of(BackupStatement.LATEST), uri),
                recurrence,
                serial,
                fullId,
                onFailure);
        return List.of(record(incrementalId, incrementals, WAITING), full);
    }

    /** A paused schedule. */
    private ScheduleRecord record(long id, ScheduleSpec spec, String state) {
        return new ScheduleRecord(
                id,
                spec,
                context.user(),
                nowNanos,
                OptionalLong.empty(),
                state,
                0,
                ScheduledBackups.payload(path));
    }

    private String command(Optional<String> subdirectory, String uri) {
        BackupStatement.Backup backup = statement.backup();
        return Unparser.unparse(new BackupStatement.Backup(
                backup.targets(),
                subdirectory,
                uri,
                Optional.empty(),
                backup.hasRevisionHistory(),
                true));
    }

    private static Object[] row(ScheduleRecord schedule) {
        ScheduleSpec spec = schedule.spec();
        return new Object[] {
            schedule.id(),
            spec.label(),
            schedule.isPaused() ? "PAUSED: " + schedule.state() : "ACTIVE",
            Schedules.nextRun(schedule),
            spec.recurrence().toString(),
            spec.command()
        };
    }
}
