package io.biplane.testbed.result;

import io.biplane.testbed.result.StreamCourse.Lag;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What happened to the job of a changefeed. Instants count from the run's zero.
 *
 * @param isIntoKafka otherwise its sink keeps nothing, and it has only a lag and restarts
 * @param lag the corners of the age of its high-water mark
 * @param delay the corners of the age of its oldest change that Kafka does not have
 * @param messages with the duplicates, and without resolved messages
 * @param stop present if it was not running at the end
 * @param parts if it has several tables, the same with only the changes of each
 */
@NullMarked
public record FeedCourse(
        String virtualCluster,
        List<String> tables,
        boolean isIntoKafka,
        List<Lag> lag,
        List<Lag> delay,
        List<Count> messages,
        List<Count> duplicates,
        List<Count> restarts,
        Optional<Stop> stop,
        List<FeedCourse> parts) {
    /** How often something happened at an instant. */
    public record Count(long atNanos, long count) {
        public static long sum(List<Count> counts) {
            return counts.stream().mapToLong(Count::count).sum();
        }
    }

    /** @param status as SHOW JOBS prints it */
    public record Stop(long atNanos, String status, Optional<String> error) {}

    /** With only the changes of that table; empty if the feed does not have it. */
    public Optional<FeedCourse> ofTable(String table) {
        return Stream.concat(parts.stream(), Stream.of(this))
                .filter(course -> course.tables.contains(table))
                .findFirst();
    }

    /** Such as {@code orders, items in main}. */
    public String name() {
        return String.join(", ", tables) + " in " + virtualCluster;
    }
}
