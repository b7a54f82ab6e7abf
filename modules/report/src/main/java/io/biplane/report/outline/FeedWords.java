package io.biplane.report.outline;

import io.biplane.testbed.result.FeedCourse;
import io.biplane.testbed.result.FeedCourse.Count;
import io.biplane.testbed.result.StreamCourse.Lag;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** Says in sentences how a changefeed lagged, and what it repeated. */
@NullMarked
public final class FeedWords {
    /** The title above them in the console. */
    public static final String TITLE = "CHANGEFEEDS";

    private FeedWords() {}

    public static String of(FeedCourse feed) {
        return feed.name() + ": the high-water mark lagged up to " + largest(feed.lag())
                + (feed.delay().isEmpty()
                        ? ""
                        : ", and changes waited up to " + largest(feed.delay()))
                + ". The feed had " + count(feed.restarts(), "restart") + "."
                + (feed.isIntoKafka()
                        ? " Kafka stored " + count(feed.messages(), "message") + ", with "
                                + count(feed.duplicates(), "duplicate") + "."
                        : " Its sink null:// keeps no messages.")
                + feed.stop()
                        .map(stop -> " The job has had the status " + stop.status() + " since "
                                + Durations.seconds(stop.atNanos())
                                + stop.error().map(error -> ": " + error).orElse("") + ".")
                        .orElse("");
    }

    private static String largest(List<Lag> corners) {
        return Durations.seconds(corners.stream().mapToLong(Lag::nanos).max().orElse(0));
    }

    private static String count(List<Count> counts, String noun) {
        long count = Count.sum(counts);
        return (count == 0 ? "no" : String.valueOf(count)) + " " + noun + (count == 1 ? "" : "s");
    }
}
