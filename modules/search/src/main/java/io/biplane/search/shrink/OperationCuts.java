package io.biplane.search.shrink;

import io.biplane.runner.shrink.DeltaDebugging;
import io.biplane.runner.shrink.Size;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.model.LoadSpec;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Which operations of a load may go. Any may, but for the load of a broken {@code unavailable}: its
 * outage ends with the first that is served, so with too few of them it lasts as long on a mended
 * system.
 */
final class OperationCuts {
    /**
     * So many stay due within the bound, so that the sample changes an outage by about 5 % of it.
     */
    private static final int DUE_IN_BOUND = 20;

    private final Baseline baseline;

    OperationCuts(Baseline baseline) {
        this.baseline = baseline;
    }

    /**
     * An even sample.
     *
     * @param due in the order they are due
     * @param every of so many one is left, or more than one where an outage needs them
     */
    List<Operation> sample(LoadSpec load, List<Operation> due, int every) {
        int stride = outageOf(load)
                .map(bound -> overAllGateways(load, Math.min(every, strideMax(load, bound))))
                .orElse(every);
        return stride == 1 ? due : Size.sample(load, due, stride);
    }

    /**
     * The largest stride up to one that goes round all clients, which are dealt to the nodes in
     * turn.
     */
    private int overAllGateways(LoadSpec load, int most) {
        return IntStream.iterate(most, stride -> stride > 1, stride -> stride - 1)
                .filter(stride -> Size.goesRound(load.clients(), stride))
                .filter(stride -> baseline.scenario().clusters().stream()
                        .allMatch(cluster -> Size.goesRound(cluster.founders().size(), stride)))
                .findFirst()
                .orElse(1);
    }

    /** Leaves out as many as can go; of an outage's, only those before it. */
    void leaveOut(LoadSpec load, List<Operation> due, DeltaDebugging.Oracle<Operation> oracle) {
        if (outageOf(load).isEmpty()) {
            DeltaDebugging.fewest(due, Size.isInOrder(load), oracle);
        } else if (!Size.isInOrder(load)) {
            DeltaDebugging.shortestEnd(due, oracle);
        }
    }

    private Optional<Threshold> outageOf(LoadSpec load) {
        return baseline.bounds()
                .filter(bound -> bound.metric() instanceof Metric.OfLoad metric
                        && metric.metric() == LoadMetric.UNAVAILABLE
                        && metric.load().equals(load.name()))
                .findFirst();
    }

    /**
     * Below 2 where all stay: a ratio names no time, and a load that is cut or rises has no one
     * rate.
     */
    private int strideMax(LoadSpec load, Threshold bound) {
        if (!(bound.bound() instanceof Bound.Absolute limit)
                || Size.isInOrder(load)
                || load.arrivals().rampNanos() > 0
                || !load.arrivals().only().isEmpty()) {
            return 1;
        }
        Optional<String> kind = ((Metric.OfLoad) bound.metric()).operation();
        double share = kind.isEmpty()
                ? 1
                : served(load, kind) / Math.max(1, served(load, Optional.empty()));
        double perSecond = share * load.arrivals().ratePerSecond();
        return (int) (perSecond * limit.limit() / 1e9 / DUE_IN_BOUND);
    }

    /** How many operations of a kind, or of all, ended well in the run that was found. */
    private double served(LoadSpec load, Optional<String> operation) {
        String name = new Metric.OfLoad(load.name(), operation, LoadMetric.OPERATIONS).text();
        return baseline.judged().run().variants().stream()
                .flatMap(variant -> variant.measures().stream())
                .filter(measure -> measure.name().equals(name))
                .mapToDouble(measure -> measure.value().orElse(0))
                .sum();
    }
}
