package io.biplane.gateway.watch;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.runner.LiveRun;
import io.biplane.testbed.cluster.SimCluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The status and the lag of each replication stream. */
public final class Streams {
    /** Checkpoints that are kept per stream. */
    private static final int KEPT = 7_200;

    private final LiveRun run;
    private final List<Stream> streams = new ArrayList<>();
    private final List<Long> failoversAtNanos = new ArrayList<>();

    /** The stream into one virtual cluster. */
    public static final class Stream {
        private final SimCluster cluster;
        private final TenantId tenant;
        /** The lag at each checkpoint, by its time; -1 once a failover has begun. */
        private final TreeMap<Long, Long> lags = new TreeMap<>();

        private String status = "";

        private Stream(SimCluster cluster, TenantId tenant) {
            this.cluster = cluster;
            this.tenant = tenant;
        }

        /** As {@code SHOW VIRTUAL CLUSTER … WITH REPLICATION STATUS} prints it. */
        public String status() {
            return status;
        }

        /** The age of the replicated time; empty before the first one and after a failover. */
        public OptionalLong lagNanos(long atNanos) {
            Map.Entry<Long, Long> last = lags.floorEntry(atNanos);
            return last == null || last.getValue() < 0
                    ? OptionalLong.empty()
                    : OptionalLong.of(last.getValue() + atNanos - last.getKey());
        }
    }

    Streams(LiveRun run) {
        this.run = run;
        run.simulation().trace().onStateChange(this::onEvent);
    }

    /** When each failover began, since the session's zero. */
    public List<Long> failoversAtNanos() {
        return List.copyOf(failoversAtNanos);
    }

    /** Empty if nothing was ever replicated into that virtual cluster. */
    public Optional<Stream> into(SimCluster cluster, TenantId tenant) {
        return streams.stream()
                .filter(stream -> stream.cluster == cluster && stream.tenant.equals(tenant))
                .findFirst();
    }

    private Stream of(String host, TenantId tenant) {
        SimCluster cluster = run.clusters().of(host);
        return into(cluster, tenant).orElseGet(() -> {
            Stream stream = new Stream(cluster, tenant);
            streams.add(stream);
            return stream;
        });
    }

    private void onEvent(TraceEvent event) {
        if (!(event instanceof TraceEvent.StateChanged changed)) {
            return;
        }
        String host = event.host();
        if (changed.change() instanceof ReplicationChange.StatusChanged change) {
            of(host, change.tenant()).status = change.status().word();
        } else if (changed.change() instanceof ReplicationChange.Replicated change) {
            long wallNanos = run.simulation().host(host).clock().wallNanos();
            TreeMap<Long, Long> lags = of(host, change.tenant()).lags;
            lags.put(run.sinceZeroNanos(), Math.max(0, wallNanos - change.time().wallNanos()));
            if (lags.size() > KEPT) {
                lags.pollFirstEntry();
            }
        } else if (changed.change() instanceof ReplicationChange.FailoverStarted change) {
            of(host, change.tenant()).lags.put(run.sinceZeroNanos(), -1L);
            failoversAtNanos.add(run.sinceZeroNanos());
        }
    }
}
