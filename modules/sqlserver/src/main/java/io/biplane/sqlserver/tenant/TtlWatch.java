package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.kv.api.KvResponse;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sqlserver.job.TtlSchedules;
import io.biplane.sqlserver.transaction.DescriptorVersions;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.TreeSet;

/** Has the schedules of row-level TTL reconciled when a server's poll shows a reason. */
@NullMarked
final class TtlWatch {
    private final TtlSchedules schedules;

    /** The versions of all descriptors when they were last looked at. */
    private DescriptorVersions seen = DescriptorVersions.NONE;

    /** Those of them that have a TTL. */
    private final TreeSet<Key> withTtl = new TreeSet<>();

    private boolean isDue;
    private boolean isRunning;

    TtlWatch(TtlSchedules schedules) {
        this.schedules = schedules;
    }

    void onPoll(DescriptorVersions versions) {
        isDue |= withTtl.removeIf(key -> versions.of(key).isEmpty());
        for (KvResponse.Row row : versions.changedSince(seen)) {
            isDue |= withTtl.remove(row.key());
            isDue |= hasTtl(row.value()) && withTtl.add(row.key());
        }
        seen = versions;
        if (isDue && !isRunning) {
            isDue = false;
            isRunning = true;
            schedules.reconcile().onComplete(outcome -> {
                isRunning = false;
                isDue |= outcome instanceof Promise.Failure;
            });
        }
    }

    private static boolean hasTtl(byte[] descriptor) {
        return DescriptorCodec.catalog(List.of(descriptor)).tables().stream()
                .anyMatch(table -> RowTtl.of(table).isPresent());
    }
}
