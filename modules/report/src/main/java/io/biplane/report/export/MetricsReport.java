package io.biplane.report.export;

import io.biplane.report.export.MetricFamily.Type;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.metrics.Metric;
import io.biplane.testbed.metrics.NodeMetrics;
import io.biplane.testbed.metrics.Scrape;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.Series;
import io.biplane.testbed.result.Tick;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * {@code metrics.om}: what happened second by second, as OpenMetrics text, which {@code promtool
 * tsdb create-blocks-from openmetrics} makes into blocks for Prometheus. The run's zero stands for
 * 1 January 2026, 00:00 UTC, the date at which simulated clocks begin.
 *
 * <p>Names are CockroachDB's where the meaning is the same; others begin with {@code biplane_}.
 */
public final class MetricsReport implements ReportWriter {
    private static final long SECOND_NANOS = 1_000_000_000L;
    /** 2026-01-01T00:00:00Z. */
    private static final long ZERO_SECONDS = 1_767_225_600L;

    private static final List<String> LIVE_STATES =
            List.of("LIVE", "SUSPECT", "DRAINING", "DECOMMISSIONING");

    /** Written from the run's lanes, which also cover the time in which no node can be scraped. */
    private static final List<Metric> EVERY_SECOND = List.of(
            Metric.REPLICAS_LEASEHOLDERS,
            Metric.REPLICAS_LEADERS,
            Metric.RANGES_UNAVAILABLE,
            Metric.LIVENESS_LIVENODES);

    @Override
    public String format() {
        return "openmetrics";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        Map<String, MetricFamily> families = new LinkedHashMap<>();
        Map<String, Series> causes = new LinkedHashMap<>();
        result.variants().stream()
                .flatMap(variant -> variant.course().series().stream())
                .forEach(series -> causes.putIfAbsent(series.name(), series));
        for (VariantResult variant : result.variants()) {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put("scenario", result.header().first().name());
            labels.put("seed", String.valueOf(result.header().first().seed()));
            if (!variant.variant().label().isEmpty()) {
                labels.put("variant", variant.variant().label());
            }
            new OfVariant(families, labels, variant).write(causes.values());
        }
        StringBuilder text = new StringBuilder();
        families.values().forEach(family -> family.write(text));
        text.append("# EOF\n");
        WholeFile.write(folder.resolve("metrics.om"), text);
    }

