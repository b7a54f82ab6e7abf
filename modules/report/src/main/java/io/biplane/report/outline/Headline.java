package io.biplane.report.outline;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.testbed.detail.ConnectionLane;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.OperationTotal;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The opening words of a summary and of a report: the step that did the most harm and its duration,
 * the clients' errors, and their latency.
 *
 * <p>For example: "Drained n3 in 2.2 s with no errors. Reads peaked at 49 ms." The step is that of
 * the first variant. Errors and the peak are those of the whole run, as {@link ClientFigures}
 * counts them. Variants are compared by their {@link Contrast}.
 */
public final class Headline {
    /** With more variants than this, only the lowest and the highest value are named. */
    private static final int VARIANTS_NAMED_MAX = 3;

    private final RunResult result;

    private record Value(Variant variant, long amount) {}

    private Headline(RunResult result) {
        this.result = result;
    }

    /** The text, without line breaks. */
    public static String of(RunResult result) {
        if (result.variants().isEmpty()) {
            return "The run ended before the cluster was set up.";
        }
        Headline headline = new Headline(result);
        return headline.loss() + headline.violation() + headline.step() + headline.errors() + "."
                + headline.failover().orElseGet(headline::peak);
    }

    /** Lost data comes first, because clients need not have noticed it. */
    private String loss() {
        return Unmet.of(result).stream()
                .flatMap(unmet -> unmet.expectation().check().stream()
                        .filter(check -> check.name().equals(CheckResult.NO_LOST_RANGES))
                        .map(check -> check.detail()
                                + (result.variants().size() == 1
                                        ? ""
                                        : " with " + unmet.account().label())
                                + ". "))
                .findFirst()
                .orElse("");
    }

    /** In a sentence of its own, because no step is known to have caused it. */
    private String violation() {
        return Account.of(result).stream()
                .flatMap(account -> account
                        .violation()
                        .map(one -> (one.name().startsWith("sql(")
                                        ? "An SQL invariant"
                                        : "The check " + one.name())
                                + " failed" + account.label(" with ", "") + ". ")
                        .stream())
                .findFirst()
                .orElse("");
    }

    /**
     * A failover's loss and wait matter more than a latency. Variants have theirs below the
     * headline.
     */
    private Optional<String> failover() {
        return result.variants().size() == 1
                ? StreamWords.headline(result.variants().get(0)).map(text -> " " + text)
                : Optional.empty();
    }

    private String step() {
        VariantResult first = result.variants().get(0);
        Optional<FaultWindow> step = Culprit.of(first);
        if (step.isEmpty()) {
            return "Ran for " + Durations.seconds(first.trace().endedAtNanos());
        }
        boolean isAsWritten = first.findings().steps().stream()
                .filter(outcome -> outcome.step().equals(step.get().step()))
                .allMatch(outcome -> outcome.isAsWritten() || isCutOff(outcome.ending()));
        return StepPhrase.of(step.get(), isAsWritten && !isFailedOrRefused(first, step.get()));
    }

    /**
     * A drain or a restart has a check only if it failed or was expected to be refused. A fault has
     * happened even if its node does not come back afterwards.
     */
    private static boolean isFailedOrRefused(VariantResult variant, FaultWindow step) {
        return !step.action().heals()
                && variant.findings().checks().stream()
                        .anyMatch(check -> check.name().equals("step " + step.step()));
    }

    /** The duration already says that the run ended first. */
    private static boolean isCutOff(StepOutcome.Ending ending) {
        return ending == StepOutcome.Ending.CUT_OFF;
    }

    private String errors() {
        boolean hasOperations = result.variants().stream()
                .flatMap(variant -> variant.traffic().operations().stream())
                .anyMatch(total -> total.ok() + total.errors() > 0);
        if (!hasOperations) {
            return transactions();
        }
        List<Value> errors = result.variants().stream()
                .map(variant -> new Value(
                        variant.variant(),
                        variant.traffic().operations().stream()
                                .mapToLong(OperationTotal::errors)
                                .sum()))
                .toList();
        // Other steps may have caused errors too, so they get a clause of their own.
        return errors.stream().allMatch(value -> value.amount() == 0)
                ? " with no errors"
                : " and clients saw " + perVariant(errors, Headline::errorCount);
    }

