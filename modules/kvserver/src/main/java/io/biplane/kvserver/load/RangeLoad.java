package io.biplane.kvserver.load;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.random.SimRandom;
import io.biplane.kv.api.KvRequest;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The load of one range under one lease, and the search for a split key while it is hot. */
final class RangeLoad {
    /**
     * A range splits after it has been hot for so long. Source: CockroachDB {@code split.Decider}.
     */
    private static final long HOT_NANOS = 10_000_000_000L;

    /** A search without a result starts again, so that it follows a changed load. Our choice. */
    private static final long SEARCH_NANOS = 30_000_000_000L;

    /** The mean is that of about so many intervals. Our choice. */
    private static final int INTERVALS_MAX = 10;

    private final Span span;
    private final Objective objective;

    /** The weight of the batches since {@link #intervalFromNanos}. */
    private double weight;

    private long intervalFromNanos;
    private int intervals;
    private double mean;

    /** Null while the range is not hot. */
    private @Nullable SplitFinder finder;

    private long searchFromNanos;

    /** Once chosen it stays, so that a repeated request cannot split the range twice. */
    private Optional<Key> splitKey = Optional.empty();

    RangeLoad(Span span, Objective objective, long nowNanos) {
        this.span = span;
        this.objective = objective;
        this.intervalFromNanos = nowNanos;
    }

    boolean measures(Span current, Objective wanted) {
        return span.equals(current) && objective == wanted;
    }

    void record(List<KvRequest> requests, long cpuNanos) {
        double added = objective.weight(requests.size(), cpuNanos);
        weight += added;
        if (finder != null) {
            // A commit's rows count one by one: they may lie anywhere in the range.
            for (KvRequest request : requests) {
                if (request.returnsRows() || request.writesRow()) {
                    finder.record(request.span(), added / requests.size());
                }
            }
        }
    }

    /**
     * Ends an interval, unless it is too short to give a rate.
     *
     * @param splitThreshold infinite if ranges do not split by load
     */
    void endInterval(long nowNanos, double splitThreshold, Supplier<SimRandom> random) {
        double seconds = (nowNanos - intervalFromNanos) / 1e9;
        if (seconds < 0.5) {
            return;
        }
        double rate = weight / seconds;
        weight = 0;
        intervalFromNanos = nowNanos;
        intervals = Math.min(intervals + 1, INTERVALS_MAX);
        mean += (rate - mean) / intervals;
        if (rate <= splitThreshold) {
            finder = null;
            splitKey = Optional.empty();
        } else if (finder == null || nowNanos - searchFromNanos >= SEARCH_NANOS) {
            finder = new SplitFinder(random.get());
            searchFromNanos = nowNanos;
        } else if (splitKey.isEmpty() && nowNanos - searchFromNanos >= HOT_NANOS) {
            splitKey = finder.key();
        }
    }

    /** The recent mean, in the unit of the objective. */
    double mean() {
        return mean;
    }

    /** Whether it has had no request for long enough to be forgotten. */
    boolean isIdle() {
        return intervals > 0 && weight == 0 && mean < 0.01;
    }

    Optional<Key> splitKey() {
        return splitKey;
    }
}
