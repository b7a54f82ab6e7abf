package io.biplane.sql.parse;

import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Parse trees of statements on backups to {@link BackupStatement}. */
@NullMarked
final class BackupBuilder {

    private BackupBuilder() {}

    static BackupStatement.Backup backup(
            BiplaneSqlParser.BackupContext context, ExprBuilder exprs) {
        BackupOptions options = new BackupOptions(
                context.backupOptions(),
                "BACKUP",
                List.of(BackupOptions.REVISION_HISTORY, BackupOptions.DETACHED));
        return new BackupStatement.Backup(
                targets(context.backupTargets()),
                Optional.ofNullable(context.subdirectory()).map(BackupBuilder::subdirectory),
                Names.string(context.string()),
                Optional.ofNullable(context.asOfClause())
                        .map(clause -> AsOfClauses.time(clause, exprs)),
                options.isOn(BackupOptions.REVISION_HISTORY),
                options.isOn(BackupOptions.DETACHED));
    }

    static BackupStatement.Restore restore(
            BiplaneSqlParser.RestoreContext context, ExprBuilder exprs) {
        BackupStatement.Targets targets = targets(context.backupTargets());
        Optional<String> renaming = renamingOption(targets);
        BackupOptions options = new BackupOptions(
                context.backupOptions(),
                "RESTORE" + BackupUnparser.keyword(targets),
                Stream.concat(
                                renaming.stream(),
                                targets instanceof BackupStatement.VirtualCluster
                                        ? Stream.of(
                                                BackupOptions.DETACHED,
                                                BackupOptions.SKIP_LOCALITIES_CHECK)
                                        : Stream.of(
                                                BackupOptions.DETACHED,
                                                BackupOptions.SKIP_LOCALITIES_CHECK,
                                                BackupOptions.SKIP_MISSING_FOREIGN_KEYS,
                                                BackupOptions.SKIP_MISSING_SEQUENCES))
                        .toList());
        Optional<Name> newName = renaming.flatMap(options::name);
        if (newName.isPresent()
                && targets instanceof BackupStatement.Databases named
                && named.names().size() > 1) {
            throw new SqlException(
                    SqlState.UNCATEGORIZED,
                    "new_db_name can only be used for RESTORE DATABASE with a single target database",
                    newName.get().position());
        }
        return new BackupStatement.Restore(
                targets,
                subdirectory(context.subdirectory()),
                Names.string(context.string()),
                Optional.ofNullable(context.asOfClause())
                        .map(clause -> AsOfClauses.time(clause, exprs)),
                newName,
                options.isOn(BackupOptions.SKIP_MISSING_FOREIGN_KEYS),
                options.isOn(BackupOptions.SKIP_MISSING_SEQUENCES),
                options.isOn(BackupOptions.SKIP_LOCALITIES_CHECK),
                options.isOn(BackupOptions.DETACHED));
    }

    /** The option of RESTORE that gives these targets another name. */
    static Optional<String> renamingOption(BackupStatement.Targets targets) {
        return switch (targets) {
            case BackupStatement.Tables _ -> Optional.of(BackupOptions.INTO_DB);
            case BackupStatement.Databases _ -> Optional.of(BackupOptions.NEW_DB_NAME);
            case BackupStatement.VirtualCluster _ ->
                Optional.of(BackupOptions.VIRTUAL_CLUSTER_NAME);
            case BackupStatement.OwnCluster _ -> Optional.empty();
        };
    }

    static BackupStatement show(BiplaneSqlParser.ShowBackupsContext context) {
        String collection = Names.string(context.string());
        if (context.BACKUPS() != null) {
            return new BackupStatement.ShowBackups(collection);
        }
        BackupOptions options = new BackupOptions(
                context.backupOptions(), "SHOW BACKUP", List.of(BackupOptions.CHECK_FILES));
        return new BackupStatement.ShowBackup(
                subdirectory(context.subdirectory()),
                collection,
                options.isOn(BackupOptions.CHECK_FILES));
    }

    private static String subdirectory(BiplaneSqlParser.SubdirectoryContext context) {
        if (context.name() != null) {
            RangeBuilder.expect("latest", context.name());
            return BackupStatement.LATEST;
        }
        return Names.string(context.string());
    }

    static BackupStatement.Targets targets(
            BiplaneSqlParser.@Nullable BackupTargetsContext context) {
        if (context == null) {
            return BackupStatement.OwnCluster.INSTANCE;
        }
        if (context.DATABASE() != null) {
            return new BackupStatement.Databases(Names.names(context.name()));
        }
        if (!context.tablePattern().isEmpty()) {
            return new BackupStatement.Tables(context.tablePattern().stream()
                    .map(pattern -> new BackupStatement.TablePattern(
                            Names.table(pattern.tableName()), pattern.STAR() != null))
                    .toList());
        }
        TenantSpec spec = context.INTEGER() != null
                ? new TenantSpec.ById(ControlBuilder.id(context.INTEGER().getSymbol()))
                : ControlBuilder.spec(context.clusterSpec());
        if (spec == TenantSpec.All.ALL || spec.isSystem()) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "expected one virtual cluster other than system")
                    .at(Names.position(context))
                    .hint("Without a target, the statement acts on the cluster of the session.")
                    .toException();
        }
        return new BackupStatement.VirtualCluster(spec);
    }
}
