package io.biplane.sqlserver.transaction;

import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import java.util.Optional;

/**
 * How much a transaction may write before it is refused. Source: CockroachDB
 * {@code txn_interceptor_pipeliner.go}: keys that are locked count with their length; by default
 * nothing is refused.
 */
final class LockBudget {
    private static final Setting<Long> BYTES_MAX =
            Setting.integer("kv.transaction.max_intents_bytes", SettingScope.APPLICATION);
    private static final Setting<Boolean> REJECTS = Setting.bool(
            "kv.transaction.reject_over_max_intents_budget.enabled", SettingScope.APPLICATION);
    /** 0 for no limit. */
    private static final Setting<Long> LOCKS_MAX =
            Setting.integer("kv.transaction.max_intents_and_locks", SettingScope.APPLICATION);

    private LockBudget() {}

    /** Why a transaction that writes so many keys, of so many bytes together, must not commit. */
    static Optional<SqlError> refusal(long keys, long keyBytes, SettingsSnapshot settings) {
        return refusal(keys, keyBytes, REJECTS.in(settings), settings);
    }

    /**
     * Why a transaction must not hold so many row locks. The budget always applies to them, because
     * each takes memory on its leaseholder.
     */
    static Optional<SqlError> lockRefusal(long keys, long keyBytes, SettingsSnapshot settings) {
        return refusal(keys, keyBytes, true, settings)
                .map(
                        error -> error.hint(
                                "Lock fewer rows in one transaction, or raise"
                                        + " kv.transaction.max_intents_bytes or kv.transaction.max_intents_and_locks."));
    }

    /** Whether a transaction may lock written keys of so many bytes before its commit. */
    static boolean coversWrites(long keyBytes, SettingsSnapshot settings) {
        return keyBytes <= BYTES_MAX.in(settings);
    }

    private static Optional<SqlError> refusal(
            long keys, long keyBytes, boolean rejects, SettingsSnapshot settings) {
        long locksMax = LOCKS_MAX.in(settings);
        if (locksMax > 0 && keys > locksMax) {
            return Optional.of(refused(
                    "exceeded the maximum number of locks (" + keys + " > " + locksMax + ")"));
        }
        long bytesMax = BYTES_MAX.in(settings);
        if (rejects && keyBytes > bytesMax) {
            return Optional.of(refused("exceeded its lock-tracking memory budget (" + keyBytes
                    + " > " + bytesMax + " bytes)"));
        }
        return Optional.empty();
    }

    private static SqlError refused(String limit) {
        return SqlError.of(
                SqlState.CONFIGURATION_LIMIT_EXCEEDED,
                "the transaction is locking too many rows and " + limit);
    }
}
