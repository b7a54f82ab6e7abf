package io.biplane.cli.fuzz;

import io.biplane.cli.fuzz.Account.Operation;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Phase;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a run that scopes mean, and the one that an operation belongs to, by the table of
 * scopes in docs/reference/scenario-reference.md. Times are virtual nanoseconds from the run's
 * zero.
 */
record Parts(VariantResult result, Scenario scenario, long endNanos) {
    static final long SECOND = 1_000_000_000L;

    private static final Pattern LIMIT = Pattern.compile("within ([0-9.]+)([a-z]+) of");

    /** A stretch of the run; its end is excluded. */
    record Part(long from, long until) {
        long nanos() {
            return until - from;
        }

        boolean has(long at) {
            return from <= at && at < until;
        }
    }

    Part whole() {
        return new Part(0, endNanos);
    }

    /** The part that a bound's scope means, of that step if it names one. */
    Part of(ThresholdResult told, Optional<FaultWindow> step) {
        Scope.Window scope = told.threshold().scope().window();
        if (scope instanceof Scope.During) {
            return new Part(step.orElseThrow().fromNanos(), over(step.get()));
        }
        if (scope instanceof Scope.Within) {
            return new Part(
                    over(step.orElseThrow()) + limit(told.threshold().text()), next(step.get()));
        }
        if (scope instanceof Scope.Before) {
            return new Part(warmup(), step.map(FaultWindow::fromNanos).orElse(firstStep()));
        }
        return scope instanceof Scope.After
                ? new Part(step.map(this::over).orElseGet(this::lastEnd), endNanos)
                : whole();
    }

    /** Of a part, the time in which operations of a load are due. */
    static Part loaded(LoadSpec load, Part part) {
        return new Part(
                Math.max(part.from(), load.arrivals().fromNanos()),
                Math.min(part.until(), load.arrivals().untilNanos()));
    }

    /** When the step fires that follows one, or the run ends. */
    private long next(FaultWindow step) {
        long over = over(step);
        return acts().filter(next -> next.fromNanos() > over
                        || next.fromNanos() == over
                                && over > step.fromNanos()
                                && (next.action().isFault() || waitsFor(next, step)))
                .mapToLong(FaultWindow::fromNanos)
                .min()
                .orElse(endNanos);
    }

    private boolean waitsFor(FaultWindow next, FaultWindow step) {
        return scenario.steps(next.step()).stream()
                .anyMatch(written -> written.trigger() instanceof StepTrigger.After after
                        && List.of(step.step(), step.group()).contains(after.stepId()));
    }

    private long lastEnd() {
        return acts().mapToLong(this::over)
                .max()
                .orElse(result.course().faults().stream()
                        .mapToLong(this::over)
                        .max()
                        .orElse(0));
    }

    private Stream<FaultWindow> acts() {
        return result.course().faults().stream().filter(step -> !step.isMark());
    }

    /** Whether nothing came before a first step, and not because the file leaves its steps out. */
    boolean lacksSteps() {
        return result.course().faults().isEmpty() && scenario.omitted().steps().isEmpty();
    }

    /** What {@code before} leaves out. */
    long warmup() {
        return result.traffic().phases().stream()
                .filter(phase -> phase.name().equals("warm-up"))
                .mapToLong(Phase::untilNanos)
                .findFirst()
                .orElse(0);
    }

    long firstStep() {
        return result.course().faults().stream()
                .mapToLong(FaultWindow::fromNanos)
                .min()
                .orElse(endNanos);
    }

    /** When it was due; but what is under way when a step fires in a calm belongs to that step. */
    long belongsTo(Operation operation, Supplier<Stream<Operation>> all) {
        Optional<FaultWindow> next = result.course().faults().stream()
                .filter(fault -> !fault.isMark() && fault.fromNanos() < endNanos)
                .filter(fault -> fault.fromNanos() > operation.dueAt())
                .min(Comparator.comparingLong(FaultWindow::fromNanos));
        boolean isCalm = result.course().faults().stream()
                .noneMatch(fault -> fault.fromNanos() <= operation.dueAt()
                        && operation.dueAt() < calmFrom(fault));
        boolean isBehindAnEnd = result.course().faults().stream()
                .filter(fault -> fault.lasting() && !fault.isMark())
                .map(fault -> operation.dueAt() - fault.endNanos(endNanos))
                .anyMatch(nanos -> 0 <= nanos && nanos < SECOND);
        return isCalm
                        && next.isPresent()
                        && !(isBehindAnEnd
                                && next.get().fromNanos() - operation.dueAt() > 100_000_000L)
                        && next.get().fromNanos() <= operation.doneAt()
                        && next.get().fromNanos() - operation.dueAt() < SECOND
                        && !isSilent(operation.load(), next.get().fromNanos(), all)
                ? next.get().fromNanos()
                : operation.dueAt();
    }

    private static boolean isSilent(String load, long at, Supplier<Stream<Operation>> all) {
        List<Operation> recent = all.get()
                .filter(one -> one.load().equals(load) && one.doneAt() >= at - SECOND)
                .toList();
        return recent.stream().noneMatch(one -> one.isOk() && one.doneAt() < at)
                && recent.stream().anyMatch(one -> one.dueAt() <= at - SECOND);
    }

    private long calmFrom(FaultWindow step) {
        return step.action().isFault() && !step.lasting()
                ? Math.max(step.endNanos(endNanos), step.fromNanos() + SECOND)
                : step.endNanos(endNanos);
    }

    /** The steps that fired of those a scope is about: by id, else by verb. */
    List<FaultWindow> steps(Scope.Window scope) {
        String wanted = scope.reference().orElse("");
        List<FaultWindow> called = result.course().faults().stream()
                .filter(fault -> fault.step().replaceFirst("#.*", "").equals(wanted)
                        || fault.step().equals(wanted))
                .toList();
        // An id is one also when its step never fired.
        boolean isId = result.findings().steps().stream()
                .anyMatch(step -> step.step().equals(wanted) || step.group().equals(wanted));
        return called.isEmpty() && !isId
                ? result.course().faults().stream()
                        .filter(fault -> fault.action().verb().equals(wanted))
                        .toList()
                : called;
    }

    long over(FaultWindow step) {
        return takesTime(step) && step.untilNanos().isEmpty() ? endNanos : step.endNanos(endNanos);
    }

    /** A statement does, until it is answered. */
    static boolean takesTime(FaultWindow step) {
        return step.lasting()
                || VerbKeys.VERBS.stream()
                        .anyMatch(verb -> verb.word().equals(step.action().verb())
                                && verb.facts().course() == Course.STATEMENT);
    }

    /** The time that {@code within} gives, as it is written. */
    private static long limit(String expectation) {
        Matcher written = LIMIT.matcher(expectation);
        if (!written.find()) {
            throw new IllegalArgumentException("no time in: " + expectation);
        }
        double nanos = switch (written.group(2)) {
            case "us" -> 1e3;
            case "ms" -> 1e6;
            case "s" -> 1e9;
            default -> throw new IllegalArgumentException("a unit not drawn: " + expectation);
        };
        return Math.round(Double.parseDouble(written.group(1)) * nanos);
    }
}
