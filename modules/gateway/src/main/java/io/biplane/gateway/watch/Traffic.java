package io.biplane.gateway.watch;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.runner.LiveRun;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.session.SessionMeasurement;
import io.biplane.testbed.client.ClientConfig;
import io.biplane.testbed.client.OperationListener;
import io.biplane.testbed.client.Pending;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.measure.Samples;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Throughput, latency and errors of each virtual cluster, per virtual second.
 *
 * <p>An operation of a simulated load is timed by its client, from when it was due. A statement of
 * any other session is timed by its SQL server. Both count in the second in which they end.
 *
 * <p>They also count in a region: that of a client which has one, and otherwise that of the node
 * which ran the session's last statement.
 */
public final class Traffic {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /** Seconds with traffic that are kept per virtual cluster. Our choice: longer than a class. */
    private static final int KEPT = 7_200;

    private static final int RECENT_SECONDS = 3;

    private final LiveRun run;
    private final TreeMap<String, Series> series = new TreeMap<>();

    /** By virtual cluster, then by region. */
    private final TreeMap<String, TreeMap<String, Series>> regional = new TreeMap<>();

    /** The region of the node that ran the last statement of each simulated client. */
    private final TreeMap<String, String> gatewayRegions = new TreeMap<>();

    /** By virtual cluster. */
    private final TreeMap<String, LastError> lastErrors = new TreeMap<>();

    private final TreeMap<String, TenantId> ids = new TreeMap<>();
    private final TreeSet<String> simulatedClients = new TreeSet<>();

    /**
     * The operations that ended in one second.
     *
     * @param second it covers {@code [second, second + 1)}
     * @param errors operations that failed, timed out or have an unknown outcome
     * @param p99Nanos over all of them; 0 if there were none
     */
    public record Point(long second, int ok, int errors, long p99Nanos, long maxNanos) {
        public boolean isEmpty() {
            return ok + errors == 0;
        }
    }

    private record LastError(long second, String text) {}

    private static final class Series {
        private final TreeMap<Long, Point> closed = new TreeMap<>();
        private long second;
        private long[] latencies = new long[128];
        private int count;
        private int errors;

        void add(long now, long tookNanos, boolean isOk) {
            closeBefore(now);
            if (count == latencies.length) {
                latencies = Arrays.copyOf(latencies, 2 * count);
            }
            latencies[count++] = tookNanos;
            errors += isOk ? 0 : 1;
        }

        void closeBefore(long now) {
            if (now != second && count > 0) {
                Arrays.sort(latencies, 0, count);
                long p99 = latencies[(99 * count - 1) / 100];
                closed.put(
                        second,
                        new Point(second, count - errors, errors, p99, latencies[count - 1]));
                count = 0;
                errors = 0;
                if (closed.size() > KEPT) {
                    closed.pollFirstEntry();
                }
            }
            second = now;
        }
    }

    Traffic(LiveRun run) {
        this.run = run;
        run.simulation().trace().onStateChange(this::onEvent);
        run.simulation().trace().onMeasurement(this::onMeasurement);
        run.onOperation(new Operations());
    }

    /** One point for each whole second in {@code [fromSecond, toSecond)} that is over. */
    public List<Point> points(String virtualCluster, long fromSecond, long toSecond) {
        return points(series.getOrDefault(virtualCluster, new Series()), fromSecond, toSecond);
    }

    /** The same of the clients in one region. */
    public List<Point> points(
            String virtualCluster, String region, long fromSecond, long toSecond) {
        return points(
                regional.getOrDefault(virtualCluster, new TreeMap<>())
                        .getOrDefault(region, new Series()),
                fromSecond,
                toSecond);
    }

    private List<Point> points(Series own, long fromSecond, long toSecond) {
        own.closeBefore(nowSecond());
        return LongStream.range(Math.max(0, fromSecond), Math.min(toSecond, nowSecond()))
                .mapToObj(second -> own.closed.getOrDefault(second, new Point(second, 0, 0, 0, 0)))
                .toList();
    }

    /** The last error that a load's client got in a virtual cluster, unless it is seconds old. */
    public Optional<String> recentError(String virtualCluster) {
        return Optional.ofNullable(lastErrors.get(virtualCluster))
                .filter(last -> nowSecond() - last.second() <= RECENT_SECONDS)
                .map(LastError::text);
    }

    private long nowSecond() {
        return run.sinceZeroNanos() / SECOND_NANOS;
    }

    private void add(String virtualCluster, Optional<String> region, long tookNanos, boolean isOk) {
        if (run.hasStarted()) {
            series.computeIfAbsent(virtualCluster, any -> new Series())
                    .add(nowSecond(), tookNanos, isOk);
            region.ifPresent(
                    name -> regional.computeIfAbsent(virtualCluster, any -> new TreeMap<>())
                            .computeIfAbsent(name, any -> new Series())
                            .add(nowSecond(), tookNanos, isOk));
        }
    }

    /** A virtual cluster that takes the name of an earlier one does not inherit its traffic. */
    private void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.StateChanged changed
                && changed.change() instanceof SqlServerChange.TenantStarted started) {
            String name = SimClusters.beside(event.host(), started.name());
            TenantId before = ids.put(name, started.tenant());
            if (before != null && !before.equals(started.tenant())) {
                series.remove(name);
                regional.remove(name);
            }
        }
    }

    private void onMeasurement(String host, Measurement measurement) {
        if (measurement instanceof SessionMeasurement.Ran ran) {
            String region = run.simulation().network().endpoint(host).region();
            if (simulatedClients.contains(ran.client())) {
                gatewayRegions.put(ran.client(), region);
            } else {
                add(
                        SimClusters.beside(host, ran.virtualCluster()),
                        Optional.of(region),
                        ran.tookNanos(),
                        ran.isSuccess());
            }
        }
    }

    private final class Operations implements OperationListener {
        @Override
        public void begins(ClientConfig client, Pending pending) {
            simulatedClients.add(client.name());
        }

        @Override
        public void ended(
                ClientConfig client,
                Pending pending,
                long atNanos,
                Samples.Outcome outcome,
                Entry entry) {
            String virtualCluster = SimClusters.beside(client.balancer(), client.address());
            if (!entry.error().isEmpty()) {
                lastErrors.put(virtualCluster, new LastError(nowSecond(), entry.error()));
            }
            add(
                    virtualCluster,
                    client.load()
                            .regionOf(client.number())
                            .or(() -> Optional.ofNullable(gatewayRegions.get(client.name()))),
                    atNanos - pending.dueAtNanos(),
                    outcome == Samples.Outcome.OK);
        }
    }
}
