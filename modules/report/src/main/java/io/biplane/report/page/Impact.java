package io.biplane.report.page;

import io.biplane.report.outline.Account;
import io.biplane.report.outline.Durations;
import io.biplane.report.outline.OutageParts;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Series;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The worst that clients saw, for the report's first screen: the longest outage with its parts, or
 * else the slowest operation that a step caused.
 */
@NullMarked
record Impact(RunResult result) {
    /** With more variants than this, only the worst is described. */
    private static final int VARIANTS_MAX = 2;

    /** None is green, because clients had no answer in any part. */
    private static final List<String> COLOURS = List.of("#d9730d", "#0967d2", "#7b8794", "#8719e0");

    static String colour(List<OutageParts.Part> parts, int index) {
        return parts.get(index).isOpen() ? "#cf1124" : COLOURS.get(index);
    }

    List<Account> described() {
        List<Account> all = Account.of(result);
        return all.size() <= VARIANTS_MAX
                ? all
                : List.of(Collections.max(all, Comparator.comparingLong(Impact::harmNanos)));
    }

    private static long harmNanos(Account account) {
        return account.longestOutage()
                .map(Outage::nanos)
                .or(() -> account.spike().map(one -> one.path().operation().responseNanos()))
                .orElse(0L);
    }

    /**
     * Whether a spike comes of the order of a drain: that of docs/virtual-clusters.md, under
     * Draining.
     */
    boolean isOfVirtualization() {
        return result.header().scenarios().stream()
                .filter(scenario -> scenario.clusters().stream().allMatch(ClusterSpec::virtualized))
                .flatMap(scenario -> Account.of(result).stream()
                        .filter(one -> one.variant().variant().equals(scenario.variant())))
                .filter(one -> one.outages().isEmpty())
                .filter(one -> drain(one.variant()).stream()
                        .anyMatch(drain -> reruns(one.variant(), drain) > 0))
                .flatMap(one -> one.spike().stream())
                .anyMatch(spike -> spike.chain().getFirst().kind() == Cause.Kind.FLOW);
    }

    /** Such as {@code 12 reruns in 2.2 s}, for each described variant. */
    String reruns() {
        return described().stream()
                .flatMap(one -> drain(one.variant())
                        .map(drain -> counted(one.variant(), drain) + one.label(" with ", ""))
                        .stream())
                .collect(Collectors.joining(", and "));
    }

    private static Optional<FaultWindow> drain(VariantResult variant) {
        return variant.course().faults().stream()
                .filter(step -> step.action().verb().equals("drain"))
                .max(Comparator.comparingLong(step -> reruns(variant, step)));
    }

    private static String counted(VariantResult variant, FaultWindow drain) {
        long reruns = reruns(variant, drain);
        long nanos = drain.endNanos(variant.trace().endedAtNanos()) - drain.fromNanos();
        return reruns + (reruns == 1 ? " rerun in " : " reruns in ") + Durations.rounded(nanos);
    }

    private static long reruns(VariantResult variant, FaultWindow drain) {
        long untilNanos = drain.endNanos(variant.trace().endedAtNanos());
        return variant.course().series().stream()
                .filter(series -> series.name().equals("flow_reruns"))
                .flatMap(series -> series.points().stream()
                        .filter(point -> point.atNanos() > drain.fromNanos()
                                && point.atNanos() - series.bucketNanos() < untilNanos))
                .mapToLong(Series.Point::count)
                .sum();
    }
}
