package io.biplane.report.outline;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.Lane;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the ranges that had no quorum at the end, or while clients had an outage. */
@NullMarked
public final class LostQuorums {
    /** With two clusters, the cluster's name comes first. */
    private static final Pattern CONTROL_RANGE =
            Pattern.compile("([^.]+\\.)?system\\.(meta|liveness|tables)");

    private static final String SYSTEM_SUFFIX = ".system";

    private LostQuorums() {}

    /** Such as {@code no quorum at the end: main.kv/2, main.kv/5}, and the like of outages. */
    public static List<String> of(VariantResult variant) {
        List<String> atEnd = variant.course().withoutQuorum();
        List<String> earlier = lost(variant).stream()
                .map(Lane::subject)
                .filter(range -> !atEnd.contains(range))
                .sorted()
                .toList();
        return Stream.concat(listed("at the end", atEnd), listed("during an outage", earlier))
                .toList();
    }

    private static Stream<String> listed(String when, List<String> ranges) {
        return ranges.isEmpty()
                ? Stream.empty()
                : Stream.of("no quorum " + when + ": " + Outage.listed(ranges));
    }

    /**
     * A line for each range of system data that had no quorum while a table that depends on it kept
     * its own. Such a table is placed well and fails all the same.
     */
    public static List<String> ofSystemData(VariantResult variant) {
        List<String> lost = lost(variant).stream().map(Lane::subject).sorted().toList();
        List<String> kept = variant.course().lanes().stream()
                .filter(lane -> lane.kind() == Lane.Kind.LEADER)
                .map(Lane::subject)
                .filter(range -> range.contains("/") && !lost.contains(range))
                .toList();
        return lost.stream().flatMap(range -> systemLine(range, kept).stream()).toList();
    }

    private static Optional<String> systemLine(String range, List<String> kept) {
        Matcher control = CONTROL_RANGE.matcher(range);
        if (control.matches()) {
            String cluster = Objects.requireNonNullElse(control.group(1), "");
            String part = control.group(2);
            return line(
                    range,
                    kept,
                    cluster,
                    switch (part) {
                        case "meta" -> "the addresses of all ranges";
                        case "liveness" -> "the liveness records of all nodes";
                        default ->
                            "the control plane's tables (tenants, settings, span_configurations)";
                    },
                    (part.equals("tables") ? "DATABASE system" : "RANGE " + part)
                            + " in the system virtual cluster");
        }
        if (!range.endsWith(SYSTEM_SUFFIX)) {
            return Optional.empty();
        }
        String owner = range.substring(0, range.length() - SYSTEM_SUFFIX.length());
        return line(
                range,
                kept,
                owner + ".",
                "the system tables of " + owner
                        + " (descriptor, users, settings, sql_instances, jobs)",
                "DATABASE system in " + owner);
    }

    private static Optional<String> line(
            String range, List<String> kept, String prefix, String content, String zone) {
        return kept.stream()
                .filter(table -> table.startsWith(prefix))
                .min(Comparator.naturalOrder())
                .map(table -> table + " kept its quorum, but " + range + " did not. It holds "
                        + content + ". Spread it with the zone of " + zone + ".");
    }

    private static List<Lane> lost(VariantResult variant) {
        List<Outage> outages = variant.details().explanations().outages();
        return variant.course().lanes().stream()
                .filter(lane -> lane.kind() == Lane.Kind.QUORUM)
                .filter(lane -> lane.segments().stream().anyMatch(part -> overlaps(part, outages)))
                .toList();
    }

    private static boolean overlaps(Lane.Segment part, List<Outage> outages) {
        return outages.stream()
                .anyMatch(outage -> outage.fromNanos() < part.untilNanos()
                        && part.fromNanos() < outage.untilNanos());
    }
}
