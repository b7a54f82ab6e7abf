package io.biplane.sql.parse;

import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.CreateSchedule;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds {@link CreateSchedule} from its parse tree, and turns it back into text. */
@NullMarked
final class ScheduleSyntax {
    private static final String FIRST_RUN = "first_run";
    private static final String ON_PREVIOUS_RUNNING = "on_previous_running";
    private static final String ON_EXECUTION_FAILURE = "on_execution_failure";
    private static final String IGNORE_EXISTING_BACKUPS = "ignore_existing_backups";

    private ScheduleSyntax() {}

    static CreateSchedule build(BiplaneSqlParser.CreateScheduleContext context, ExprBuilder exprs) {
        BackupStatement.Backup backup = BackupBuilder.backup(context.backup(), exprs);
        if (backup.subdirectory().isPresent() || backup.asOf().isPresent()) {
            throw SqlError.of(
                            SqlState.SYNTAX_ERROR,
                            "a schedule chooses the subdirectory and the time of its backups")
                    .at(Names.position(context.backup()))
                    .hint(
                            "Write FOR BACKUP INTO 'collection', without LATEST IN and AS OF SYSTEM TIME.")
                    .toException();
        }
        Name recurrence = text(context.recurrence);
        Optional<Name> full = Optional.ofNullable(context.full).map(ScheduleSyntax::text);
        if (context.always != null) {
            RangeBuilder.expect("always", context.always);
            full = Optional.of(recurrence);
        }
        if (context.word != null) {
            RangeBuilder.expect("options", context.word);
        }
        BackupOptions options = new BackupOptions(
                context.backupOption(),
                "CREATE SCHEDULE",
                List.of(
                        FIRST_RUN,
                        ON_PREVIOUS_RUNNING,
                        ON_EXECUTION_FAILURE,
                        IGNORE_EXISTING_BACKUPS));
        return new CreateSchedule(
                context.EXISTS() != null,
                Optional.ofNullable(context.labelText)
                        .map(Names::string)
                        .or(() -> Optional.ofNullable(context.labelName).map(Names::text)),
                backup,
                recurrence,
                full,
                new CreateSchedule.Options(
                        options.name(FIRST_RUN),
                        options.name(ON_PREVIOUS_RUNNING),
                        options.name(ON_EXECUTION_FAILURE),
                        options.isOn(IGNORE_EXISTING_BACKUPS)));
    }

    private static Name text(BiplaneSqlParser.StringContext string) {
        return new Name(Names.string(string), Names.position(string));
    }

    static String unparse(CreateSchedule create) {
        List<String> options = new ArrayList<>();
        create.options()
                .firstRun()
                .ifPresent(value -> options.add(FIRST_RUN + " = " + quoted(value)));
        create.options()
                .onPreviousRunning()
                .ifPresent(value -> options.add(ON_PREVIOUS_RUNNING + " = " + quoted(value)));
        create.options()
                .onExecutionFailure()
                .ifPresent(value -> options.add(ON_EXECUTION_FAILURE + " = " + quoted(value)));
        if (create.options().ignoresExistingBackups()) {
            options.add(IGNORE_EXISTING_BACKUPS);
        }
        return "CREATE SCHEDULE " + (create.isIfNotExists() ? "IF NOT EXISTS " : "")
                + create.label().map(label -> ExprUnparser.quoted(label) + " ").orElse("")
                + "FOR " + BackupUnparser.unparse(create.backup())
                + " RECURRING " + quoted(create.recurrence())
                + create.fullRecurrence()
                        .map(full -> " FULL BACKUP " + quoted(full))
                        .orElse("")
                + (options.isEmpty() ? "" : " WITH SCHEDULE OPTIONS " + String.join(", ", options));
    }

    private static String quoted(Name value) {
        return ExprUnparser.quoted(value.text());
    }
}
