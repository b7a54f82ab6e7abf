package io.biplane.report.outline;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.StreamCourse;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** Says in sentences how a stream lagged, what its failovers lost, and how long clients waited. */
@NullMarked
public final class StreamWords {
    private StreamWords() {}

    /** One or two sentences for each job of a stream, and for each failover. */
    public static List<String> of(StreamCourse stream) {
        List<String> paragraphs = new ArrayList<>();
        for (StreamCourse.Leg leg : stream.legs()) {
            paragraphs.add(stream.name() + ": " + lag(leg)
                    + leg.end()
                            .map(end -> " The stream ended at " + Durations.seconds(end.atNanos())
                                    + ": " + end.reason() + ".")
                            .orElse(""));
            leg.failover()
                    .ifPresent(failover ->
                            paragraphs.add(stream.name() + ": " + failover(leg, failover)));
        }
        return paragraphs.isEmpty()
                ? List.of(stream.name() + ": the stream was never created.")
                : paragraphs;
    }

    /** For the headline: the first failover of a variant, if it was complete. */
    public static Optional<String> headline(VariantResult variant) {
        return variant.course().streams().stream()
                .flatMap(stream -> stream.failovers().stream())
                .findFirst()
                .flatMap(failover -> failover.completion()
                        .map(done ->
                                "The failover lost " + writes(done.lostWrites().size())
                                        + failover.outage()
                                                .map(outage -> ", and clients waited "
                                                        + (outage.isOver() ? "" : "more than ")
                                                        + Durations.rounded(outage.nanos()))
                                                .orElse("")
                                        + "."));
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

    private static String failover(StreamCourse.Leg leg, StreamCourse.Failover failover) {
        String subject = "the " + (leg.isFailback() ? "failback" : "failover") + " at "
                + Durations.seconds(failover.requestedAtNanos());
        return subject
                + failover.completion()
                        .map(done -> " kept the data as of "
                                + Durations.seconds(failover.timeNanos()) + ". " + loss(done))
                        .orElse(" did not finish.")
                + failover.outage().map(outage -> " " + waiting(leg, outage)).orElse("");
    }

    private static String loss(StreamCourse.Completion done) {
        return done.lostWrites().isEmpty()
                ? "It lost " + writes(0) + "."
                : "It lost " + done.lostWrites().size() + " of " + writes(done.writes())
                        + ", those of the last " + Durations.rounded(done.rpoNanos()) + " (RPO).";
    }

    private static String waiting(StreamCourse.Leg leg, StreamCourse.Outage outage) {
        return outage.isOver()
                ? "Clients waited " + Durations.rounded(outage.nanos()) + " (RTO), until "
                        + leg.to() + " answered at " + Durations.seconds(outage.untilNanos()) + "."
                : "Clients had no answer from " + Durations.seconds(outage.fromNanos()) + " on.";
    }

    private static String writes(long count) {
        return (count == 0 ? "no" : String.valueOf(count)) + " acknowledged write"
                + (count == 1 ? "" : "s") + " of the loads";
    }
}
