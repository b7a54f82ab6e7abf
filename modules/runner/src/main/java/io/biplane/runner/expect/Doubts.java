package io.biplane.runner.expect;

import io.biplane.runner.api.Measure;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.result.OperationTotal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoublePredicate;

/**
 * Why a time of a load is only known to be at least as long as it was measured.
 *
 * @param samples of that load
 * @param written the same before the waits of a closed load were counted from the window's
 *     beginning
 * @param endNanos where the run ended
 */
record Doubts(
        LoadSpec load,
        Metric.OfLoad metric,
        Samples samples,
        Samples written,
        Samples.Window window,
        long endNanos) {
    /**
     * Empty when the verdict stands.
     *
     * @param nanos what was measured, above zero
     * @param isAlike whether a longer time would come to the same verdict
     */
    Optional<String> about(double nanos, DoublePredicate isAlike) {
        return metric.metric() == LoadMetric.UNAVAILABLE
                ? ofOutage(isAlike)
                : refusals().or(() -> ofLatency(nanos, isAlike));
    }

    /** Of a latency; empty unless most operations have none. */
    Optional<String> refusals() {
        OperationTotal total = samples.total(operation(), window);
        return total.refused() > total.response().count()
                ? Optional.of(total.refused() + " of " + (total.ok() + total.errors())
                        + " operations were refused, and have no latency")
                : Optional.empty();
    }

    private Optional<String> ofOutage(DoublePredicate isAlike) {
        long untilNanos = Math.min(endNanos, load.arrivals().untilNanos());
        if (untilNanos > window.untilNanos()) {
            // The window includes its last outage: see Windows.withLastOutage.
            return Optional.empty();
        }
        Samples.Window rest = new Samples.Window(window.fromNanos(), untilNanos);
        if (samples.endsInOutage(operation(), rest, thinkNanos())
                || samples.endsInOutage("", rest, thinkNanos())) {
            return Optional.of("the load ends amid an outage");
        }
        // The last outage goes on into the grace, or until the clients have given up.
        return samples
                .silences(operation(), new Samples.Window(window.fromNanos(), Long.MAX_VALUE))
                .stream()
                .filter(outage -> outage.fromNanos() < untilNanos)
                .filter(outage -> isAnswered(outage)
                        ? outage.untilNanos() > endNanos && !isAlike.test(outage.nanos())
                        : hasMetAllClients(outage))
                .map(outage -> "the run ends amid an outage of "
                        + Measure.text(Metric.Unit.DURATION, outage.nanos()))
                .findFirst()
                .or(() -> ofRangeOutage(rest, isAlike));
    }

    /** @param rest of the window, until the load ends */
    private Optional<String> ofRangeOutage(Samples.Window rest, DoublePredicate isAlike) {
        if (samples.endsInRangeOutage(operation(), rest)) {
            return Optional.of("the load ends amid an outage of a range");
        }
        return samples.rangeSilences(operation(), behind(window.fromNanos())).stream()
                .filter(outage -> outage.isOutage() && outage.fromNanos() < rest.untilNanos())
                .filter(outage -> outage.untilNanos() > endNanos && !isAlike.test(outage.nanos()))
                .map(outage -> "the run ends amid an outage of a range of "
                        + Measure.text(Metric.Unit.DURATION, outage.nanos()))
                .findFirst();
    }

    private boolean isAnswered(Silences.Silence outage) {
        return samples.acknowledged(operation(), behind(outage.untilNanos())) > 0;
    }

    /** When nothing is due any more, one client that hangs makes a silence too. */
    private boolean hasMetAllClients(Silences.Silence outage) {
        // What those of a closed load wait for was due before the last answer to any.
        boolean isClosed = load.arrivals().model() == Arrivals.Model.CLOSED;
        long earlyNanos = isClosed ? Silences.OUTAGE_NANOS_MIN : 0;
        return outage.nanos() - thinkNanos() >= Silences.OUTAGE_NANOS_MIN
                && samples.acknowledged("", behind(outage.fromNanos() + 1)) == 0
                && samples.total("", behind(outage.fromNanos() - earlyNanos)).errors()
                        >= (isClosed
                                ? load.clients()
                                : Math.min(load.clients(), Silences.FAILURES_MIN));
    }

    private static Samples.Window behind(long fromNanos) {
        return new Samples.Window(Math.max(0, fromNanos), Long.MAX_VALUE);
    }

    private Optional<String> ofLatency(double nanos, DoublePredicate isAlike) {
        Samples worst = samples.withTimeouts(endNanos, load.timeoutNanos(), thinkNanos());
        OperationTotal total = worst.total(operation(), window);
        double atWorst =
                LoadMeasures.value(load, metric.metric(), total, worst, window).orElseThrow();
        if (total.unanswered() > 0 && nanos >= load.timeoutNanos()) {
            return Optional.of("that is the timeout after which clients give up");
        }
        if (isOfOneGivenUp(nanos, total.ok() == 0)) {
            return Optional.of("clients have given up what they waited for since before");
        }
        if (!isAlike.test(atWorst) || total.unanswered() > 0 && atWorst >= load.timeoutNanos()) {
            return Optional.of("the run ends while operations wait");
        }
        // A few answers keep a mean below the timeout.
        return Optional.of(total.unanswered() + " of " + (total.ok() + total.errors())
                        + " operations got no answer")
                .filter(why ->
                        metric.metric() == LoadMetric.MEAN && total.unanswered() > total.ok());
    }

    /**
     * Of the timeout of a closed load's operation a window has only the part that lies in it. Less
     * than a second of that counts only where nothing is answered.
     */
    private boolean isOfOneGivenUp(double nanos, boolean isNoneAnswered) {
        if (load.arrivals().model() != Arrivals.Model.CLOSED) {
            return false;
        }
        long fromNanos = window.fromNanos();
        long nanosMin = isNoneAnswered ? 1 : Silences.OUTAGE_NANOS_MIN;
        List<Long> waits = new ArrayList<>();
        written.forEach((name, dueAt, doneAt, outcome) -> {
            if (dueAt < fromNanos
                    && doneAt - dueAt >= load.timeoutNanos()
                    && metric.operation().map(name::equals).orElse(true)) {
                waits.add(doneAt - fromNanos);
            }
        });
        return waits.stream().anyMatch(wait -> wait >= nanosMin && nanos >= wait);
    }

    private String operation() {
        return metric.operation().orElse("");
    }

    private long thinkNanos() {
        return load.workload().thinkNanosMax();
    }
}
