package io.biplane.report.outline;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The account of one variant's run: its outages, lost quorums, expectations and missed steps, each
 * with its sentence. The terminal's summaries, the report and {@code explain} choose among them and
 * lay them out.
 */
public record Account(VariantResult variant) {
    /** One per variant, in file order. */
    public static List<Account> of(RunResult result) {
        return result.variants().stream().map(Account::new).toList();
    }

    /** The variant's label; empty if nothing is compared. */
    public String label() {
        return variant.variant().label();
    }

    /** The label between two texts; all three are left out if nothing is compared. */
    public String label(String before, String after) {
        return label().isEmpty() ? "" : before + label() + after;
    }

    /** What happened, in order of time. */
    public List<Story.Line> story() {
        return Story.of(variant);
    }

    public List<Outage> outages() {
        return variant.details().explanations().outages();
    }

    public Optional<Outage> longestOutage() {
        return outages().stream().max(Comparator.comparingLong(Outage::nanos));
    }

    /** Such as {@code kv had no answer for 2.4 s from 5.0 s}. */
    public String words(Outage outage) {
        return outage.load() + " had no answer" + outage.place() + " for "
                + Durations.rounded(outage.nanos()) + " from "
                + Durations.seconds(outage.fromNanos())
                + (outage.untilNanos() < variant.trace().endedAtNanos() ? "" : " to the run's end");
    }

    /** The same with its causes, if they are known. */
    public String explained(Outage outage) {
        return words(outage) + (outage.chain().isEmpty() ? "" : ": " + Cause.words(outage.chain()));
    }

    /** A chain of causes as a sentence; empty for an empty chain. */
    public static String why(List<Cause> chain) {
        return chain.isEmpty() ? "" : "Why: " + Cause.words(chain) + ".";
    }

    /** The first check under {@code always} that failed, other than that on lost ranges. */
    public Optional<Expectation> violation() {
        return failures().stream()
                .filter(one -> one.check()
                        .filter(check -> check.kind() == CheckResult.Kind.ALWAYS
                                && !check.name().equals(CheckResult.NO_LOST_RANGES))
                        .isPresent())
                .findFirst();
    }

    /**
     * The slowest operation that a step caused. None beside a violation, as whose cause that step
     * would be read.
     */
    public Optional<Explained> spike() {
        return variant.details().explanations().slowest().stream()
                .filter(_ -> violation().isEmpty())
                .filter(one ->
                        one.chain().stream().anyMatch(cause -> cause.kind() == Cause.Kind.STEP))
                .max(Comparator.comparingLong(one -> one.path().operation().responseNanos()));
    }

    /** Such as {@code kv read took 49 ms at 20.1 s}. */
    public String words(Explained slow) {
        RawSample operation = slow.path().operation();
        return operation.load() + " " + operation.operation() + " took "
                + Durations.rounded(operation.responseNanos()) + " at "
                + Durations.seconds(operation.dueAtNanos());
    }

    /** The gravest losses of a quorum, and the system data that was lost with them. */
    public List<String> lostQuorums() {
        return Stream.concat(
                        LostQuorums.gravest(variant).stream(),
                        LostQuorums.ofSystemData(variant).stream())
                .toList();
    }

    /** The checks, then the thresholds. */
    public List<Expectation> expectations() {
        return Stream.concat(
                        variant.findings().checks().stream().map(Expectation::of),
                        variant.findings().thresholds().stream().map(Expectation::of))
                .toList();
    }

    public List<Expectation> failures() {
        return expectations().stream()
                .filter(one -> one.outcome() == Outcome.BROKEN)
                .toList();
    }

    /**
     * Steps that did not happen as written, each with its position in the file; firings of one step
     * that chance gave nothing to do are counted.
     */
    public static Map<String, String> missedSteps(List<StepOutcome> steps) {
        Map<String, String> positions = new LinkedHashMap<>();
        List<StepOutcome> missed =
                steps.stream().filter(step -> !step.isAsWritten()).toList();
        missed.stream()
                .filter(step -> !step.isDrawn())
                .forEach(step ->
                        positions.put(missed(step, step.step()), step.position().toString()));
        Map<String, List<StepOutcome>> drawn = missed.stream()
                .filter(StepOutcome::isDrawn)
                .collect(Collectors.groupingBy(
                        step -> step.group() + " " + step.ending().words(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        drawn.values().forEach(same -> {
            StepOutcome first = same.get(0);
            String who = same.size() == 1
                    ? first.step()
                    : first.group() + " " + same.size() + " times, first";
            positions.put(missed(first, who), first.position().toString());
        });
        return positions;
    }

    private static String missed(StepOutcome step, String who) {
        String when = step.atNanos().isPresent()
                ? String.format(Locale.ROOT, " at %.1fs", step.atNanos().getAsLong() / 1e9)
                : "";
        return who + when + ": " + step.ending().words() + ", " + step.detail();
    }

    /** Else it reads as a finding that what is compared does not matter, though it never acted. */
    public static List<String> identicalVariants(RunResult result) {
        List<String> notes = new ArrayList<>();
        Map<String, String> first = new TreeMap<>();
        for (VariantResult variant : result.variants()) {
            String label = variant.variant().label();
            String same = first.putIfAbsent(variant.trace().digest(), label);
            if (same != null && result.stops().isEmpty()) {
                notes.add(label + " ran exactly as " + same
                        + " did, event by event: the compared value had no effect");
            }
        }
        return notes;
    }
}
