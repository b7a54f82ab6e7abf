package io.biplane.report.outline;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.measure.Silences.Silence;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the clients of one load saw, for one operation or for all.
 *
 * <p>Latencies leave out the warm-up, whose cold caches would otherwise hide the effect of a step.
 * Counts cover the whole run, so that no error is hidden.
 */
public final class ClientFigures {
    private final VariantResult variant;
    private final List<OperationTotal> totals;
    private final List<RawSample> samples;

    /** Due after the warm-up and not refused, fastest first. A timeout counts with its wait. */
    private final List<RawSample> measured;

    private ClientFigures(ClientFigures all, List<RawSample> measured) {
        this.variant = all.variant;
        this.totals = all.totals;
        this.samples = all.samples;
        this.measured = measured;
    }

    private ClientFigures(VariantResult variant, List<OperationTotal> totals) {
        this.variant = variant;
        this.totals = totals;
        this.samples = variant.details().operations().stream()
                .filter(sample -> totals.stream()
                        .anyMatch(total -> total.load().equals(sample.load())
                                && total.operation().equals(sample.operation())))
                .toList();
        long warmAtNanos = warmUpNanos(variant);
        this.measured = samples.stream()
                .filter(sample -> sample.ending() != RawSample.Ending.FAIL
                        && sample.dueAtNanos() >= warmAtNanos
                        && sample.dueAtNanos() < variant.trace().endedAtNanos())
                .sorted(Comparator.comparingLong(RawSample::responseNanos))
                .toList();
    }

    /** The figures of one operation. */
    public static ClientFigures of(VariantResult variant, OperationTotal operation) {
        return new ClientFigures(variant, List.of(operation));
    }

    /** The figures of all operations of a load. */
    public static ClientFigures of(VariantResult variant, String load) {
        return new ClientFigures(
                variant,
                variant.traffic().operations().stream()
                        .filter(total -> total.load().equals(load))
                        .toList());
    }

    /** The length of the warm-up; 0 if the run had none. */
    public static long warmUpNanos(VariantResult variant) {
        return variant.traffic().phases().stream()
                .filter(phase -> phase.name().equals(Phase.WARM_UP))
                .mapToLong(Phase::untilNanos)
                .findFirst()
                .orElse(0);
    }

    /** The number of operations that succeeded. */
    public long ok() {
        return totals.stream().mapToLong(OperationTotal::ok).sum();
    }

    /** The number of operations that failed or have an unknown outcome. */
    public long errors() {
        return totals.stream().mapToLong(OperationTotal::errors).sum();
    }

    /** The same with the latencies of a part of the run. */
    ClientFigures dueBetween(long fromNanos, long untilNanos) {
        return new ClientFigures(
                this,
                measured.stream()
                        .filter(one ->
                                one.dueAtNanos() >= fromNanos && one.dueAtNanos() < untilNanos)
                        .toList());
    }

    int measuredCount() {
        return measured.size();
    }

    /** A latency by nearest rank; empty if no operation was measured. */
    public OptionalLong percentileNanos(int percent) {
        int rank = (int) ((measured.size() * (long) percent + 99) / 100);
        return rank == 0
                ? OptionalLong.empty()
                : OptionalLong.of(measured.get(rank - 1).responseNanos());
    }

    /** The operation with the highest latency; empty if none was measured. */
    public Optional<RawSample> slowest() {
        return measured.isEmpty()
                ? Optional.empty()
                : Optional.of(measured.get(measured.size() - 1));
    }

    /** The longest wait without a success. One in the warm-up counts only if it is an outage. */
    public Optional<Silence> longestSilence() {
        long warmAtNanos = warmUpNanos(variant);
        return Silences.of(samples, variant.trace().endedAtNanos()).stream()
                .filter(silence -> silence.untilNanos() > warmAtNanos || silence.isOutage())
                .max(Comparator.comparingLong(Silence::nanos));
    }
}
