package io.biplane.sql.ddl;

import io.biplane.base.id.ClusterVersion;
import io.biplane.sql.ast.StorageParameter;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.ast.TableChange.Action;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.TreeMap;

/**
 * What the storage parameter {@code schema_locked} does in a session. Sources: CockroachDB "Online
 * Schema Changes" and "ALTER TABLE" of 26.2, and the release notes of 26.1.
 *
 * @param locksNewTables the value of {@code create_table_with_schema_locked}
 * @param unlocks whether a statement of its own unlocks a table for its change
 */
@NullMarked
public record SchemaLocks(boolean locksNewTables, boolean unlocks) {
    /** For a change that has been admitted already. */
    static final SchemaLocks NONE = new SchemaLocks(false, true);

    /** The first release that unlocks tables. */
    public static final ClusterVersion UNLOCKS_SINCE = new ClusterVersion(25, 2);

    static final String PARAMETER = "schema_locked";

    /** A new table, locked unless its statement has the parameter. */
    TableDescriptor created(TableDescriptor table, List<StorageParameter> given) {
        if (!locksNewTables || given.stream().anyMatch(SchemaLocks::isLock)) {
            return table;
        }
        TreeMap<String, String> parameters = new TreeMap<>(table.parameters());
        parameters.put(PARAMETER, "true");
        return table.toBuilder().parameters(parameters).build();
    }

    /**
     * Fails with 57000 if the table's lock forbids the change, and with 22023 if a transaction sets
     * the lock. Source of the latter: cockroachdb/cockroach#101487.
     */
    void check(TableDescriptor table, TableChange change, boolean isAlone) {
        List<Action> actions =
                change instanceof TableChange.Alter alter ? alter.actions() : List.of();
        boolean onlySetsLock = actions.size() == 1 && onlyLocks(actions.getFirst());
        if (onlySetsLock && !isAlone) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "\"" + PARAMETER
                                    + "\" can only be set or reset in a single-statement implicit transaction")
                    .hint("Send the statement by itself, outside a transaction.")
                    .toException();
        }
        if (!table.parameters().containsKey(PARAMETER) || onlySetsLock) {
            return;
        }
        boolean replacesKey = actions.stream()
                .anyMatch(action -> action instanceof TableChange.DropConstraint drop
                        && drop.constraint().text().equals(table.primaryKeyName()));
        if (unlocks
                && isAlone
                && !replacesKey
                && actions.stream().noneMatch(SchemaLocks::needsUnlockedTable)) {
            return;
        }
        throw SqlError.of(
                        SqlState.OPERATOR_INTERVENTION,
                        "this schema change is disallowed because table \"" + table.name()
                                + "\" is locked and this operation cannot automatically unlock the table")
                .hint("Run ALTER TABLE " + Unparser.name(table.name())
                        + " SET (schema_locked = false) first, as a statement of its own.")
                .toException();
    }

    private static boolean needsUnlockedTable(Action action) {
        return action instanceof TableChange.SetLocality
                || action instanceof TableChange.SetParameters set
                        && set.parameters().stream().anyMatch(SchemaLocks::isLock);
    }

    private static boolean onlyLocks(Action action) {
        return action instanceof TableChange.SetParameters set
                        && set.parameters().stream().allMatch(SchemaLocks::isLock)
                || action instanceof TableChange.ResetParameters reset
                        && reset.names().stream().allMatch(name -> name.text().equals(PARAMETER));
    }

    private static boolean isLock(StorageParameter parameter) {
        return parameter.name().text().equals(PARAMETER);
    }
}
