package io.biplane.sql.parse;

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
        return switch (statement) {
            case BackupStatement.Backup backup ->
                "BACKUP" + targets(backup.targets()) + " INTO "
                        + backup.subdirectory()
                                .map(BackupUnparser::subdirectory)
                                .orElse("")
                        + ExprUnparser.quoted(backup.collection())
                        + Unparser.clause(" AS OF SYSTEM TIME ", backup.asOf())
                        + options(
                                flag(BackupOptions.REVISION_HISTORY, backup.hasRevisionHistory()),
                                flag(BackupOptions.DETACHED, backup.isDetached()));
            case BackupStatement.Restore restore -> {
                Optional<String> renaming = BackupBuilder.renamingOption(restore.targets())
                        .flatMap(option -> restore.newName()
                                .map(name -> option + " = " + ExprUnparser.quoted(name.text())));
                yield "RESTORE" + targets(restore.targets()) + " FROM "
                        + subdirectory(restore.subdirectory())
                        + ExprUnparser.quoted(restore.collection())
                        + Unparser.clause(" AS OF SYSTEM TIME ", restore.asOf())
                        + options(
                                renaming.orElse(""),
                                flag(
                                        BackupOptions.SKIP_MISSING_FOREIGN_KEYS,
                                        restore.skipsMissingForeignKeys()),
                                flag(
                                        BackupOptions.SKIP_MISSING_SEQUENCES,
                                        restore.skipsMissingSequences()),
                                flag(
                                        BackupOptions.SKIP_LOCALITIES_CHECK,
                                        restore.skipsLocalitiesCheck()),
                                flag(BackupOptions.DETACHED, restore.isDetached()));
            }
            case BackupStatement.ShowBackups(String collection) ->
                "SHOW BACKUPS IN " + ExprUnparser.quoted(collection);
            case BackupStatement.ShowBackup show ->
                "SHOW BACKUP FROM " + subdirectory(show.subdirectory())
                        + ExprUnparser.quoted(show.collection())
                        + options(flag(BackupOptions.CHECK_FILES, show.checksFiles()));
        };
    }

    /** The targets after a space; empty for the session's cluster. */
    static String targets(BackupStatement.Targets targets) {
        return switch (targets) {
            case BackupStatement.Databases named ->
                keyword(targets) + " "
                        + Unparser.list(named.names(), name -> Unparser.name(name.text()));
            case BackupStatement.Tables(List<BackupStatement.TablePattern> patterns) ->
                keyword(targets) + " "
                        + Unparser.list(
                                patterns,
                                pattern -> Unparser.table(pattern.name())
                                        + (pattern.isWildcard() ? ".*" : ""));
            case BackupStatement.VirtualCluster other ->
                keyword(targets) + " "
                        + (other.spec() instanceof TenantSpec.ById
                                ? other.label()
                                : Unparser.name(other.label()));
            case BackupStatement.OwnCluster _ -> "";
        };
    }

    /** The words that begin the targets, after a space. */
    static String keyword(BackupStatement.Targets targets) {
        return switch (targets) {
            case BackupStatement.Databases _ -> " DATABASE";
            case BackupStatement.Tables _ -> " TABLE";
            case BackupStatement.OwnCluster _ -> "";
            case BackupStatement.VirtualCluster _ -> " VIRTUAL CLUSTER";
        };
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
