package io.biplane.sql.parse;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The options after WITH in a statement on backups. */
@NullMarked
final class BackupOptions {
    static final String DETACHED = "detached";
    static final String REVISION_HISTORY = "revision_history";
    static final String CHECK_FILES = "check_files";
    static final String INTO_DB = "into_db";
    static final String SKIP_MISSING_FOREIGN_KEYS = "skip_missing_foreign_keys";
    static final String SKIP_MISSING_SEQUENCES = "skip_missing_sequences";
    static final String SKIP_LOCALITIES_CHECK = "skip_localities_check";
    static final String NEW_DB_NAME = "new_db_name";
    static final String VIRTUAL_CLUSTER_NAME = "virtual_cluster_name";

    /** CockroachDB's other options. Source: its pages on BACKUP, RESTORE and SHOW BACKUP. */
    private static final List<String> UNSUPPORTED = List.of(
            "as_json",
            "debug_ids",
            "encryption_passphrase",
            "include_all_virtual_clusters",
            "incremental_location",
            "kms",
            "privileges",
            "remove_regions",
            "schema_only",
            "skip_missing_sequence_owners",
            "skip_missing_udfs",
            "skip_missing_views",
            "verify_backup_table_data",
            "virtual_cluster");

    private final Map<String, BiplaneSqlParser.BackupOptionContext> byName = new TreeMap<>();

    /**
     * Fails on an option that is repeated or not among {@code allowed}.
     *
     * @param statement its first words, for messages
     */
    BackupOptions(
            BiplaneSqlParser.@Nullable BackupOptionsContext context,
            String statement,
            List<String> allowed) {
        this(context == null ? List.of() : context.backupOption(), statement, allowed);
        if (context != null && context.word != null) {
            RangeBuilder.expect("options", context.word);
        }
    }

    BackupOptions(
            List<BiplaneSqlParser.BackupOptionContext> options,
            String statement,
            List<String> allowed) {
        for (BiplaneSqlParser.BackupOptionContext option : options) {
            String name = Names.text(option.name());
            String hint = statement + " takes: " + String.join(", ", allowed) + ".";
            if (UNSUPPORTED.contains(name)) {
                throw SqlError.unsupported("the option " + name, hint, Names.position(option))
                        .toException();
            }
            if (!allowed.contains(name)) {
                throw invalid("invalid option \"" + name + "\" for " + statement, option)
                        .hint(hint)
                        .toException();
            }
            if (byName.put(name, option) != null) {
                throw invalid(name + " option specified multiple times", option).toException();
            }
        }
    }

    /** An option that is on if it is present, unless its value is FALSE. */
    boolean isOn(String name) {
        BiplaneSqlParser.BackupOptionContext option = byName.get(name);
        if (option == null || option.settingValue() == null) {
            return option != null;
        }
        String value = ControlBuilder.settingText(option.settingValue());
        if (!value.equals("true") && !value.equals("false")) {
            throw invalid("option " + name + " is TRUE or FALSE", option).toException();
        }
        return value.equals("true");
    }

    /** An option whose value is a name, with or without quotes. */
    Optional<Name> name(String name) {
        return Optional.ofNullable(byName.get(name)).map(option -> {
            BiplaneSqlParser.SettingValueContext value = option.settingValue();
            boolean isName =
                    value != null && (value.string() != null || value.name().size() == 1);
            if (!isName || ControlBuilder.settingText(value).isEmpty()) {
                throw invalid("option " + name + " requires a name", option)
                        .hint("Write " + name + " = 'other'.")
                        .toException();
            }
            return new Name(ControlBuilder.settingText(value), Names.position(value));
        });
    }

    private static SqlError invalid(String message, BiplaneSqlParser.BackupOptionContext option) {
        return SqlError.of(SqlState.SYNTAX_ERROR, message).at(Names.position(option));
    }
}
