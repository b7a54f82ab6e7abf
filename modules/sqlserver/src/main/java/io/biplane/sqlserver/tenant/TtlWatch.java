package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.kv.api.KvResponse;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sqlserver.job.TtlSchedules;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Has the schedules of row-level TTL reconciled when a server's poll shows a reason. */
@NullMarked
final class TtlWatch {
    private final TtlSchedules schedules;

    /** The versions of all descriptors when they were last looked at. */
    private SortedMap<Key, Long> seen = new TreeMap<>();

    /** Those of them that have a TTL. */
    private final TreeSet<Key> withTtl = new TreeSet<>();

    private boolean isDue;
    private boolean isRunning;

    TtlWatch(TtlSchedules schedules) {
        this.schedules = schedules;
    }

    /** @param rows see {@link OwnRows#ofDescriptors} */
    void onPoll(SortedMap<Key, Long> versions, List<KvResponse.Row> rows) {
        if (!versions.equals(seen)) {
            isDue |= withTtl.retainAll(versions.keySet());
            for (KvResponse.Row row : rows) {
                if (!Objects.equals(versions.get(row.key()), seen.get(row.key()))) {
                    isDue |= withTtl.remove(row.key());
                    isDue |= hasTtl(row.value()) && withTtl.add(row.key());
                }
            }
            seen = versions;
        }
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
