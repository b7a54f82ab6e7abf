package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * {@code CREATE SCHEDULE FOR BACKUP}. A {@link Name} is the value of a string, with its position.
 *
 * @param backup a full backup without a time
 * @param recurrence a cron expression
 * @param fullRecurrence that of the full backups; the same as {@code recurrence} for {@code FULL
 *     BACKUP ALWAYS}, and empty if it is left to the default
 */
@NullMarked
public record CreateSchedule(
        boolean isIfNotExists,
        Optional<String> label,
        BackupStatement.Backup backup,
        Name recurrence,
        Optional<Name> fullRecurrence,
        Options options)
        implements RecoveryStatement {
    /** The values after {@code WITH SCHEDULE OPTIONS}. */
    public record Options(
            Optional<Name> firstRun,
            Optional<Name> onPreviousRunning,
            Optional<Name> onExecutionFailure,
            boolean ignoresExistingBackups) {}

    @Override
    public String tag() {
        return "CREATE SCHEDULE FOR BACKUP";
    }

    @Override
    public boolean isChange() {
        return true;
    }
}
