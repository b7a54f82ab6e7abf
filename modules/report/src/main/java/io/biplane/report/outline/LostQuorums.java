package io.biplane.report.outline;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the ranges that had no quorum at the end, or while clients had an outage. */
@NullMarked
public final class LostQuorums {
    /** With two clusters, the cluster's name comes first. */
    private static final Pattern CONTROL_RANGE =
            Pattern.compile("([^.]+\\.)?system\\.(meta|liveness|tables)");

    private static final String SYSTEM_SUFFIX = ".system";

    private static final long SAMPLE_NANOS = 1_000_000_000L;

    /** Our choice: a summary has room for so many, and the story has all. */
    private static final int GRAVEST_MAX = 3;

    private LostQuorums() {}

    /**
     * Ranges that lost their quorum together; {@code untilNanos} is the largest long if for good.
     */
    private record Loss(long fromNanos, long untilNanos) {}

    /**
     * Such as {@code main.kv/2 to /5 lost their quorum at 3.0 s and never recovered}. Those that
     * never recovered come first, then the longest.
     */
    static List<Story.Line> of(VariantResult variant) {
        List<Outage> outages = new Account(variant).outages();
        Map<Loss, List<String>> losses = new TreeMap<>(
                Comparator.comparingLong((Loss loss) -> loss.fromNanos - loss.untilNanos)
                        .thenComparingLong(Loss::fromNanos));
        for (Lane lane : variant.course().lanes()) {
            for (Lane.Segment part :
                    lane.kind() == Lane.Kind.QUORUM ? lane.segments() : List.<Lane.Segment>of()) {
                boolean isFinal = part.equals(lane.segments().getLast())
                        && variant.course().withoutQuorum().contains(lane.subject());
                if (isFinal || overlaps(part, outages)) {
                    Loss loss = new Loss(
                            lostAt(variant, part), isFinal ? Long.MAX_VALUE : part.untilNanos());
                    losses.computeIfAbsent(loss, _ -> new ArrayList<>()).add(lane.subject());
                }
            }
        }
        List<String> unseen = new ArrayList<>(variant.course().withoutQuorum());
        losses.forEach((loss, ranges) ->
                unseen.removeAll(loss.untilNanos == Long.MAX_VALUE ? ranges : List.of()));
        List<Story.Line> lines = new ArrayList<>();
        if (!unseen.isEmpty()) {
            lines.add(new Story.Line(
                    variant.trace().endedAtNanos(),
                    Story.Voice.CLUSTER,
                    Outage.inShort(unseen) + " had no quorum at the end"));
        }
        losses.forEach((loss, ranges) -> lines.add(new Story.Line(
                loss.fromNanos,
                Story.Voice.CLUSTER,
                Outage.inShort(ranges)
                        + (ranges.size() == 1 ? " lost its" : " lost their") + " quorum at "
                        + Durations.seconds(loss.fromNanos)
                        + (loss.untilNanos == Long.MAX_VALUE
                                ? " and never recovered"
                                : " and recovered by " + Durations.seconds(loss.untilNanos)))));
        return lines;
    }

    /** The sentences of the first few. */
    public static List<String> gravest(VariantResult variant) {
        return of(variant).stream().limit(GRAVEST_MAX).map(Story.Line::text).toList();
    }

    /** Quorums are sampled once a second, so the last step within that second gives the instant. */
    private static long lostAt(VariantResult variant, Lane.Segment part) {
        return variant.changingSteps().stream()
                .mapToLong(FaultWindow::fromNanos)
                .filter(at -> at <= part.fromNanos() && at >= part.fromNanos() - SAMPLE_NANOS)
                .max()
                .orElse(part.fromNanos());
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
