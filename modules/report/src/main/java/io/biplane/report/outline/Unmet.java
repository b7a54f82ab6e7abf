package io.biplane.report.outline;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A check or a threshold that failed or could not be decided.
 *
 * @param text what was expected, when it failed and what was seen
 * @param position where the scenario asks for it
 * @param check empty for a threshold
 */
public record Unmet(
        VariantResult variant,
        Outcome outcome,
        String text,
        String position,
        Optional<CheckResult> check) {

    /** Those of a run: failures first, and among them checks before thresholds. */
    public static List<Unmet> of(RunResult result) {
        List<Unmet> all = new ArrayList<>();
        for (VariantResult variant : result.variants()) {
            variant.findings().checks().stream()
                    .filter(check -> check.outcome() != Outcome.HELD)
                    .forEach(check -> all.add(of(variant, check)));
            variant.findings().thresholds().stream()
                    .filter(threshold -> threshold.outcome() != Outcome.HELD)
                    .forEach(threshold -> all.add(of(variant, threshold)));
        }
        all.sort(Comparator.comparing((Unmet unmet) -> unmet.outcome != Outcome.BROKEN)
                .thenComparing(unmet -> unmet.check.isEmpty()));
        return List.copyOf(all);
    }

    /**
     * Such as {@code 2 of 14 expectations failed}. Notes that make a run inconclusive count as
     * undecided, and so do default checks that are only remarked on.
     */
    public static String tally(RunResult result) {
        List<VariantResult.Findings> findings =
                result.variants().stream().map(VariantResult::findings).toList();
        long remarked = findings.stream()
                .mapToLong(VariantResult.Findings::undecidedDefaultCount)
                .sum();
        long noted = findings.stream().mapToLong(found -> found.notes().size()).sum();
        long all = remarked
                + noted
                + findings.stream()
                        .mapToLong(found ->
                                found.checks().size() + found.thresholds().size())
                        .sum();
        List<Unmet> unmet = of(result);
        long failed =
                unmet.stream().filter(one -> one.outcome == Outcome.BROKEN).count();
        long undecided = unmet.size() - failed + remarked + noted;
        String ofAll = " of " + all + (all == 1 ? " expectation" : " expectations");
        if (unmet.isEmpty() && noted == 0) {
            return all == 0
                    ? "no expectations"
                    : (all - remarked) + ofAll + " passed"
                            + (remarked == 0 ? "" : ", " + remarked + " could not be decided");
        }
        if (failed == 0) {
            return undecided + ofAll + " could not be decided";
        }
        return failed + ofAll + " failed"
                + (undecided == 0 ? "" : ", " + undecided + " could not be decided");
    }

    private static Unmet of(VariantResult variant, CheckResult check) {
        String when = check.atNanos().isPresent() ? at(check.atNanos().getAsLong()) : "";
        return new Unmet(
                variant,
                check.outcome(),
                text(variant, check.name(), check.outcome(), when, check.detail()),
                check.position().toString(),
                Optional.of(check));
    }

    private static Unmet of(VariantResult variant, ThresholdResult threshold) {
        String when = threshold.atNanos().isPresent()
                ? at(threshold.atNanos().getAsLong())
                : " between " + Durations.seconds(threshold.fromNanos()) + " and "
                        + Durations.seconds(threshold.untilNanos());
        String seen = threshold.threshold().metric().text() + " = " + threshold.measured();
        return new Unmet(
                variant,
                threshold.outcome(),
                text(variant, VariantStatistics.nameOf(threshold), threshold.outcome(), when, seen),
                threshold.threshold().position().toString(),
                Optional.empty());
    }

    private static String at(long atNanos) {
        return String.format(Locale.ROOT, " at %.3f s", atNanos / 1e9);
    }

    private static String text(
            VariantResult variant, String name, Outcome outcome, String when, String seen) {
        String label = variant.variant().label();
        return name
                + (outcome == Outcome.BROKEN ? " failed" + when : " is undecided")
                + (label.isEmpty() ? "" : " with " + label) + ": " + seen;
    }
}
