package io.biplane.gateway.lesson;

import io.biplane.gateway.console.ConsoleCommand.Answer;
import io.biplane.gateway.lesson.LessonPage.GoalState;
import io.biplane.gateway.lesson.LessonPage.Verdict;
import io.biplane.scenario.lesson.Act;
import io.biplane.scenario.lesson.Expected;
import io.biplane.scenario.lesson.Lesson;
import io.biplane.scenario.timeline.Condition;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** An exercise from its start: checks its goals against the cluster, as often as it is asked. */
final class ExerciseRun {
    private final Lesson.Exercise exercise;
    private final LessonSession session;
    private final List<StepRun> steps;
    private final Runnable onProgress;
    private final Measurement whole;

    /** The last period of each state that a goal is measured during. */
    private final Map<Condition, Measurement> periods = new LinkedHashMap<>();

    private List<GoalState> goals;
    private Verdict verdict = Verdict.UNCHECKED;
    private int checkCount;
    private Optional<String> stop = Optional.empty();

    /** The check or the answer, while its acts run. */
    private @Nullable StepRun running;

    /** @param onProgress called whenever {@link #state} changes */
    ExerciseRun(
            Lesson.Exercise exercise,
            LessonSession session,
            List<StepRun> steps,
            Runnable onProgress) {
        this.exercise = exercise;
        this.session = session;
        this.steps = steps;
        this.onProgress = onProgress;
        this.whole = new Measurement(session.watch());
        this.goals = exercise.goals().stream()
                .map(goal -> state(goal, Optional.empty()))
                .toList();
    }

    void onStateChange(String kind) {
        whole.onStateChange(kind);
        exercise.goals().forEach(goal -> goal.during().ifPresent(this::follow));
        periods.values().forEach(period -> period.onStateChange(kind));
        if (running != null) {
            running.onStateChange(kind);
        }
    }

    private void follow(Condition state) {
        Optional<Measurement> open =
                Optional.ofNullable(periods.get(state)).filter(period -> !period.isOver());
        if (!session.watch().run().holds(state)) {
            open.ifPresent(Measurement::end);
        } else if (open.isEmpty()) {
            periods.put(state, new Measurement(session.watch()));
        }
    }

    boolean isRunning() {
        return running != null;
    }

    /** A missed goal is an answer, and no error. */
    void check(Answer answer) {
        if (exercise.goals().isEmpty()) {
            answer.error("this exercise has no goal to check");
            return;
        }
        run(exercise.check(), check -> {
            List<StepRun> runs = Stream.concat(steps.stream(), Stream.of(check)).toList();
            goals = exercise.goals().stream()
                    .map(goal -> state(goal, Optional.of(read(goal, runs))))
                    .toList();
            boolean isSolved = stop.isEmpty()
                    && goals.stream().allMatch(goal -> goal.reached().orElseThrow());
            verdict = isSolved ? Verdict.SOLVED : Verdict.NOT_YET;
            checkCount++;
            onProgress.run();
            answer.last(PageText.ofCheck(state()));
        });
    }

    /** Carries out the worked answer. */
    void solve(Answer answer) {
        if (exercise.answer().isEmpty()) {
            answer.error("this exercise has no answer to run");
            return;
        }
        run(exercise.answer(), run -> {
            onProgress.run();
            answer.say(PageText.ofAnswer(state(), run.states()), stop.isPresent());
        });
    }

    /** Carries out acts as if a student had typed them. */
    void attempt(List<Act> acts, Answer answer) {
        run(acts, run -> {
            onProgress.run();
            answer.say(PageText.ofActs(run.states(), stop), stop.isPresent());
        });
    }

    private void run(List<Act> acts, Consumer<StepRun> then) {
        Runnable restorePace = session.runAt(exercise.speed());
        stop = Optional.empty();
        StepRun run = new StepRun(session, acts, one -> {
            if (!one.isOver()) {
                onProgress.run();
            } else if (one == running) {
                running = null;
                stop = one.stop();
                restorePace.run();
                then.accept(one);
            }
        });
        running = run;
        run.begin();
    }

    private Reading read(Lesson.Goal goal, List<StepRun> runs) {
        Lesson.Reveal reveal = goal.reveal();
        if (goal.during().isPresent()) {
            return goal.during()
                    .map(periods::get)
                    .map(period -> Reading.of(reveal.value(), session.watch(), period, runs))
                    .orElse(Reading.NO_DATA);
        }
        Measurement window = reveal.step() == Lesson.Reveal.WHOLE_EXERCISE
                ? whole
                : runs.get(reveal.step()).measurement();
        return Reading.of(reveal.value(), session.watch(), window, runs);
    }

    private static GoalState state(Lesson.Goal goal, Optional<Reading> reading) {
        Expected expected = goal.reveal().expected().orElseThrow();
        Optional<Boolean> reached = reading.map(one -> one.fits(expected));
        return new GoalState(
                goal.reveal().label(),
                reading.map(one -> one.describe(expected))
                        .orElse(expected.text())
                        .replaceFirst("^= ", "")
                        .replaceFirst("^>= ", "at least ")
                        .replaceFirst("^<= ", "at most "),
                reading.map(Reading::text),
                reached,
                reached.orElse(true) ? "" : goal.otherwise());
    }

    LessonPage.Exercise state() {
        return new LessonPage.Exercise(
                goals,
                verdict,
                checkCount,
                Optional.ofNullable(running).map(StepRun::states),
                stop,
                LessonPage.paragraphs(exercise.hint()),
                exercise.answer().stream().map(Act::describe).toList(),
                LessonPage.paragraphs(exercise.explanation()));
    }
}
