package io.biplane.report.outline;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.result.Outcome;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * A check or a threshold, and how it came out.
 *
 * @param name as written; with the step's id when a threshold's scope names a verb that several
 *     steps have
 * @param detail what a check saw, or the value that a threshold measured
 * @param position where the scenario asks for it
 */
public record Expectation(
        String name,
        Outcome outcome,
        String detail,
        OptionalLong atNanos,
        SourcePosition position,
        Optional<CheckResult> check,
        Optional<ThresholdResult> threshold) {
    static Expectation of(CheckResult check) {
        return new Expectation(
                check.name(),
                check.outcome(),
                check.detail(),
                check.atNanos(),
                check.position(),
                Optional.of(check),
                Optional.empty());
    }

    static Expectation of(ThresholdResult result) {
        String text = result.threshold().text();
        boolean isNamed =
                result.step().isEmpty() || (text + " ").contains(" " + result.step() + " ");
        return new Expectation(
                isNamed ? text : text + " (" + result.step() + ")",
                result.outcome(),
                result.measured(),
                result.atNanos(),
                result.threshold().position(),
                Optional.empty(),
                Optional.of(result));
    }

    /** The detail, after a threshold's metric: {@code kv.p99 = 12ms}. */
    public String seen() {
        return threshold.map(one -> one.threshold().metric().text() + " = ").orElse("") + detail;
    }

    /** Such as {@code linearizable(kv) failed at 5.120 s}, without what was seen. */
    public String verdict() {
        if (outcome != Outcome.BROKEN) {
            return name + (outcome == Outcome.HELD ? " passed" : " is undecided");
        }
        return name + " failed"
                + (atNanos.isPresent()
                        ? " at " + Durations.exact(atNanos.getAsLong())
                        : threshold
                                .map(one -> " between " + Durations.seconds(one.fromNanos())
                                        + " and " + Durations.seconds(one.untilNanos()))
                                .orElse(""));
    }

    /** Where a check's evidence is, after two blanks; empty if it has none. */
    public String pointer() {
        return check.flatMap(CheckResult::pointer).map(file -> "  " + file).orElse("");
    }

    /** The time that a threshold measures; empty if that is the whole run. */
    public String window() {
        return threshold
                .filter(one -> one.untilNanos() > one.fromNanos())
                .map(Expectation::window)
                .orElse("");
    }

    private static String window(ThresholdResult result) {
        String times = "measured from " + Durations.seconds(result.fromNanos()) + " to "
                + Durations.seconds(result.untilNanos());
        return switch (result.threshold().scope().window()) {
            case Scope.Whole _ -> "";
            case Scope.Within within ->
                times + ", which leaves out the step and the "
                        + Durations.rounded(within.limitNanos()) + " after it";
            default -> times;
        };
    }
}
