package io.biplane.testbed.observe;

import io.biplane.kernel.trace.StateChange;
import io.biplane.kv.change.KvChange;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.detail.Waited;
import io.biplane.testbed.result.Series;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts, in buckets, the kinds of event that make statements of one cluster slower. */
final class SeriesRecorder {
    /**
     * Width of a bucket: as fine as a close-up shows; wider pictures add buckets up. Our choice.
     */
    static final long BUCKET_NANOS = 10_000_000L;

    private final String cluster;
    private final List<Count> counts = new ArrayList<>();
    private final Map<Class<? extends StateChange>, Count> byChange = new LinkedHashMap<>();
    private final Map<Waited, Count> byWait = new EnumMap<>(Waited.class);

    /** One series as it grows. */
    private record Count(String name, String title, String explanation, Map<Long, Long> buckets) {
        void at(long atNanos) {
            buckets.merge((atNanos / BUCKET_NANOS + 1) * BUCKET_NANOS, 1L, Long::sum);
        }
    }

    /** @param cluster empty where there is one cluster */
    SeriesRecorder(String cluster) {
        this.cluster = cluster;
        clients();
        leases();
        waits();
        caches();
    }

    private void clients() {
        changes(
                "reconnects",
                "Reconnects",
                "A client lost its session and opened a new one, on the same node or another.",
                TestbedChange.SessionMoved.class,
                TestbedChange.ClientReconnected.class);
        changes(
                "flow_reruns",
                "Flow reruns",
                "A flow of a distributed query was refused, was cut off or read an uncertain"
                        + " value, and the query ran again on its gateway alone.",
                SqlServerChange.FlowRerun.class);
    }

    private void leases() {
        changes(
                "heartbeats_missed",
                "Missed heartbeats",
                "A node could not renew its liveness record in time; its epoch leases depend"
                        + " on that record.",
                KvServerChange.HeartbeatFailed.class);
        changes(
                "epochs_raised",
                "Raised epochs",
                "A node that was not live lost its epoch, and with it its epoch leases.",
                KvServerChange.EpochBumped.class);
        changes(
                "elections",
                "Elections",
                "A range's Raft group elected a new leader; writes wait until there is one.",
                KvServerChange.LeaderElected.class);
        changes(
                "leases_expired",
                "Expired leases",
                "A range's lease expired before another node took it; no node could serve the"
                        + " range meanwhile.",
                KvServerChange.LeaseExpired.class);
        changes(
                "lease_moves",
                "Lease moves",
                "A range's lease moved to another node; requests to the range wait meanwhile.",
                KvServerChange.LeaseTransferred.class);
        changes(
                "redirects",
                "Redirects",
                "A request went to a node that no longer holds the lease, and was redirected.",
                KvChange.RequestRedirected.class);
    }

    private void waits() {
        wait(
                "retries",
                "Retries",
                "A replica refused a request, which was sent again.",
                Waited.RETRY);
        wait(
                "lease_waits",
                "Lease waits",
                "A request waited at a replica that did not hold the lease yet.",
                Waited.LEASE);
        wait(
                "latch_waits",
                "Latch waits",
                "A request waited for earlier ones that touched the same keys.",
                Waited.LATCH);
        wait(
                "disk_waits",
                "Disk waits",
                "A write waited 10 ms or more until its leaseholder's log was durable.",
                Waited.DISK);
        wait(
                "processor_waits",
                "CPU waits",
                "A request waited 1 ms or more for a processor, or its machine was paused.",
                Waited.PROCESSOR);
    }

    private void caches() {
        changes(
                "cold_ranges",
                "Cold ranges",
                "The range's location was not cached.",
                KvChange.RangeCacheMissed.class);
        changes(
                "cold_tables",
                "Cold tables",
                "The table's descriptor was not cached.",
                SqlServerChange.DescriptorCacheMissed.class);
        changes(
                "cold_plans",
                "Cold plans",
                "The statement's plan was not cached.",
                SqlServerChange.PlanMissed.class);
        changes(
                "cold_users",
                "Cold users",
                "The user's record was not cached at login.",
                SqlServerChange.UserCacheMissed.class);
    }

    @SafeVarargs
    private void changes(
            String name,
            String title,
            String explanation,
            Class<? extends StateChange>... changes) {
        Count count = count(name, title, explanation);
        for (Class<? extends StateChange> change : changes) {
            byChange.put(change, count);
        }
    }

    private void wait(String name, String title, String explanation, Waited waited) {
        byWait.put(waited, count(name, title, explanation));
    }

    private Count count(String name, String title, String explanation) {
        Count count = new Count(name, title, explanation, new TreeMap<>());
        counts.add(count);
        return count;
    }

    void count(StateChange change, long atNanos) {
        Count count = byChange.get(change.getClass());
        if (count != null) {
            count.at(atNanos);
        }
    }

    void count(Waited waited, long atNanos) {
        byWait.get(waited).at(atNanos);
    }

    /** What happened at all. */
    List<Series> series() {
        List<Series> series = new ArrayList<>();
        for (Count count : counts) {
            List<Series.Point> points = new ArrayList<>();
            count.buckets().forEach((at, times) -> points.add(new Series.Point(at, times)));
            if (!points.isEmpty()) {
                series.add(new Series(
                        cluster,
                        count.name(),
                        count.title(),
                        count.explanation(),
                        BUCKET_NANOS,
                        points));
            }
        }
        return series;
    }
}
