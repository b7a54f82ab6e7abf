package io.biplane.runner;

import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.audit.Audit;
import io.biplane.runner.budget.ClusterHealth.Lack;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Fires the steps of a scenario when their triggers say so, and keeps when each began and was
 * complete.
 */
final class Timeline {
    private static final String NO_ROLE = "no node had the role it names until the run ended";
    /** How often conditions are looked at. Our choice: well below any modelled time-out. */
    private static final long POLL_NANOS = 50_000_000L;

    private final Simulation simulation;
    private final RunObserver observer;
    private final VerbExecutor executor;
    private final Conditions conditions;
    private final List<StepState> steps = new ArrayList<>();
    private final List<CheckResult> checks = new ArrayList<>();
    /** Steps that have begun, and wait until the cluster can spare their next node. */
    private final Set<StepState> halted = new LinkedHashSet<>();

    private final long zeroNanos;

    /**
     * Whether the run has reached its end: what follows is no part of it, and no step fires any
     * more.
     */
    private boolean isOver;

    /** When a step fired and was healed, since zero, and what it says it does; -1 before. */
    private record Firing(
            long atNanos,
            String words,
            List<List<String>> sides,
            boolean isRefused,
            long healedNanos) {
        static final Firing NEVER = new Firing(-1, "", List.of(), false, -1);

        String label() {
            return isRefused ? words + ", refused" : words;
        }

        Firing refused() {
            return new Firing(atNanos, words, sides, true, healedNanos);
        }

        Firing healedAt(long nanos) {
            return new Firing(atNanos, words, sides, isRefused, nanos);
        }
    }

    /** One step on its way. */
    private static final class StepState {
        final TimelineStep step;
        /** Whether its trigger has come; a delay may still run. */
        boolean triggered;

        Firing firing = Firing.NEVER;
        /** Since zero; -1 before it was complete. */
        long completedAtNanos = -1;

        /** What of it did not happen as written. */
        final List<StepOutcome> misses = new ArrayList<>();
        /** What it may come to without failing a strict run. */
        final Set<StepOutcome.Ending> excused = EnumSet.noneOf(StepOutcome.Ending.class);
        /** What is true if it never completes; empty when its own end is all it waits for. */
        Otherwise otherwise = new Otherwise(StepOutcome.Ending.CUT_OFF, "");

        /** How far it is; empty text if {@code otherwise} says that. */
        Supplier<String> progress = () -> "";

        /** Its line in the summary; empty for none. */
        String remark = "";

        StepState(TimelineStep step) {
            this.step = step;
            if (step.mayNotFinish()) {
                excused.add(StepOutcome.Ending.CUT_OFF);
            }
        }

        boolean isUnfinished() {
            return step.isOperation() && firing.atNanos() >= 0 && completedAtNanos < 0;
        }

        boolean mayNotFinish() {
            return excused.contains(StepOutcome.Ending.CUT_OFF);
        }
    }

    private record Otherwise(StepOutcome.Ending ending, String why) {}

    Timeline(
            Simulation simulation,
            List<TimelineStep> timeline,
            VerbExecutor executor,
            Conditions conditions,
            RunObserver observer,
            long zeroNanos) {
        this.simulation = simulation;
        this.executor = executor;
        this.conditions = conditions;
        this.observer = observer;
        this.zeroNanos = zeroNanos;
        timeline.forEach(step -> steps.add(new StepState(step)));
        conditions.onStreamPhase(this::fireWhatHolds);
    }

    /** Arms every trigger. */
    void start() {
        arm(steps);
    }

    /** Adds a step to the others, and arms it. */
    void begin(TimelineStep step) {
        StepState state = new StepState(step);
        steps.add(state);
        arm(List.of(state));
    }

    void excuse(String step, StepOutcome.Ending ending) {
        steps.stream()
                .filter(state -> state.step.id().equals(step))
                .forEach(state -> state.excused.add(ending));
    }

    /**
     * Keeps windows free of faults: each begins with everything healed, and ends with a look at the
     * cluster.
     *
     * @param amiss what is wrong at a window's end
     */
    void keep(List<FaultBudget.Quiet> quiet, Function<FaultBudget.Quiet, List<Lack>> amiss) {
        for (FaultBudget.Quiet window : quiet) {
            simulation.at(zeroNanos + window.fromNanos(), () -> {
                if (!isOver) {
                    note("everything is healed: it is quiet until "
                            + DurationText.print(window.untilNanos()));
                    executor.healAll();
                }
            });
            simulation.at(zeroNanos + window.untilNanos(), () -> {
                if (!isOver) {
                    judge(window, amiss.apply(window));
                }
            });
        }
    }

