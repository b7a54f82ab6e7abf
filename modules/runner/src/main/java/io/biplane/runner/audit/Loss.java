package io.biplane.runner.audit;

import io.biplane.base.id.TenantId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.cluster.Durability;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The ranges that a run has lost for good, without those that were replaced. */
public final class Loss {
    /** Of a run that lost nothing, or was not audited. */
    public static final Loss NONE = new Loss(List.of());

    private static final int TABLES_NAMED_MAX = 3;

    /** Those with tables first. */
    private final List<Range> ranges;

    /**
     * @param atNanos since the run's zero
     * @param position of its cluster in the file
     */
    private record Range(
            Inventory.Content content,
            List<String> tables,
            long atNanos,
            SourcePosition position) {}

    private Loss(List<Range> ranges) {
        this.ranges = ranges;
    }

    static Loss of(Audit.Subject run, Replacements replacements) {
        List<Range> lost = new ArrayList<>();
        for (SimCluster cluster : run.clusters().all()) {
            for (RangeDescriptor range : cluster.ranges()) {
                Durability.lostAtNanos(cluster, range)
                        .flatMap(at -> unreplaced(run, replacements, cluster, range, at))
                        .ifPresent(lost::add);
            }
        }
        lost.sort(Comparator.comparing(range -> range.tables().isEmpty()));
        return new Loss(lost);
    }

    private static Optional<Range> unreplaced(
            Audit.Subject run,
            Replacements replacements,
            SimCluster cluster,
            RangeDescriptor range,
            long lostAtNanos) {
        long atNanos = lostAtNanos - run.zeroNanos();
        Map<TenantId, Inventory.Tenant> tenants = run.inventory().readCatalogs(cluster);
        Predicate<Inventory.Tenant> isReplaced =
                tenant -> replacements.covers(tenant.name(), atNanos);
        boolean isClusterReplaced = tenants.values().stream().anyMatch(isReplaced)
                && tenants.values().stream()
                        .filter(tenant -> !tenant.tables().isEmpty())
                        .allMatch(isReplaced);
        TenantId owner = TenantKeys.owner(range.span().start());
        if (isClusterReplaced
                || !owner.isSystem()
                        && Optional.ofNullable(tenants.get(owner))
                                .filter(isReplaced)
                                .isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Range(
                run.inventory().read(cluster, range, run.rangeNames()),
                tenants.values().stream()
                        .flatMap(tenant -> tenant.tables().stream())
                        .filter(table -> table.span().overlaps(range.span()))
                        .map(Inventory.Table::name)
                        .toList(),
                atNanos,
                run.scenario()
                        .clusters()
                        .get(run.clusters().all().indexOf(cluster))
                        .position()));
    }

    /** The metric {@code ranges_lost} of a window that ends at an instant of the run. */
    public long countBefore(long untilNanos) {
        return ranges.stream().filter(range -> range.atNanos() < untilNanos).count();
    }

    /** A broken check, unless nothing is lost, or a bound of the file allows all that is. */
    public Optional<CheckResult> check(List<ThresholdResult> thresholds) {
        boolean isBounded = thresholds.stream()
                .anyMatch(bound -> bound.threshold().metric() instanceof Metric.RangesLost
                        && bound.outcome() != Outcome.BROKEN
                        && bound.value().orElse(0) >= ranges.size());
        return remark().filter(_ -> !isBounded)
                .map(text -> new CheckResult(
                        CheckResult.NO_LOST_RANGES,
                        CheckResult.Kind.ALWAYS,
                        Outcome.BROKEN,
                        text,
                        ranges.stream().mapToLong(Range::atNanos).min(),
                        Optional.empty(),
                        "",
                        ranges.getFirst().position()));
    }

    /** Such as {@code 2 ranges with 31 GB of main.kv are lost for good: main.kv/1, main.kv/4}. */
    public Optional<String> remark() {
        if (ranges.isEmpty()) {
            return Optional.empty();
        }
        // The sentence gives the size as that of the tables.
        List<Range> sized = ranges.stream()
                .filter(range ->
                        !range.tables().isEmpty() || ranges.getFirst().tables().isEmpty())
                .toList();
        List<Long> sizes = sized.stream()
                .flatMap(range -> range.content().bytes().stream())
                .toList();
        String size = sizes.isEmpty()
                ? "the data"
                : (sizes.size() < sized.size() ? "at least " : "")
                        + Sizes.print(sizes.stream().mapToLong(Long::longValue).sum());
        boolean isOne = ranges.size() == 1;
        return Optional.of(ranges.size() + (isOne ? " range" : " ranges") + " with " + size + " of "
                + tables() + (isOne ? " is" : " are") + " lost for good: "
                + Outage.listed(
                        ranges.stream().map(range -> range.content().name()).toList()));
    }

    private String tables() {
        List<String> tables = ranges.stream()
                .flatMap(range -> range.tables().stream())
                .distinct()
                .toList();
        if (tables.isEmpty()) {
            return "system tables";
        }
        return tables.size() <= TABLES_NAMED_MAX
                ? String.join(", ", tables)
                : String.join(", ", tables.subList(0, TABLES_NAMED_MAX - 1)) + " and "
                        + (tables.size() - TABLES_NAMED_MAX + 1) + " more tables";
    }
}
