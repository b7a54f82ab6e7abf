package io.biplane.report.outline;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the step that did the most harm in a run. */
@NullMarked
final class Culprit {
    /** The SQLSTATE of a conflict, which needs no step. */
    private static final String CONFLICT = "40001";

    /** A step catches the operations that were due just before it. Our choice. */
    private static final long CAUGHT_NANOS = 100_000_000L;

    private final VariantResult variant;
    private final List<FaultWindow> steps;

    private Culprit(VariantResult variant) {
        this.variant = variant;
        this.steps = variant.changingSteps();
    }

    /**
     * The step behind the longest outage, or else the most frequent error, or the slowest
     * operation. Without any of these it is the first step.
     */
    static Optional<FaultWindow> of(VariantResult variant) {
        Culprit culprit = new Culprit(variant);
        return culprit.ofOutage()
                .or(culprit::ofErrors)
                .or(culprit::ofSlowest)
                .or(() -> culprit.steps.stream().findFirst());
    }

    private Optional<FaultWindow> ofOutage() {
        return new Account(variant)
                .longestOutage()
                .flatMap(outage -> named(outage.chain()).or(() -> lastBy(outage.fromNanos())));
    }

    private Optional<FaultWindow> ofErrors() {
        return variant.traffic().errors().stream()
                .filter(error -> !error.text().startsWith(CONFLICT))
                .max(Comparator.comparingLong(ErrorTotal::count))
                .flatMap(error -> lastBy(error.firstDueAtNanos()));
    }

    private Optional<FaultWindow> ofSlowest() {
        return variant.details().explanations().slowest().stream()
                .filter(one -> named(one.chain()).isPresent())
                .max(Comparator.comparingLong(one -> one.path().operation().responseNanos()))
                .flatMap(one -> named(one.chain()));
    }

    /** The first step that a chain of causes names. */
    private Optional<FaultWindow> named(List<Cause> chain) {
        return chain.stream()
                .filter(cause -> cause.kind() == Cause.Kind.STEP)
                .flatMap(cause -> steps.stream()
                        .filter(step -> step.fromNanos() == cause.atNanos()
                                && cause.text().contains(step.label())))
                .findFirst();
    }

    /** The last step that had fired by an instant. */
    private Optional<FaultWindow> lastBy(long atNanos) {
        return steps.stream()
                .filter(step -> step.fromNanos() <= atNanos + CAUGHT_NANOS)
                .max(Comparator.comparingLong(FaultWindow::fromNanos));
    }
}
