package io.biplane.runner.expect;

import io.biplane.runner.api.Measure;
import io.biplane.scenario.expect.FeedMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.result.FeedCourse;
import io.biplane.testbed.result.StreamCourse.Lag;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/** The values of the metrics of changefeeds. */
@NullMarked
public record FeedMeasures(List<FeedCourse> courses) {
    /** Every metric over the whole run: of all feeds, and by table if there are several. */
    public List<Measure> ofRun(long endNanos) {
        Stream<Optional<String>> tables = courses.stream()
                .filter(course -> courses.size() > 1 || course.tables().size() > 1)
                .flatMap(course -> course.tables().stream())
                .distinct()
                .map(Optional::of);
        return Stream.concat(Stream.of(Optional.<String>empty()), tables)
                .filter(_ -> !courses.isEmpty())
                .flatMap(table -> Stream.of(FeedMetric.values())
                        .map(metric -> new Metric.OfFeeds(table, metric)))
                .map(metric -> new Measure(
                        metric.text(),
                        metric.unit(),
                        value(metric, new Samples.Window(0, endNanos + 1)),
                        metric.metric() == FeedMetric.MESSAGES
                                ? Measure.Good.LARGE
                                : Measure.Good.SMALL))
                .toList();
    }

    /** Empty if there was nothing to measure in the window. */
    public OptionalDouble value(Metric.OfFeeds metric, Samples.Window window) {
        Stream<FeedCourse> all = begun(metric, window);
        Stream<FeedCourse> kept = begun(metric, window).filter(FeedCourse::isIntoKafka);
        return switch (metric.metric()) {
            case LAG -> largest(all, FeedCourse::lag, window);
            case DELAY -> largest(kept, FeedCourse::delay, window);
            case MESSAGES -> sum(kept, FeedCourse::messages, window);
            case DUPLICATES -> sum(kept, FeedCourse::duplicates, window);
            case RESTARTS -> sum(all, FeedCourse::restarts, window);
        };
    }

    /** Why a value says nothing. */
    Optional<String> doubt(Metric.OfFeeds metric, Samples.Window window) {
        Metric.OfFeeds messages = new Metric.OfFeeds(metric.table(), FeedMetric.MESSAGES);
        return Optional.of("no message arrived")
                .filter(_ -> metric.metric() == FeedMetric.DUPLICATES
                        && value(messages, window).orElse(0) == 0);
    }

    String whyUnmeasured(Metric.OfFeeds metric, Samples.Window window) {
        if (begun(metric, window).findAny().isEmpty()) {
            return "no changefeed job"
                    + metric.table().map(table -> " on a table '" + table + "'").orElse("");
        }
        if (metric.metric() == FeedMetric.LAG) {
            return "the changefeed had ended";
        }
        return begun(metric, window).anyMatch(FeedCourse::isIntoKafka)
                ? "no change to deliver"
                : "null:// keeps no messages";
    }

    private Stream<FeedCourse> begun(Metric.OfFeeds metric, Samples.Window window) {
        return courses.stream()
                .flatMap(course ->
                        metric.table().map(course::ofTable).orElse(Optional.of(course)).stream())
                .filter(course -> course.lag().stream()
                        .limit(1)
                        .anyMatch(first -> first.atNanos() <= window.untilNanos()));
    }

    private static OptionalDouble largest(
            Stream<FeedCourse> feeds, Function<FeedCourse, List<Lag>> ages, Samples.Window window) {
        return feeds.flatMapToLong(course ->
                        Lag.max(ages.apply(course), window.fromNanos(), window.untilNanos())
                                .stream())
                // Between two changes there is no age.
                .filter(nanos -> nanos > 0)
                .asDoubleStream()
                .max();
    }

    private static OptionalDouble sum(
            Stream<FeedCourse> feeds,
            Function<FeedCourse, List<FeedCourse.Count>> counts,
            Samples.Window window) {
        return feeds.mapToDouble(course -> counts.apply(course).stream()
                        .filter(one -> window.fromNanos() <= one.atNanos()
                                && one.atNanos() < window.untilNanos())
                        .mapToLong(FeedCourse.Count::count)
                        .sum())
                .reduce(Double::sum);
    }
}