    /** Adds what one variant has to the families of all. */
    private record OfVariant(
            Map<String, MetricFamily> families, Map<String, String> labels, VariantResult result) {
        /** @param causes one series of each name that some variant has */
        void write(Collection<Series> causes) {
            Set<String> begun = new TreeSet<>();
            for (Tick tick : result.traffic().ticks()) {
                if (begun.add(tick.load() + " " + tick.operation())) {
                    // Without them a rate is missing, and not zero, until the first answer.
                    seconds().stream()
                            .filter(at -> at < tick.atNanos())
                            .forEach(at -> totals(tick, 0, 0, at));
                }
                tick(tick);
            }
            result.course().series().forEach(this::causes);
            List<String> clusters = result.course().lanes().stream()
                    .filter(lane -> lane.kind() == Lane.Kind.LIVENESS)
                    .map(OfVariant::clusterOf)
                    .distinct()
                    .toList();
            clusters.forEach(cluster -> causes.forEach(cause -> zeros(cluster, cause)));
            clusters.forEach(this::cluster);
            Map<String, List<FaultWindow>> byStep = new LinkedHashMap<>();
            result.course().faults().stream()
                    .filter(FaultWindow::lasting)
                    .forEach(fault -> byStep.computeIfAbsent(
                                    fault.group(), step -> new ArrayList<>())
                            .add(fault));
            byStep.forEach(this::step);
            result.details().scrapes().forEach(this::scrape);
        }

        private void scrape(Scrape scrape) {
            String at = timestamp(scrape.atNanos());
            for (NodeMetrics.Sample sample : scrape.metrics().samples()) {
                Metric metric = sample.metric();
                if (EVERY_SECOND.contains(metric)) {
                    continue;
                }
                Map<String, String> of = of(scrape.cluster());
                of.put("node_id", String.valueOf(scrape.metrics().nodeId()));
                of.put("tenant", sample.tenant());
                Type type = switch (metric.type()) {
                    case COUNTER -> Type.UNKNOWN;
                    case GAUGE -> Type.GAUGE;
                    case HISTOGRAM -> Type.HISTOGRAM;
                };
                MetricFamily family = family(sample.name(), type, "", metric.help());
                if (type == Type.HISTOGRAM) {
                    family.add(of, Metric.BUCKET_NANOS, sample.buckets(), sample.value(), at);
                } else {
                    family.add(of, String.valueOf(sample.value()), at);
                }
            }
        }

        private void cluster(String cluster) {
            lanes(
                    cluster,
                    Lane.Kind.LEASE,
                    "replicas_leaseholders",
                    "Ranges whose lease the node holds.",
                    "biplane_ranges_leaseless",
                    "Ranges without a leaseholder.");
            lanes(
                    cluster,
                    Lane.Kind.LEADER,
                    "replicas_leaders",
                    "Ranges whose Raft leader is on the node.",
                    "biplane_ranges_leaderless",
                    "Ranges without a Raft leader.");
            unavailableRanges(cluster);
            liveNodes(cluster);
        }

        private static String clusterOf(Lane ofNode) {
            return SimClusters.nameIn(ofNode.subject());
        }

        /** @param cluster empty where there is only one */
        private Map<String, String> of(String cluster) {
            return cluster.isEmpty() ? new LinkedHashMap<>(labels) : with("cluster", cluster);
        }

        private Map<String, String> of(Tick tick) {
            Map<String, String> of = with("tenant", tick.virtualCluster());
            of.put("load", tick.load());
            of.put("operation", tick.operation());
            return of;
        }

        private void totals(Tick of, long ok, long errors, long atNanos) {
            counter("biplane_operations", "Operations that ended ok.")
                    .add(of(of), String.valueOf(ok), timestamp(atNanos));
            counter("biplane_errors", "Operations that failed, or whose outcome is unknown.")
                    .add(of(of), String.valueOf(errors), timestamp(atNanos));
        }

        private void tick(Tick tick) {
            totals(tick, tick.okTotal(), tick.errorsTotal(), tick.atNanos());
            Map<String, String> of = of(tick);
            String at = timestamp(tick.atNanos());
            LatencySummary latency = tick.latency();
            if (latency.count() > 0) {
                quantile(of, "0.5", latency.p50Nanos(), at);
                quantile(of, "0.95", latency.p95Nanos(), at);
                quantile(of, "0.99", latency.p99Nanos(), at);
                quantile(of, "1", latency.maxNanos(), at);
            }
        }

        private void quantile(Map<String, String> of, String quantile, long nanos, String at) {
            Map<String, String> labelled = new LinkedHashMap<>(of);
            labelled.put("q", quantile);
            family(
                            "biplane_response_seconds",
                            Type.GAUGE,
                            "seconds",
                            "Time from when an operation was due until it ended, without refused"
                                    + " operations; quantile q per second.")
                    .add(labelled, Exported.seconds(nanos), at);
        }

        /**
         * Where a cause is missing that happened elsewhere: nothing can be taken from no series.
         */
        private void zeros(String cluster, Series cause) {
            boolean isMissing = result.course().series().stream()
                    .noneMatch(own ->
                            own.cluster().equals(cluster) && own.name().equals(cause.name()));
            if (isMissing) {
                causes(new Series(
                        cluster,
                        cause.name(),
                        cause.title(),
                        cause.explanation(),
                        cause.bucketNanos(),
                        List.of()));
            }
        }

        /** Buckets are finer than a second. The last value, at the run's end, is the total. */
        private void causes(Series series) {
            Map<String, String> of = of(series.cluster());
            MetricFamily counter = counter("biplane_" + series.name(), series.explanation());
            long total = 0;
            int next = 0;
            for (long at : seconds()) {
                while (next < series.points().size()
                        && series.points().get(next).atNanos() <= at) {
                    total += series.points().get(next++).count();
                }
                counter.add(of, String.valueOf(total), timestamp(at));
            }
            counter.add(
                    of, String.valueOf(series.total()), timestamp(result.trace().endedAtNanos()));
        }

        /** Who has how many ranges, and how many nobody has. */
        private void lanes(
                String cluster,
                Lane.Kind kind,
                String held,
                String heldHelp,
                String missing,
                String missingHelp) {
            List<Lane> lanes = lanes(cluster, kind);
            TreeSet<String> nodes = new TreeSet<>();
            lanes.forEach(lane -> lane.segments().forEach(segment -> nodes.add(segment.value())));
            for (long at : lanes.isEmpty() ? List.<Long>of() : seconds()) {
                Map<String, Integer> counts = new TreeMap<>();
                nodes.forEach(node -> counts.put(node, 0));
                int nobody = 0;
                for (Lane lane : lanes) {
                    String holder = valueAt(lane, at);
                    nobody += holder.isEmpty() ? 1 : 0;
                    counts.computeIfPresent(holder, (node, count) -> count + 1);
                }
                counts.forEach((node, count) -> {
                    Map<String, String> of = of(cluster);
                    of.put("node_id", nodeId(node));
                    gauge(held, heldHelp).add(of, String.valueOf(count), timestamp(at));
                });
                gauge(missing, missingHelp).add(of(cluster), String.valueOf(nobody), timestamp(at));
            }
        }

        private void unavailableRanges(String cluster) {
            List<Lane> lanes = lanes(cluster, Lane.Kind.QUORUM);
            for (long at : seconds()) {
                long lost = lanes.stream()
                        .filter(lane -> !valueAt(lane, at).isEmpty())
                        .count();
                gauge("ranges_unavailable", "Ranges with fewer live voters than a quorum needs.")
                        .add(of(cluster), String.valueOf(lost), timestamp(at));
            }
        }

        private void liveNodes(String cluster) {
            List<Lane> lanes = lanes(cluster, Lane.Kind.LIVENESS);
            for (long at : lanes.isEmpty() ? List.<Long>of() : seconds()) {
                long live = lanes.stream()
                        .filter(lane -> LIVE_STATES.contains(valueAt(lane, at)))
                        .count();
                gauge("liveness_livenodes", "Nodes whose liveness records have not expired.")
                        .add(of(cluster), String.valueOf(live), timestamp(at));
            }
        }

        /** One series for all firings of a step, of which there may be one a second. */
        private void step(String id, List<FaultWindow> firings) {
            Map<String, String> of = with("step", id);
            of.put("verb", firings.get(0).action().verb());
            // By their beginnings, the latest end of all so far.
            TreeMap<Long, Long> ends = new TreeMap<>();
            long latest = 0;
            for (FaultWindow firing : firings) {
                latest = Math.max(latest, firing.endNanos(result.trace().endedAtNanos()));
                ends.put(firing.fromNanos(), latest);
            }
            for (long at : seconds()) {
                // As with the quantiles, a point stands for the second before it.
                boolean active = ends.lowerKey(at) != null
                        && at - SECOND_NANOS < ends.lowerEntry(at).getValue();
                gauge("biplane_step_active", "Whether the step was active in the last second.")
                        .add(of, active ? "1" : "0", timestamp(at));
            }
        }

        private List<Lane> lanes(String cluster, Lane.Kind kind) {
            return result.course().lanes().stream()
                    .filter(lane -> lane.kind() == kind)
                    .filter(lane -> cluster.isEmpty() || lane.subject().startsWith(cluster + "."))
                    .toList();
        }

        /** What a lane shows at an instant; empty in a gap. */
        private static String valueAt(Lane lane, long at) {
            return lane.segments().stream()
                    .filter(segment -> segment.fromNanos() <= at && at < segment.untilNanos())
                    .findFirst()
                    .map(Lane.Segment::value)
                    .orElse("");
        }

        /** Every whole second before the millisecond in which the run ends. */
        private List<Long> seconds() {
            long last = result.trace().endedAtNanos() - 1_000_000;
            return LongStream.iterate(0, at -> at <= last, at -> at + SECOND_NANOS)
                    .boxed()
                    .toList();
        }

        private Map<String, String> with(String label, String value) {
            Map<String, String> more = new LinkedHashMap<>(labels);
            more.put(label, value);
            return more;
        }

        private static String nodeId(String node) {
            return node.replaceFirst("^(?:.*\\.)?n([0-9]+)$", "$1");
        }

        private static String timestamp(long atNanos) {
            // Rounded up, so that the last look has a time of its own.
            long millis = -Math.floorDiv(-atNanos, 1_000_000);
            return String.format(
                    java.util.Locale.ROOT, "%d.%03d", ZERO_SECONDS + millis / 1000, millis % 1000);
        }

        private MetricFamily counter(String name, String help) {
            return family(name, Type.COUNTER, "", help);
        }

        private MetricFamily gauge(String name, String help) {
            return family(name, Type.GAUGE, "", help);
        }

        private MetricFamily family(String name, Type type, String unit, String help) {
            return families.computeIfAbsent(
                    name, first -> new MetricFamily(name, type, unit, help));
        }
    }
}
