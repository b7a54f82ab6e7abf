package io.biplane.runner.expect;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;

import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Until when {@code before} leaves everything out: clients connect, rates rise. Each load has a
 * warm-up of its own, so that none hides what the clients of another feel. Times are nanoseconds
 * since the run's zero.
 */
public final class WarmUps {
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final Scenario scenario;
    private final Function<String, OptionalLong> connectedAt;

    /**
     * Those of one run.
     *
     * @param connectedAt by the name of a load, when the last of its clients first had a session;
     *     empty if one never had
     */
    public WarmUps(Scenario scenario, Function<String, OptionalLong> connectedAt) {
        this.scenario = scenario;
        this.connectedAt = connectedAt;
    }

    /** The end of the last warm-up of a stretch that ends at {@code untilNanos}. */
    public long ofAllNanos(long untilNanos) {
        return scenario.times()
                .warmupNanos()
                .orElseGet(() -> fullSecond(scenario.loads().stream()
                        .mapToLong(load -> ownNanos(load, untilNanos))
                        .max()
                        .orElse(0)));
    }

    /** The same for one metric. State changes count as soon as any load is connected. */
    long ofNanos(Metric metric, long untilNanos) {
        return scenario.times()
                .warmupNanos()
                .orElseGet(() -> fullSecond(
                        metric instanceof Metric.OfLoad ofLoad
                                ? ownNanos(scenario.load(ofLoad.load()).orElseThrow(), untilNanos)
                                : scenario.loads().stream()
                                        .mapToLong(this::connectedNanos)
                                        .min()
                                        .orElse(0)));
    }

    private long ownNanos(LoadSpec load, long untilNanos) {
        long fromNanos = load.arrivals().fromNanos();
        long rampNanos = load.arrivals().rampNanos();
        boolean isRising = rampNanos > 0 && fromNanos < untilNanos;
        return Math.max(connectedNanos(load), isRising ? fromNanos + rampNanos : 0);
    }

    private long connectedNanos(LoadSpec load) {
        return connectedAt.apply(load.name()).orElse(scenario.horizonNanos());
    }

    private static long fullSecond(long nanos) {
        return (nanos + SECOND_NANOS - 1) / SECOND_NANOS * SECOND_NANOS;
    }
}
