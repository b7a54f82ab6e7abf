package io.biplane.acceptance.golden;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.StateChange;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Explanations;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes down what a run does, as golden files have it, and plants what they name. */
final class StepLog implements RunObserver {
    /** Checked in every run; told when they are not held, or when the file names them. */
    private static final Set<String> DEFAULT_CHECKS = Set.of(
            "raft_safety",
            "single_leaseholder",
            "tenant_isolation",
            "no_lost_writes",
            "linearizable",
            "serializable",
            "span_counts",
            "bank_total",
            "rows_consistent");

    private final List<String> shownKinds;
    private final boolean isExplaining;
    private final Precision precision;
    private final String scenario;
    /** What is put right behind it, for the final reads, is no part of the run. */
    private long horizonNanos;

    private final List<Plant> plants;
    private Simulation simulation;

    private final StringBuilder text = new StringBuilder();

    /** An empty log for a run of the file. */
    StepLog(RunFile file) {
        this.plants = file.directives("plant").stream().map(Plant::parse).toList();
        this.isExplaining = file.isExplained();
        this.precision = file.precision();
        this.shownKinds = file.directives("show").stream()
                .flatMap(kinds -> List.of(kinds.split(" +")).stream())
                .toList();
        this.scenario = file.scenarioText();
    }

    @Override
    public void variantStarted(Scenario scenario) {
        horizonNanos = scenario.horizonNanos();
        if (!scenario.variant().label().isEmpty()) {
            text.append("variant ").append(scenario.variant().label()).append('\n');
        }
    }

    @Override
    public void simulationMade(Scenario scenario, Simulation made) {
        simulation = made;
    }

    @Override
    public void progress(Scenario scenario, long atNanos) {
        for (Plant plant : plants) {
            if (plant.atNanos() == atNanos) {
                note(atNanos, "planted: " + plant.what());
                plant.into(simulation);
            }
        }
    }

    @Override
    public void stepFired(FaultWindow window) {
        line(window.fromNanos(), window.step() + ": " + window.label());
    }

    @Override
    public void stepCompleted(FaultWindow window) {
        line(window.untilNanos().orElseThrow(), window.step() + " is done");
    }

    @Override
    public void note(long atNanos, String note) {
        if (atNanos <= horizonNanos) {
            line(atNanos, "note " + precision.mask(note));
        }
    }

    @Override
    public void change(long atNanos, String host, StateChange change) {
        if (atNanos < horizonNanos && shownKinds.contains(change.kind())) {
            line(
                    atNanos,
                    "  " + host + " " + change.kind()
                            + change.fields().stream()
                                    .map(field -> " " + field.name() + "=" + field.value())
                                    .map(precision::mask)
                                    .collect(Collectors.joining()));
        }
    }

    @Override
    public void variantEnded(VariantResult result) {
        result.findings().checks().stream()
                .filter(check -> !DEFAULT_CHECKS.contains(check.name().replaceFirst("\\(.*", ""))
                        || scenario.contains(check.name())
                        || check.outcome() != Outcome.HELD)
                .forEach(this::verdict);
        result.findings().thresholds().forEach(this::verdict);
        result.findings().steps().stream()
                .filter(step -> !step.isAsWritten())
                .forEach(step -> text.append("missed  ")
                        .append(step.step())
                        .append(step.isDrawn() ? " (drawn) " : " ")
                        .append(step.ending().words())
                        .append(": ")
                        .append(precision.mask(step.detail()))
                        .append('\n'));
        result.findings()
                .notes()
                .forEach(note ->
                        text.append("open    ").append(precision.mask(note)).append('\n'));
        if (isExplaining) {
            explain(result.details().explanations());
        }
    }

    private void explain(Explanations explanations) {
        explanations
                .outages()
                .forEach(outage -> why(
                        outage.load() + " had no answer"
                                + (outage.ranges().isEmpty() ? "" : " on some ranges")
                                + ifExact(
                                        " from %.3fs to %.3fs",
                                        outage.fromNanos() / 1e9, outage.untilNanos() / 1e9),
                        outage.chain()));
        explanations.slowest().stream()
                .filter(slowest -> !slowest.chain().isEmpty())
                .forEach(slowest -> why(
                        "slowest " + slowest.phase()
                                + ifExact(
                                        ", a %s of %.1fms",
                                        slowest.path().operation().operation(),
                                        slowest.path().operation().responseNanos() / 1e6),
                        slowest.chain()));
    }

    private void why(String what, List<Cause> chain) {
        text.append("why     ").append(what).append('\n');
        for (Cause cause : chain) {
            text.append("        ").append(cause.kind().name().toLowerCase(Locale.ROOT));
            // Which step is blamed is part of the verdict.
            if (precision != Precision.MASKED || cause.kind() == Cause.Kind.STEP) {
                text.append(": ").append(precision.mask(cause.text()));
            }
            text.append('\n');
        }
    }

    private String ifExact(String format, Object... values) {
        return precision == Precision.EXACT ? String.format(Locale.ROOT, format, values) : "";
    }

    /** The last line. */
    void end(String ending) {
        text.append(ending).append('\n');
    }

    private void verdict(CheckResult check) {
        verdict(
                check.outcome(),
                check.name(),
                check.detail() + at(check.outcome(), check.atNanos()));
    }

    private void verdict(ThresholdResult result) {
        String step = result.step().isEmpty() ? "" : " (" + result.step() + ")";
        verdict(
                result.outcome(),
                result.threshold().text() + step,
                result.measured() + at(result.outcome(), result.atNanos()));
    }

    /** Where something broken was first or worst, as the console has it. */
    private String at(Outcome outcome, OptionalLong atNanos) {
        return outcome == Outcome.BROKEN && atNanos.isPresent()
                ? ifExact(" at %.3fs", atNanos.getAsLong() / 1e9)
                : "";
    }

    private void verdict(Outcome outcome, String what, String found) {
        String word = switch (outcome) {
            case HELD -> "held    ";
            case BROKEN -> "BROKEN  ";
            case UNKNOWN -> "open    ";
        };
        text.append(word)
                .append(what)
                .append(": ")
                .append(precision.mask(found))
                .append('\n');
    }

    private void line(long atNanos, String what) {
        text.append(precision == Precision.EXACT ? ifExact("%8.3fs ", atNanos / 1e9) : "- ")
                .append(what)
                .append('\n');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