    private void judge(FaultBudget.Quiet window, List<Lack> amiss) {
        check(
                amiss.isEmpty() ? Outcome.HELD : Outcome.BROKEN,
                CheckResult.quiet(DurationText.print(window.fromNanos())),
                amiss.isEmpty()
                        ? "every range has its leader, leaseholder and replicas, every load is served"
                        : String.join("; ", amiss.stream().map(Lack::words).toList()),
                amiss.isEmpty() ? "" : amiss.get(0).kind(),
                window.position());
    }

    private long sinceZeroNanos() {
        return simulation.nowNanos() - zeroNanos;
    }

    private void note(String text) {
        observer.note(sinceZeroNanos(), text);
    }

    private void check(
            Outcome outcome,
            String name,
            String detail,
            String signature,
            SourcePosition position) {
        checks.add(new CheckResult(
                name,
                CheckResult.Kind.STEP,
                outcome,
                detail,
                OptionalLong.of(sinceZeroNanos()),
                Optional.empty(),
                signature,
                position));
        note(name + ": " + detail);
    }

    private void arm(List<StepState> armed) {
        boolean polls = false;
        for (StepState state : armed) {
            if (state.step.trigger() instanceof StepTrigger.At at) {
                state.triggered = true;
                simulation.at(zeroNanos + at.atNanos(), () -> fire(state));
            } else if (state.step.trigger() instanceof StepTrigger.When when
                    && when.condition() instanceof Condition.Staged) {
                conditions.onStaging(() -> stillWaits(state));
            } else {
                polls |= state.step.trigger() instanceof StepTrigger.When;
            }
        }
        if (polls) {
            poll();
        }
    }

    /** Lets no further step fire. */
    void end() {
        executor.lastStepHasFired();
        isOver = true;
    }

    /** What the timeline did, in the order it fired. */
    List<FaultWindow> windows() {
        return steps.stream()
                .filter(state -> state.firing.atNanos() >= 0)
                .sorted(java.util.Comparator.comparingLong(state -> state.firing.atNanos()))
                .map(this::window)
                .toList();
    }

    /**
     * Outcomes of the steps' own demands, refusals and rows; undecided while there is no answer.
     */
    List<CheckResult> checks() {
        List<CheckResult> all = new ArrayList<>(checks);
        for (StepState state : steps) {
            boolean demands = state.step.hasDemand();
            String name = "step " + state.step.id();
            boolean isJudged = checks.stream()
                    .anyMatch(check ->
                            check.name().equals(name) && check.outcome() == Outcome.BROKEN);
            if (demands && !isJudged && state.firing.atNanos() >= 0 && state.completedAtNanos < 0) {
                String why = "there was no answer by the end of the run";
                all.add(new CheckResult(
                        name,
                        CheckResult.Kind.STEP,
                        Outcome.UNKNOWN,
                        why,
                        OptionalLong.of(state.firing.atNanos()),
                        Optional.empty(),
                        why,
                        state.step.position()));
            }
        }
        return all;
    }

    /** The steps' lines in the summary, in file order. */
    List<String> remarks() {
        return steps.stream()
                .map(state -> state.remark)
                .filter(remark -> !remark.isEmpty())
                .toList();
    }

    /** The steps that have fired, in file order. */
    List<Audit.Fired> fired() {
        return steps.stream()
                .filter(state -> state.firing.atNanos() >= 0)
                .map(state -> new Audit.Fired(
                        state.step,
                        window(state),
                        Stream.of(state.progress.get(), state.otherwise.why())
                                .filter(text -> !text.isEmpty())
                                .findFirst()
                                .or(() -> Optional.of("there was no answer"))
                                .filter(_ -> state.isUnfinished() && !state.mayNotFinish())))
                .toList();
    }

