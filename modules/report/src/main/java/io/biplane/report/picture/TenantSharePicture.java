package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.result.MachineUse;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** Each virtual cluster's share of its cluster's CPU, and its queueing time, second by second. */
@NullMarked
public final class TenantSharePicture {
    private static final double STRIP = 44;
    private static final long SECOND_NANOS = 1_000_000_000L;

    /** A virtual cluster's second on all nodes. */
    private record Sum(double cpuPercent, long waitedNanos, long waits) {
        Sum plus(Sum other) {
            return new Sum(
                    cpuPercent + other.cpuPercent,
                    waitedNanos + other.waitedNanos,
                    waits + other.waits);
        }

        double meanWaitMillis() {
            return waits == 0 ? 0 : waitedNanos / 1e6 / waits;
        }
    }

    private final VariantResult variant;
    private final TimeAxis axis;
    /** By virtual cluster and second. */
    private final Map<String, Map<Long, Sum>> sums = new TreeMap<>();

    public TenantSharePicture(VariantResult variant, TimeAxis axis) {
        this.variant = variant;
        this.axis = axis;
        Map<String, Integer> cores = new TreeMap<>();
        for (MachineUse use : variant.course().uses()) {
            cores.merge(SimClusters.nameIn(use.machine()), use.cores(), Integer::sum);
        }
        for (MachineUse use : variant.course().uses()) {
            double capacityNanos = (double) SECOND_NANOS
                    * cores.getOrDefault(SimClusters.nameIn(use.machine()), 1);
            for (MachineUse.TenantSecond one : use.tenants()) {
                sums.computeIfAbsent(
                                SimClusters.beside(use.machine(), one.virtualCluster()),
                                first -> new TreeMap<>())
                        .merge(
                                one.second(),
                                new Sum(
                                        100 * one.busyNanos() / capacityNanos,
                                        one.waitedNanos(),
                                        one.waits()),
                                Sum::plus);
            }
        }
        sums.values()
                .removeIf(seconds -> seconds.values().stream().allMatch(sum -> sum.waits() == 0));
    }

    public boolean isEmpty() {
        return sums.isEmpty();
    }

    /** In percent of all cores of the cluster. */
    public String drawCpu() {
        return draw(
                "CPU share per virtual cluster over virtual time", "%", Sum::cpuPercent, "#2186eb");
    }

    /** The mean over SQL tasks and KV batches. */
    public String drawQueueing() {
        return draw(
                "Queueing time per virtual cluster over virtual time",
                "ms",
                Sum::meanWaitMillis,
                "#8719e0");
    }

    /** One strip for each virtual cluster, all on one scale. */
    private String draw(String title, String unit, ToDoubleFunction<Sum> value, String colour) {
        double most = sums.values().stream()
                .flatMap(seconds -> seconds.values().stream())
                .mapToDouble(value)
                .max()
                .orElse(0);
        long highest = RatePicture.roundUp((long) Math.ceil(most));
        Svg svg = new Svg();
        double y = 6;
        for (Map.Entry<String, Map<Long, Sum>> tenant : sums.entrySet()) {
            double bottom = y + STRIP - 3;
            axis.grid(svg, y, y + STRIP);
            axis.bands(svg, variant.course().faults(), y, y + STRIP);
            double peak =
                    tenant.getValue().values().stream().mapToDouble(value).max().orElse(0);
            svg.label(
                    8,
                    y + 16,
                    Svg.cut(tenant.getKey(), TimeAxis.LEFT - 16, Lettering.BOLD),
                    Lettering.BOLD);
            svg.label(8, y + 30, "peak " + shown(peak, unit), Lettering.SMALL);
            svg.line(
                    TimeAxis.LEFT,
                    bottom,
                    TimeAxis.WIDTH - TimeAxis.RIGHT,
                    bottom,
                    "stroke=\"#bcccdc\"");
            tenant.getValue().forEach((second, sum) -> {
                double height = (STRIP - 7) * value.applyAsDouble(sum) / highest;
                double from = axis.x(second * SECOND_NANOS);
                if (height >= 0.1) {
                    svg.rect(
                            from,
                            bottom - height,
                            Math.max(1, axis.x((second + 1) * SECOND_NANOS) - from - 0.5),
                            height,
                            "fill=\"" + colour + "\" fill-opacity=\"0.75\"",
                            shown(value.applyAsDouble(sum), unit) + " from "
                                    + TimeAxis.seconds(second * SECOND_NANOS));
                }
            });
            y += STRIP;
        }
        axis.draw(svg, y);
        return svg.finish(TimeAxis.WIDTH, y + 22, title);
    }

    private static String shown(double value, String unit) {
        return String.format(Locale.ROOT, "%.1f %s", value, unit);
    }
}
