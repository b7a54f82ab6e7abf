package io.biplane.sql.parse;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.TenantSpec;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Statements on backups to canonical text. */
@NullMarked
final class BackupUnparser {

    private BackupUnparser() {}

    static String unparse(BackupStatement statement) {
        if (statement instanceof BackupStatement.Backup backup) {
            return "BACKUP" + targets(backup.targets()) + " INTO "
                    + backup.subdirectory().map(BackupUnparser::subdirectory).orElse("")
                    + ExprUnparser.quoted(backup.collection())
                    + Unparser.clause(" AS OF SYSTEM TIME ", backup.asOf())
                    + options(
                            flag(BackupOptions.REVISION_HISTORY, backup.hasRevisionHistory()),
                            flag(BackupOptions.DETACHED, backup.isDetached()));
        }
        if (statement instanceof BackupStatement.Restore restore) {
            Optional<String> renaming = BackupBuilder.renamingOption(restore.targets())
                    .flatMap(option -> restore.newName()
                            .map(name -> option + " = " + ExprUnparser.quoted(name.text())));
            return "RESTORE" + targets(restore.targets()) + " FROM "
                    + subdirectory(restore.subdirectory())
                    + ExprUnparser.quoted(restore.collection())
                    + Unparser.clause(" AS OF SYSTEM TIME ", restore.asOf())
                    + options(
                            renaming.orElse(""),
                            flag(
                                    BackupOptions.SKIP_MISSING_FOREIGN_KEYS,
                                    restore.skipsMissingForeignKeys()),
                            flag(BackupOptions.DETACHED, restore.isDetached()));
        }
        if (statement instanceof BackupStatement.ShowBackups show) {
            return "SHOW BACKUPS IN " + ExprUnparser.quoted(show.collection());
        }
        if (statement instanceof BackupStatement.ShowBackup show) {
            return "SHOW BACKUP FROM " + subdirectory(show.subdirectory())
                    + ExprUnparser.quoted(show.collection())
                    + options(flag(BackupOptions.CHECK_FILES, show.checksFiles()));
        }
        throw InvariantViolation.noCase(statement);
    }

    /** The targets after a space; empty for the session's cluster. */
    static String targets(BackupStatement.Targets targets) {
        if (targets instanceof BackupStatement.Databases named) {
            return keyword(targets) + " "
                    + Unparser.list(named.names(), name -> Unparser.name(name.text()));
        }
        if (targets instanceof BackupStatement.Tables named) {
            return keyword(targets) + " "
                    + Unparser.list(
                            named.patterns(),
                            pattern -> Unparser.table(pattern.name())
                                    + (pattern.isWildcard() ? ".*" : ""));
        }
        if (targets instanceof BackupStatement.VirtualCluster other) {
            return keyword(targets) + " "
                    + (other.spec() instanceof TenantSpec.ById
                            ? other.label()
                            : Unparser.name(other.label()));
        }
        return "";
    }

    /** The words that begin the targets, after a space. */
    static String keyword(BackupStatement.Targets targets) {
        if (targets instanceof BackupStatement.Databases) {
            return " DATABASE";
        }
        if (targets instanceof BackupStatement.Tables) {
            return " TABLE";
        }
        return targets instanceof BackupStatement.OwnCluster ? "" : " VIRTUAL CLUSTER";
    }

    private static String subdirectory(String name) {
        return (name.equals(BackupStatement.LATEST) ? name : ExprUnparser.quoted(name)) + " IN ";
    }

    private static String flag(String name, boolean isOn) {
        return isOn ? name : "";
    }

    private static String options(String... options) {
        List<String> present =
                Stream.of(options).filter(option -> !option.isEmpty()).toList();
        return present.isEmpty() ? "" : " WITH " + String.join(", ", present);
    }
}