    /** When the last step ended, since zero; empty while one has not. */
    OptionalLong endedAtNanos() {
        long latest = 0;
        for (StepState state : steps) {
            long ended = state.completedAtNanos < 0 && !hasAnEnd(state.step)
                    ? state.firing.atNanos()
                    : state.completedAtNanos;
            if (ended < 0) {
                return OptionalLong.empty();
            }
            latest = Math.max(latest, ended);
        }
        return OptionalLong.of(latest);
    }

    /** Steps that never fired, with what they waited for. */
    List<String> neverFired() {
        return steps.stream()
                .filter(state -> state.firing.atNanos() < 0)
                .filter(state -> state.otherwise.why().isEmpty() || !state.step.isDrawn())
                .map(state -> "step " + state.step.id() + " never fired: " + awaited(state))
                .toList();
    }

    private String awaited(StepState state) {
        if (!state.otherwise.why().isEmpty()) {
            return state.otherwise.why();
        }
        return executor.waitsForRole(state.step.id())
                ? NO_ROLE
                : state.step.trigger().toString();
    }

    /**
     * What each step came to, in file order; at least one outcome a step.
     *
     * @param endNanos of the run, since zero
     */
    List<StepOutcome> outcomes(long endNanos) {
        List<StepOutcome> outcomes = new ArrayList<>();
        for (StepState state : steps) {
            List<StepOutcome> own = new ArrayList<>(state.misses);
            if (state.isUnfinished() && state.mayNotFinish()) {
                state.excused.add(state.otherwise.ending());
            }
            if (state.firing.atNanos() < 0 && !state.otherwise.why().isEmpty()
                    || halted.contains(state)) {
                own.add(outcome(state, StepOutcome.Ending.HELD_BACK, state.otherwise.why()));
            } else if (state.firing.atNanos() < 0) {
                own.add(outcome(state, StepOutcome.Ending.NEVER_FIRED, whyNot(state, endNanos)));
            } else if (state.completedAtNanos < 0 && !state.otherwise.why().isEmpty()) {
                own.add(outcome(state, state.otherwise.ending(), state.otherwise.why()));
            } else if (state.completedAtNanos < 0 && hasAnEnd(state.step)) {
                own.add(outcome(
                        state, StepOutcome.Ending.CUT_OFF, "the run ended before it was over"));
            } else if (own.isEmpty()) {
                own.add(outcome(state, StepOutcome.Ending.HAPPENED, ""));
            }
            // What has spared one node after the other may have spared them all.
            boolean isIdle = own.stream().anyMatch(StepOutcome::isWithoutEffect);
            own.replaceAll(one -> isIdle && one.ending() == StepOutcome.Ending.IN_PART
                    ? outcome(state, StepOutcome.Ending.NO_EFFECT, one.detail())
                    : one);
            outcomes.addAll(own);
        }
        return outcomes;
    }

    private String whyNot(StepState state, long endNanos) {
        if (executor.waitsForRole(state.step.id())) {
            return NO_ROLE;
        }
        if (state.step.trigger() instanceof StepTrigger.At at && at.atNanos() >= endNanos) {
            return "it is due at " + DurationText.print(at.atNanos()) + ", and the run ended at "
                    + DurationText.print(endNanos);
        }
        Optional<String> ambiguity = state.step.trigger() instanceof StepTrigger.When when
                ? conditions.ambiguity(when.condition())
                : Optional.empty();
        return state.triggered
                ? "what it waits for came too late for a run of " + DurationText.print(endNanos)
                : ambiguity.orElse("it fires " + state.step.trigger());
    }

    /**
     * Whether the step ends by itself. A fault without {@code for} lasts as long as the run, as
     * written; a stop is over with its drains.
     */
    private static boolean hasAnEnd(TimelineStep step) {
        return step.forNanos().isPresent()
                || !step.verb().facts().takesFor()
                || step.verb() instanceof ProcessVerb.Stop;
    }

    private static StepOutcome outcome(StepState state, StepOutcome.Ending ending, String why) {
        return new StepOutcome(
                state.step.id(),
                state.step.group(),
                ending,
                state.step.isDrawn(),
                state.excused.contains(ending),
                why,
                state.firing.atNanos() < 0
                        ? OptionalLong.empty()
                        : OptionalLong.of(state.firing.atNanos()),
                state.step.position());
    }

    private void poll() {
        if (fireWhatHolds() && !isOver) {
            simulation.after(POLL_NANOS, this::poll);
        }
    }

