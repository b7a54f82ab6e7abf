package io.biplane.runner.expect;

import io.biplane.runner.api.Measure;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.StreamMetric;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.result.RestoreCourse;
import io.biplane.testbed.result.StreamCourse;
import io.biplane.testbed.result.StreamCourse.Failover;
import io.biplane.testbed.verdict.Finding;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** The values of the metrics of streams, and of restores that move clients. */
@NullMarked
public record StreamMeasures(List<StreamCourse> courses, List<RestoreCourse> restores) {

    /** Every metric of every stream and restore, over the whole run. */
    public List<Measure> ofRun(long endNanos) {
        Stream<Metric.OfStream> ofStreams = courses.stream()
                .flatMap(course -> Stream.of(StreamMetric.values())
                        .map(metric -> new Metric.OfStream(course.name(), metric)));
        Stream<Metric.OfStream> ofRestores = restores.stream()
                .map(RestoreCourse::step)
                .distinct()
                .flatMap(step -> Stream.of(StreamMetric.values())
                        .filter(metric -> metric != StreamMetric.LAG)
                        .map(metric -> new Metric.OfStream(step, metric)));
        return Stream.concat(ofStreams, ofRestores)
                .map(metric -> new Measure(
                        metric.text(),
                        metric.unit(),
                        value(metric, new Samples.Window(0, endNanos)),
                        Measure.Good.SMALL))
                .toList();
    }

    /** Empty if there was nothing to measure in the window. */
    public OptionalDouble value(Metric.OfStream metric, Samples.Window window) {
        List<StreamCourse.Completion> complete = failovers(metric, window)
                .flatMap(failover -> failover.completion().stream())
                .toList();
        return switch (metric.metric()) {
            case LAG ->
                legs(metric)
                        .flatMapToLong(leg ->
                                leg.lagNanosMax(window.fromNanos(), window.untilNanos()).stream())
                        .asDoubleStream()
                        .max();
            case RPO ->
                complete.stream().mapToDouble(StreamCourse.Completion::rpoNanos).max();
            case RTO ->
                outages(metric, window).mapToDouble(StreamCourse.Outage::nanos).max();
            case LOST_WRITES ->
                complete.stream()
                        .mapToDouble(failover -> failover.lostWrites().size())
                        .reduce(Double::sum);
        };
    }

    /** Why a value is only a lower limit. */
    Optional<String> doubt(Metric.OfStream metric, Samples.Window window) {
        List<Failover> all = failovers(metric, window).toList();
        Optional<String> unfinished = Optional.of("a " + kind(metric) + " did not finish")
                .filter(_ -> all.stream().anyMatch(one -> one.completion().isEmpty()));
        return switch (metric.metric()) {
            case LAG -> Optional.empty();
            case RTO ->
                outages(metric, window).allMatch(StreamCourse.Outage::isOver)
                        ? unfinished
                        : Optional.of("the new primary had not answered by the end of the load");
            case RPO -> unfinished;
            case LOST_WRITES ->
                unfinished.or(() -> Optional.of(
                                "no write of a load was acknowledged, and those of steps do not count")
                        .filter(_ -> all.stream()
                                .allMatch(one -> one.completion().orElseThrow().writes() == 0)));
        };
    }

    private String kind(Metric.OfStream metric) {
        return courses.stream().anyMatch(course -> course.name().equals(metric.stream()))
                ? "failover"
                : "restore";
    }

    String whyUnmeasured(Metric.OfStream metric) {
        return switch (metric.metric()) {
            case LAG -> "no replicated time";
            case RPO, LOST_WRITES -> "no complete " + kind(metric);
            case RTO -> "no " + kind(metric) + " that clients waited for";
        };
    }

    /**
     * The finding of {@code no_lost_writes} if a failover or restore has lost writes of a load. The
     * final reads alone do not show those that the clients overwrote later.
     */
    public Optional<Finding> lostWrites(String load, List<HistoryEvent> history) {
        return lostWrites(
                        "failover",
                        courses.stream().flatMap(course -> course.failovers().stream()),
                        load,
                        history)
                .or(() -> lostWrites(
                        "restore", restores.stream().map(RestoreCourse::failover), load, history));
    }

    private static Optional<Finding> lostWrites(
            String kind, Stream<Failover> failovers, String load, List<HistoryEvent> history) {
        for (StreamCourse.Completion failover :
                failovers.flatMap(one -> one.completion().stream()).toList()) {
            List<StreamCourse.LostWrite> lost = failover.lostWrites().stream()
                    .filter(write -> write.load().equals(load))
                    .toList();
            if (!lost.isEmpty()) {
                return Optional.of(Finding.broken(
                                "a " + kind + " lost " + lost.size()
                                        + " of the acknowledged writes",
                                failover.atNanos())
                        .shownBy(List.of(history.get(lost.get(0).line() - 1))));
            }
        }
        return Optional.empty();
    }

    private Stream<StreamCourse.Leg> legs(Metric.OfStream metric) {
        return courses.stream()
                .filter(course -> course.name().equals(metric.stream()))
                .flatMap(course -> course.legs().stream());
    }

    private Stream<Failover> failovers(Metric.OfStream metric, Samples.Window window) {
        return Stream.concat(
                        legs(metric).flatMap(leg -> leg.failover().stream()),
                        restores.stream()
                                .filter(restore -> restore.step().equals(metric.stream()))
                                .map(RestoreCourse::failover))
                .filter(failover -> window.fromNanos() <= failover.requestedAtNanos()
                        && failover.requestedAtNanos() <= window.untilNanos());
    }

    private Stream<StreamCourse.Outage> outages(Metric.OfStream metric, Samples.Window window) {
        return failovers(metric, window).flatMap(failover -> failover.outage().stream());
    }
}
