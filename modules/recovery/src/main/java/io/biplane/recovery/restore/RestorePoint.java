package io.biplane.recovery.restore;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.collection.Chain;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.format.Manifest;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.session.SystemTime;
import io.biplane.sql.types.TimestampText;

import java.util.List;
import java.util.Optional;

/** A time to restore, and the chain that covers it. */
record RestorePoint(Chain chain, Timestamp time) {
    private static final long NANOS_PER_MICRO = 1_000;

    /**
     * Finds the point in a subdirectory.
     *
     * @param wanted absent for the end of the newest backup
     */
    static Promise<RestorePoint> find(
            BackupCollection collection, String subdirectory, Optional<Timestamp> wanted) {
        if (wanted.isEmpty()) {
            return collection
                    .newestChain(subdirectory)
                    .map(chain ->
                            new RestorePoint(chain, chain.last().manifest().end()));
        }
        Timestamp time = wanted.get();
        return collection
                .layers(subdirectory, manifest -> timeIn(manifest, time).isPresent())
                .flatMap(layers -> {
                    Layer last = layers.get(layers.size() - 1);
                    Timestamp found = timeIn(last.manifest(), time)
                            .orElseThrow(() -> uncovered(layers, time));
                    return collection
                            .chain(last, layers)
                            .map(chain -> new RestorePoint(chain, found));
                });
    }

    /** SHOW BACKUP prints microseconds, so the end time as it is printed means the end time. */
    private static Optional<Timestamp> timeIn(Manifest manifest, Timestamp wanted) {
        long endNanos = manifest.end().wallNanos();
        if (wanted.equals(Timestamp.of(endNanos - endNanos % NANOS_PER_MICRO))) {
            return Optional.of(manifest.end());
        }
        return manifest.covers(wanted) ? Optional.of(wanted) : Optional.empty();
    }

    /** Source of the messages: CockroachDB {@code backupinfo.ValidateEndTimeAndTruncate}. */
    private static SqlException uncovered(List<Layer> layers, Timestamp time) {
        String reason = layers.stream()
                .map(Layer::manifest)
                .filter(manifest -> manifest.end().isAfter(time))
                .findFirst()
                .map(next -> next.revisionsFrom()
                        .map(from -> "BACKUP for requested time only has revision history from "
                                + print(from))
                        .orElse("restoring to arbitrary time requires that BACKUP for requested"
                                + " time be created with 'revision_history' option. nearest"
                                + " BACKUP time is " + print(next.end())))
                .orElse("supplied backups do not cover requested time");
        return SqlError.of(SqlState.UNCATEGORIZED, "invalid RESTORE timestamp: " + reason)
                .hint("SHOW BACKUP FROM lists the end times.")
                .toException();
    }

    private static String print(Timestamp time) {
        return TimestampText.format(SystemTime.timestamp(time), true);
    }
}