    /** Returns whether a step still waits for its condition. */
    private boolean fireWhatHolds() {
        boolean waiting = false;
        for (StepState state : steps) {
            waiting |= stillWaits(state);
        }
        return waiting;
    }

    /** Fires the step if its condition holds, and returns whether it still waits for it. */
    private boolean stillWaits(StepState state) {
        if (state.triggered || !(state.step.trigger() instanceof StepTrigger.When when)) {
            return false;
        }
        if (conditions.holds(state.step.id(), when.condition())) {
            state.triggered = true;
            simulation.after(when.delayNanos(), () -> fire(state));
        }
        return !state.triggered;
    }

    private void fire(StepState state) {
        if (isOver) {
            return;
        }
        executor.begin(state.step, new StepProgress(state));
    }

    /** Keeps how a step goes on. */
    private final class StepProgress implements VerbExecutor.Progress {
        private final StepState state;

        StepProgress(StepState state) {
            this.state = state;
        }

        @Override
        public void began(String label, List<List<String>> sides) {
            state.firing = new Firing(sinceZeroNanos(), label, sides, false, -1);
            observer.stepFired(window(state));
        }

        @Override
        public void refused() {
            state.firing = state.firing.refused();
        }

        @Override
        public void complete() {
            if (state.completedAtNanos < 0) {
                state.completedAtNanos = sinceZeroNanos();
                // What is healed for the final reads was not over in the run.
                if (!isOver) {
                    observer.stepCompleted(window(state));
                }
                fireFollowers(state);
            }
        }

        @Override
        public void healed() {
            state.firing = state.firing.healedAt(sinceZeroNanos());
            if (!isOver) {
                observer.stepHealed(sinceZeroNanos(), window(state));
            }
        }

        @Override
        public void giveUp() {
            state.completedAtNanos = state.firing.atNanos();
            fireFollowers(state);
        }

        @Override
        public void missed(StepOutcome.Ending ending, String why) {
            state.misses.add(outcome(state, ending, why));
        }

        @Override
        public void awaits(StepOutcome.Ending ending, String otherwise) {
            state.otherwise = new Otherwise(ending, otherwise);
            state.progress = () -> "";
        }

        @Override
        public void reports(Supplier<String> progress) {
            state.progress = progress;
        }

        @Override
        public void heldBack(String why) {
            awaits(StepOutcome.Ending.HELD_BACK, why);
            if (why.isEmpty()) {
                halted.remove(state);
            } else if (state.firing.atNanos() >= 0) {
                halted.add(state);
            }
            if (!why.isEmpty()) {
                note("step " + state.step.id() + " waits: " + why);
            }
        }

        @Override
        public long atNanos() {
            return sinceZeroNanos();
        }

        @Override
        public void note(String text) {
            Timeline.this.note(text);
        }

        @Override
        public void remark(String text) {
            state.remark = text;
        }

        @Override
        public void check(Outcome outcome, String name, String detail) {
            Timeline.this.check(outcome, name, detail, detail, state.step.position());
        }
    }

    private void fireFollowers(StepState done) {
        for (StepState state : steps) {
            if (!state.triggered
                    && state.step.trigger() instanceof StepTrigger.After after
                    && isDone(after.stepId(), done)) {
                state.triggered = true;
                simulation.after(after.delayNanos(), () -> fire(state));
            }
        }
    }

    private boolean isDone(String idOrGroup, StepState latest) {
        if (latest.step.id().equals(idOrGroup)) {
            return true;
        }
        return latest.step.group().equals(idOrGroup)
                && steps.stream()
                        .filter(state -> state.step.group().equals(idOrGroup))
                        .allMatch(state -> state.completedAtNanos >= 0);
    }

    private FaultWindow window(StepState state) {
        long healed = state.firing.healedNanos();
        boolean outlastsHeal =
                healed >= 0 && (state.completedAtNanos < 0 || state.completedAtNanos > healed);
        return new FaultWindow(
                state.step.id(),
                Translation.action(state.step.verb()),
                state.firing.label(),
                state.firing.sides(),
                state.step.lasts(),
                state.firing.atNanos(),
                state.completedAtNanos < 0
                        ? OptionalLong.empty()
                        : OptionalLong.of(state.completedAtNanos),
                outlastsHeal ? OptionalLong.of(healed) : OptionalLong.empty());
    }
}
