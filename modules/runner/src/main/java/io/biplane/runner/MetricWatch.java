package io.biplane.runner;

import io.biplane.runner.expect.FeedMeasures;
import io.biplane.runner.expect.LoadMeasures;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.timeline.Condition;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.observe.RunRecorder;
import io.biplane.testbed.replication.Leg;

import org.jspecify.annotations.NullMarked;

import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/**
 * Evaluates one step's condition on a metric during the run, as a monitoring system does. Each
 * evaluation reads only recent operations, so its cost does not grow with the run. Instants count
 * from the run's zero.
 */
@NullMarked
final class MetricWatch {
    /** Between two evaluations. Our choice. */
    private static final long PERIOD_NANOS = 1_000_000_000L;

    /** How far an evaluation looks back. Source: the resolution of CockroachDB's time series. */
    private static final long WINDOW_NANOS = 10_000_000_000L;

    /** Selects operations whenever they were due. */
    private static final Samples.Window ALL = new Samples.Window(0, Long.MAX_VALUE);

    private final Condition.OfMetric condition;
    private final World world;
    private final RunRecorder recorder;

    private long evaluatedAtNanos;

    /** Of a load's count: its value at {@link #evaluatedAtNanos}. */
    private double counted;

    /** Of {@code unavailable}: where the last evaluation's window began. */
    private long outagesFromNanos;

    MetricWatch(Condition.OfMetric condition, World world, RunRecorder recorder) {
        this.condition = condition;
        this.world = world;
        this.recorder = recorder;
    }

    /** False between two evaluations, and while there is nothing to measure. */
    boolean holdsAt(long nowNanos) {
        if (nowNanos < evaluatedAtNanos + PERIOD_NANOS) {
            return false;
        }
        OptionalDouble value = value(nowNanos);
        evaluatedAtNanos = nowNanos;
        Bound bound = condition.bound();
        return value.isPresent() && bound.comparison().holds(value.getAsDouble(), bound.limit());
    }

    private OptionalDouble value(long nowNanos) {
        return switch (condition.metric()) {
            case Metric.OfLoad metric -> ofLoad(metric, nowNanos);
            case Metric.OfStream lag ->
                world.streams().watch().leg(lag.stream()).filter(Leg::hasLag).stream()
                        .mapToDouble(leg -> world.streams().timestamp(nowNanos).wallNanos()
                                - leg.replicatedTime().wallNanos())
                        .findFirst();
            case Metric.OfFeeds metric ->
                new FeedMeasures(world.feeds().courses(world.simulation().nowNanos() - nowNanos))
                        .value(
                                metric,
                                metric.unit() == Metric.Unit.COUNT
                                        ? ALL
                                        : new Samples.Window(nowNanos, nowNanos));
            case Metric.OfEvents events ->
                OptionalDouble.of(recorder.countSinceZero(events.stateChange()));
            case Metric.RangesWithoutQuorum _ ->
                OptionalDouble.of(Availability.withoutQuorum(world.clusters()).size());
            case Metric.UnderreplicatedTime _ ->
                OptionalDouble.of(recorder.underreplicatedNanos(0, nowNanos));
            case Metric.StepDuration _, Metric.RangesLost _ -> OptionalDouble.empty();
        };
    }

    private OptionalDouble ofLoad(Metric.OfLoad metric, long nowNanos) {
        LoadSpec load = world.scenario().load(metric.load()).orElseThrow();
        Samples all = world.loads().load(metric.load()).samples();
        Samples.Window recent = new Samples.Window(nowNanos - WINDOW_NANOS, nowNanos);
        return switch (metric.unit()) {
            case COUNT -> {
                Samples added = all.endedIn(new Samples.Window(evaluatedAtNanos, nowNanos));
                counted += value(metric, load, added, ALL).orElse(0);
                yield OptionalDouble.of(counted);
            }
            case DURATION -> {
                // A wait that goes on counts with its length so far, and must fit into the window.
                long fromNanos = Math.max(
                        0, recent.fromNanos() - (long) condition.bound().limit());
                yield metric.metric() == LoadMetric.UNAVAILABLE
                        ? unavailable(metric, load, fromNanos, nowNanos)
                        : value(
                                metric,
                                load,
                                world.loads().samplesWithWaiting(metric.load(), fromNanos),
                                new Samples.Window(fromNanos, nowNanos));
            }
            case RATE ->
                load.arrivals().fromNanos() <= recent.fromNanos()
                                && nowNanos <= load.arrivals().untilNanos()
                        ? value(metric, load, all.endedIn(recent), recent)
                        : OptionalDouble.empty();
            case PERCENT -> value(metric, load, all.endedIn(recent), ALL);
        };
    }

    /** The window keeps the last success, so that it has all of an outage of rare operations. */
    private OptionalDouble unavailable(
            Metric.OfLoad metric, LoadSpec load, long fromNanos, long nowNanos) {
        String operation = metric.operation().orElse("");
        Samples samples = world.loads().samplesWithWaiting(metric.load(), outagesFromNanos);
        outagesFromNanos =
                Math.clamp(samples.lastAcknowledgedNanos(operation), outagesFromNanos, fromNanos);
        Samples.Window window = new Samples.Window(outagesFromNanos, nowNanos);
        return DoubleStream.concat(
                        value(metric, load, samples, window).stream(),
                        samples.silencesSoFar(operation, window).stream()
                                .mapToDouble(Silences.Silence::nanos))
                .max();
    }

    private static OptionalDouble value(
            Metric.OfLoad metric, LoadSpec load, Samples samples, Samples.Window window) {
        return LoadMeasures.value(
                load,
                metric.metric(),
                samples.total(metric.operation().orElse(""), ALL),
                samples,
                window);
    }
}