    /** A JDBC test's application is a client too, though it belongs to no load. */
    private String transactions() {
        List<ConnectionLane> lanes = result.variants().stream()
                .flatMap(variant -> variant.details().connections().stream())
                .toList();
        long count =
                lanes.stream().mapToLong(lane -> lane.transactions().size()).sum();
        if (count == 0) {
            return " with no client operations";
        }
        return " and the application saw "
                + errorCount(
                        lanes.stream().mapToLong(lane -> lane.errors().size()).sum()) + " in "
                + count + (count == 1 ? " transaction" : " transactions");
    }

    private static String errorCount(long count) {
        return count == 0 ? "no errors" : count + (count == 1 ? " error" : " errors");
    }

    private String peak() {
        if (result.variants().size() > 1) {
            Optional<FaultWindow> step = Culprit.of(result.variants().getFirst());
            return Contrast.of(result.variants(), step)
                    .map(contrast -> words(contrast, step.isPresent() ? " during the step" : ""))
                    .orElse("");
        }
        VariantResult only = result.variants().getFirst();
        return only.traffic().operations().stream()
                .flatMap(total -> ClientFigures.of(only, total).slowest().stream())
                .max(Comparator.comparingLong(RawSample::responseNanos))
                .map(worst -> " " + operations(worst) + " peaked at "
                        + Durations.rounded(worst.responseNanos()) + ".")
                .orElse("");
    }

    private String words(Contrast contrast, String when) {
        String measure =
                " " + operations(contrast.slowest()) + " had a p" + contrast.percent() + " of ";
        if (!contrast.differs() && contrast.nanos().size() == result.variants().size()) {
            return measure + "about " + Durations.rounded(contrast.highestNanos()) + when
                    + "; the variants do not differ in that.";
        }
        List<Value> values = contrast.nanos().entrySet().stream()
                .map(one -> new Value(one.getKey(), one.getValue()))
                .toList();
        return measure + perVariant(values, Durations::rounded) + (when.isEmpty() ? "" : "," + when)
                + ".";
    }

    private String operations(RawSample sample) {
        Scenario scenario = result.header().first();
        boolean isKv = scenario.load(sample.load())
                .filter(load -> load.workload() instanceof WorkloadSpec.Kv)
                .isPresent();
        String name = switch (sample.operation()) {
            case "read" -> "Reads";
            case "write" -> "Writes";
            case "transfer" -> "Transfers";
            default ->
                isKv && sample.operation().equals("span")
                        ? "Span queries"
                        : "\"" + sample.operation() + "\" operations";
        };
        return scenario.loads().size() > 1 ? name + " of load " + sample.load() : name;
    }

    private String perVariant(List<Value> values, LongFunction<String> text) {
        if (result.variants().size() == 1) {
            return text.apply(values.get(0).amount());
        }
        if (values.size() == 2
                && isOnly(values.get(0), "virtualized=true")
                && isOnly(values.get(1), "virtualized=false")) {
            return text.apply(values.get(0).amount()) + " with virtualization and "
                    + text.apply(values.get(1).amount()) + " without";
        }
        if (values.size() > VARIANTS_NAMED_MAX) {
            List<Value> sorted = values.stream()
                    .sorted(Comparator.comparingLong(Value::amount))
                    .toList();
            return "between " + with(sorted.get(0), text) + " and "
                    + with(sorted.get(sorted.size() - 1), text);
        }
        List<String> parts = values.stream().map(value -> with(value, text)).toList();
        int last = parts.size() - 1;
        return (last == 0 ? "" : String.join(", ", parts.subList(0, last)) + " and ")
                + parts.get(last);
    }

    private static boolean isOnly(Value value, String choice) {
        return value.variant().label().equals(choice);
    }

    private static String with(Value value, LongFunction<String> text) {
        return text.apply(value.amount()) + " with " + value.variant().label();
    }
}
