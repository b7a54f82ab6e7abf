package io.biplane.sqlserver.tenant;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.sqlserver.record.InstanceRecord;
import io.biplane.sqlserver.record.JobQueue;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.timer.PollPace;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of a server's poll that reads the SQL instances and, in the same scan, the entries of
 * the job queue that are due.
 */
@NullMarked
final class InstancesPoll {
    /** The scan runs backwards, so this limit cuts off the jobs that are due last. */
    private static final int ROWS_MAX = 10_000;

    private final TenantId tenant;
    private final JobQueue queue;

    /** Whether a poll has shown an entry. Until then the scan needs no bound by time. */
    private boolean hasQueue;

    /** @param hasWorkSoon whether a job or schedule may need a server within the lookahead */
    record Rows(
            SortedMap<NodeId, InstanceRecord> instances,
            List<JobQueue.Entry> due,
            boolean hasWorkSoon) {
        /** The due entries of one kind. */
        <T extends JobQueue.Entry> List<T> due(Class<T> kind) {
            return due.stream().filter(kind::isInstance).map(kind::cast).toList();
        }
    }

    InstancesPoll(TenantId tenant) {
        this.tenant = tenant;
        this.queue = new JobQueue(tenant);
    }

    KvRequest request(long nowNanos) {
        Key start = hasQueue
                ? JobQueue.dueBy(tenant, nowNanos + PollPace.LOOKAHEAD.toNanos())
                : JobQueue.span(tenant).start();
        return new KvRequest.Scan(
                new Span(start, SystemTables.sqlInstances(tenant).end()), ROWS_MAX, true);
    }

    Rows read(KvResponse response, long nowNanos) {
        Span instanceSpan = SystemTables.sqlInstances(tenant);
        TreeMap<NodeId, InstanceRecord> instances = new TreeMap<>();
        List<JobQueue.Entry> due = new ArrayList<>();
        for (KvResponse.Row row : ((KvResponse.Rows) response).rows()) {
            if (instanceSpan.contains(row.key())) {
                instances.put(
                        SystemTables.instanceOf(tenant, row.key()),
                        InstanceRecord.decode(row.value()));
            } else {
                hasQueue = true;
                due.add(queue.read(row.key(), row.value()));
            }
        }
        long soonNanos = nowNanos + PollPace.LOOKAHEAD.toNanos();
        boolean hasWorkSoon = false;
        for (JobQueue.Entry entry : due) {
            hasWorkSoon |= entry.dueAtNanos() <= soonNanos
                    && (entry.dueAtNanos() > nowNanos || !isClaimedAt(soonNanos, entry, instances));
        }
        due.removeIf(entry -> entry.dueAtNanos() > nowNanos);
        return new Rows(instances, due, hasWorkSoon);
    }

    /** Whether the entry is a job that has been started by a server whose row lasts until then. */
    private static boolean isClaimedAt(
            long atNanos, JobQueue.Entry entry, SortedMap<NodeId, InstanceRecord> instances) {
        return entry instanceof JobQueue.JobEntry job
                && job.claim().run() > 0
                && job.claim()
                        .coordinator()
                        .map(instances::get)
                        .filter(instance -> instance.expiresAtNanos() > atNanos)
                        .isPresent();
    }
}
