package io.biplane.report.outline;

import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.testbed.result.RestoreCourse;
import io.biplane.testbed.result.StreamCourse;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says in sentences how a stream lagged, what failovers and restores lost, and how long clients
 * waited.
 */
@NullMarked
public final class StreamWords {
    /** Our choice: a stream without restarts sends fewer versions twice. */
    private static final double NEW_SHARE_MIN = 0.9;

    private StreamWords() {}

    /** One or two sentences for each job of a stream, and for each failover. */
    public static List<String> of(StreamCourse stream) {
        List<String> paragraphs = new ArrayList<>();
        for (StreamCourse.Leg leg : stream.legs()) {
            paragraphs.add(stream.name() + ": " + lag(leg)
                    + leg.backlog().map(StreamWords::backlog).orElse("")
                    + leg.end()
                            .map(end -> " The stream ended at " + Durations.seconds(end.atNanos())
                                    + ": " + end.reason() + ".")
                            .orElse(""));
            leg.failover()
                    .ifPresent(failover -> paragraphs.add(stream.name() + ": "
                            + failover(
                                    leg.isFailback() ? "failback" : "failover",
                                    leg.to(),
                                    failover)));
        }
        return paragraphs.isEmpty()
                ? List.of(stream.name() + ": the stream was never created.")
                : paragraphs;
    }

    /** What a restore lost, and how long clients waited. */
    public static String of(RestoreCourse restore) {
        return restore.step() + ": " + failover("restore", restore.to(), restore.failover());
    }

    /** The paragraphs of all streams and restores of a variant. */
    public static List<String> of(VariantResult variant) {
        return Stream.concat(
                        variant.course().streams().stream().flatMap(stream -> of(stream).stream()),
                        variant.course().restores().stream().map(StreamWords::of))
                .toList();
    }

    /** The title above those paragraphs in the console. */
    public static String title(List<VariantResult> variants) {
        return variants.stream().allMatch(variant -> variant.course().restores().isEmpty())
                ? "REPLICATION"
                : "RECOVERY";
    }

    /** For the headline: the first failover of a variant, else its first restore, if complete. */
    public static Optional<String> headline(VariantResult variant) {
        return variant.course().streams().stream()
                .flatMap(stream -> stream.failovers().stream())
                .findFirst()
                .flatMap(failover -> headline("failover", failover))
                .or(() -> variant.course().restores().stream()
                        .findFirst()
                        .flatMap(restore -> headline("restore", restore.failover())));
    }

    private static Optional<String> headline(String kind, StreamCourse.Failover failover) {
        return failover.completion()
                .map(done -> "The " + kind + " lost " + writes(done.lostWrites().size())
                        + failover.outage()
                                .map(outage -> ", and clients waited "
                                        + (outage.isOver() ? "" : "more than ")
                                        + Durations.rounded(outage.nanos()))
                                .orElse("")
                        + ".");
    }

    private static String lag(StreamCourse.Leg leg) {
        if (leg.lag().isEmpty()) {
            return leg.to() + " never had a replicated time.";
        }
        LongSummaryStatistics lags =
                leg.lag().stream().mapToLong(StreamCourse.Lag::nanos).summaryStatistics();
        return leg.to() + " lagged " + Durations.seconds(lags.getMin()) + " to "
                + Durations.seconds(lags.getMax()) + " behind " + leg.from() + ".";
    }

    private static String backlog(StreamCourse.Backlog backlog) {
        boolean hasRepeats =
                backlog.newBytesPerSecond() < NEW_SHARE_MIN * backlog.deliveredBytesPerSecond();
        return " The stream could not keep up: from " + Durations.seconds(backlog.fromNanos())
                + " to " + Durations.seconds(backlog.untilNanos())
                + " the source wrote " + Sizes.print(backlog.writtenBytesPerSecond())
                + "/s, the link delivered "
                + Sizes.print(backlog.deliveredBytesPerSecond()) + "/s, and the backlog grew by "
                + Sizes.print(backlog.growthBytesPerSecond()) + "/s."
                + (hasRepeats
                        ? " Only " + Sizes.print(backlog.newBytesPerSecond())
                                + "/s was new to the standby: catch-up scans restarted, as they do after a split or a replan."
                        : "");
    }

    private static String failover(String kind, String to, StreamCourse.Failover failover) {
        String subject = "the " + kind + " at " + Durations.seconds(failover.requestedAtNanos());
        return subject
                + failover.completion()
                        .map(done -> " kept the data as of "
                                + Durations.seconds(failover.timeNanos()) + ". " + loss(done))
                        .orElse(" did not finish.")
                + failover.outage().map(outage -> " " + waiting(to, outage)).orElse("")
                + failover.rtoParts().map(parts -> " " + parts(kind, parts)).orElse("")
                + failover.handover()
                        .filter(handover -> handover.stragglers() > 0)
                        .map(handover -> " The old primary still answered "
                                + handover.stragglers()
                                + (handover.stragglers() == 1 ? " client" : " clients")
                                + " that never moved.")
                        .orElse("");
    }

    /** A restore's destination serves before the restore begins. */
    private static String parts(String kind, StreamCourse.RtoParts parts) {
        return "Of that, detection took " + Durations.seconds(parts.detectionNanos()) + ", the "
                + kind + " " + Durations.seconds(parts.failoverNanos())
                + (kind.equals("restore")
                        ? ""
                        : ", the start of service " + Durations.seconds(parts.serviceNanos()))
                + " and redirection " + Durations.seconds(parts.redirectionNanos()) + ".";
    }

    private static String loss(StreamCourse.Completion done) {
        return "It lost "
                + (done.lostWrites().isEmpty()
                        ? writes(0)
                        : done.lostWrites().size() + " of " + writes(done.writes()))
                + "."
                + (done.rpoNanos() == 0
                        ? ""
                        : " The recovery point was " + Durations.rounded(done.rpoNanos())
                                + " old (RPO).");
    }

    private static String waiting(String to, StreamCourse.Outage outage) {
        return outage.isOver()
                ? "Clients waited " + Durations.rounded(outage.nanos()) + " (RTO), until " + to
                        + " answered at " + Durations.seconds(outage.untilNanos()) + "."
                : "Clients had no answer from " + Durations.seconds(outage.fromNanos()) + " on.";
    }

    private static String writes(long count) {
        return (count == 0 ? "no" : String.valueOf(count)) + " acknowledged write"
                + (count == 1 ? "" : "s");
    }
}
