package io.biplane.gateway.lesson;

import static io.biplane.gateway.lesson.LessonPage.paragraphs;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.ConsoleCommand;
import io.biplane.gateway.lesson.LessonPage.Phase;
import io.biplane.gateway.lesson.LessonPage.Revealed;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.scenario.lesson.Act;
import io.biplane.scenario.lesson.Lesson;
import io.biplane.scenario.timeline.Amounts;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code \lesson}: shows a page of a lesson, moves between its pages, or checks its exercise.
 * Virtual time is paused between steps, so the values do not depend on how fast a student reads.
 */
public final class LessonCommand implements ConsoleCommand {
    public static final String NEXT = "\\lesson next";
    public static final String CHECK = "\\lesson check";
    public static final String SOLVE = "\\lesson solve";

    public static final String HELP = """
            \\lesson [next [N] | back]    show the page, go on with N as your guess, or go back
            \\lesson check | hint | answer | solve    the exercise; solve runs its answer\
            """;

    private static final Pattern GO_ON = Pattern.compile("next(?:\\s+(\\d{1,4}))?");

    private static final List<String> OF_EXERCISE = List.of("check", "hint", "answer", "solve");

    /** Runs before the first page, so that clients are connected and charts are not empty. */
    private static final long OPENING_NANOS = 5_000_000_000L;

    /**
     * From the end of a step to the earliest start of the next. A pause takes effect up to 20 ms of
     * real time late, which is 200 ms at a step's highest speed.
     */
    private static final long GAP_NANOS = 250_000_000L;

    /** A failover or failback, as a student or a step types it. */
    private static final Pattern SWITCH =
            Pattern.compile("\\\\(stream\\s|fault\\s+\\{?\\s*fail(over|back)\\b)");

    private final Lesson lesson;
    private final SessionWatch watch;
    private final LessonSession session;
    private final List<StepRun> runs = new ArrayList<>();

    /** The last page of each step that the student has left. Its size is the current step. */
    private final List<LessonPage> finished = new ArrayList<>();

    /** Index of the page that is shown: a step, then the exercise, then the recap. */
    private int shown;

    /** Of the current step. */
    private Phase phase = Phase.READING;

    private Optional<String> guess = Optional.empty();
    private List<Reading> readings = List.of();
    private long readyAtNanos = OPENING_NANOS + GAP_NANOS;

    /** Of the line that started the running step. */
    private @Nullable Answer pending;

    /** Null until the last step is left. */
    private @Nullable ExerciseRun exercise;

    private volatile LessonPage page;

    /** Opens the lesson. The session must be at its zero. */
    public LessonCommand(Lesson lesson, SessionWatch watch, Console console) {
        this.lesson = lesson;
        this.watch = watch;
        this.session = new LessonSession(watch, console);
        lesson.steps()
                .forEach(step -> runs.add(new StepRun(session, step.acts(), _ -> onProgress())));
        watch.run().simulation().trace().onStateChange(this::onEvent);
        session.time("pause");
        session.time("run " + Amounts.duration(OPENING_NANOS));
        this.page = stepPage();
        console.refuse(this::refusal);
        new IdlePause(watch.run().simulation(), console, this::isRunning).start();
    }

    public Lesson lesson() {
        return lesson;
    }

    /** Whether the steps are not over, so that the lesson decides when time runs. */
    public boolean controlsTime() {
        return exercise == null;
    }

    /** Carries out acts in the exercise, as if a student had typed them. */
    public void attempt(List<Act> acts, Answer answer) {
        Objects.requireNonNull(exercise).attempt(acts, answer);
    }

    private boolean isRunning() {
        return phase == Phase.RUNNING || exercise != null && exercise.isRunning();
    }

    /** A student's own failover would leave nothing for the lesson's to measure. */
    private Optional<String> refusal(String line) {
        return lesson.steps().stream()
                .skip(finished.size() + (phase == Phase.RESULT ? 1 : 0))
                .filter(step -> SWITCH.matcher(line.strip()).lookingAt()
                        && step.acts().stream()
                                .anyMatch(act -> SWITCH.matcher(act.describe()).lookingAt()))
                .findFirst()
                .map(step -> (phase == Phase.RUNNING
                                ? "a step is running"
                                : "time is paused between steps")
                        + ", and the lesson does this in its step '" + step.title()
                        + "'; go on with the lesson's own button, or type " + NEXT);
    }

    /** Any thread. */
    public LessonPage page() {
        return page;
    }

    @Override
    public String name() {
        return "lesson";
    }

    @Override
    public void perform(String rest, Answer answer) {
        Matcher next = GO_ON.matcher(rest);
        if (rest.isEmpty()) {
            answer.last(PageText.of(page));
        } else if (!next.matches() && !rest.equals("back") && !OF_EXERCISE.contains(rest)) {
            answer.error(HELP);
        } else if (isRunning()) {
            answer.error((exercise == null ? "step " + (shown + 1) : "the check or the answer")
                    + " is still running; if time is paused, type \\time resume");
        } else if (next.matches()) {
            next(Optional.ofNullable(next.group(1)).map(Integer::parseInt), answer);
        } else if (!rest.equals("back")) {
            exercise(rest, answer);
        } else if (shown == 0) {
            answer.error("this is the first page");
        } else {
            show(shown - 1, answer);
        }
    }

    private void exercise(String word, Answer answer) {
        if (exercise == null) {
            answer.error("the exercise comes after step " + runs.size() + "; type " + NEXT);
            return;
        }
        switch (word) {
            case "check" -> exercise.check(answer);
            case "solve" -> exercise.solve(answer);
            case "hint" -> answer.last(PageText.ofHint(exercise.state()));
            default -> answer.last(PageText.ofAnswer(exercise.state()));
        }
    }

    private void next(Optional<Integer> choice, Answer answer) {
        boolean isCurrentStep = exercise == null && shown == finished.size();
        boolean isUnrun = isCurrentStep && phase == Phase.READING;
        List<Lesson.Choice> choices = isUnrun
                ? step().question().map(Lesson.Question::choices).orElse(List.of())
                : List.of();
        if (choice.filter(number -> number < 1 || number > choices.size()).isPresent()) {
            answer.error(
                    choices.isEmpty()
                            ? "this page has no question; type " + NEXT
                            : "guess a number from 1 to " + choices.size());
        } else if (isUnrun && !step().acts().isEmpty()) {
            guess = choice.map(number -> choices.get(number - 1).label());
            start(answer);
        } else if (page.phase() == Phase.RECAP) {
            answer.error("this is the last page of the lesson; \\q quits");
        } else {
            if (isCurrentStep) {
                finishStep();
            }
            show(shown + 1, answer);
        }
    }

    private void start(Answer answer) {
        phase = Phase.RUNNING;
        pending = answer;
        if (step().speed() != 1) {
            session.time("x" + step().speed());
        }
        session.time("resume");
        long delayNanos = Math.max(0, readyAtNanos - watch.nowNanos());
        watch.run().simulation().after(delayNanos, run()::begin);
        refresh();
    }

    private void finishStep() {
        finished.add(stepPage());
        guess = Optional.empty();
        readings = List.of();
        phase = Phase.READING;
        if (finished.size() == runs.size()) {
            exercise = new ExerciseRun(lesson.exercise(), session, runs, this::refresh);
            session.time("resume");
        }
    }

    private void show(int index, Answer answer) {
        shown = index;
        refresh();
        answer.last(PageText.of(page));
    }

    private void refresh() {
        if (shown < finished.size()) {
            page = finished.get(shown);
        } else if (exercise == null) {
            page = stepPage();
        } else if (shown == runs.size()) {
            page = LessonPage.ofExercise(lesson, exercise.state());
        } else {
            page = LessonPage.ofRecap(lesson, exercise.state(), finished);
        }
    }

    private void onEvent(TraceEvent event) {
        if (!(event instanceof TraceEvent.StateChanged changed)) {
            return;
        }
        if (exercise != null) {
            exercise.onStateChange(changed.change().kind());
        } else if (phase == Phase.RUNNING) {
            run().onStateChange(changed.change().kind());
        }
    }

    private void onProgress() {
        Answer answer = pending;
        if (answer == null) {
            return;
        }
        if (!run().isOver()) {
            refresh();
            return;
        }
        pending = null;
        phase = Phase.RESULT;
        readyAtNanos = watch.nowNanos() + GAP_NANOS;
        readings = step().reveals().stream()
                .map(reveal -> Reading.of(
                        reveal.value(), watch, runs.get(reveal.step()).measurement(), runs))
                .toList();
        session.time("pause");
        if (step().speed() != 1) {
            session.time("x1");
        }
        refresh();
        answer.say(PageText.of(page), !page.wentAsExpected());
    }

    private Lesson.Step step() {
        return lesson.steps().get(finished.size());
    }

    private StepRun run() {
        return runs.get(finished.size());
    }

    private LessonPage stepPage() {
        StepRun run = run();
        List<Revealed> values = new ArrayList<>();
        for (int i = 0; i < readings.size(); i++) {
            Lesson.Reveal reveal = step().reveals().get(i);
            Reading reading = readings.get(i);
            values.add(new Revealed(
                    reveal.label(),
                    reading.text(),
                    reveal.expected().filter(one -> !reading.fits(one)).map(reading::describe)));
        }
        boolean concludes = phase == Phase.RESULT && LessonPage.isAsExpected(run.stop(), values);
        return new LessonPage(
                lesson.title(),
                finished.size() + 1,
                LessonPage.countOf(lesson),
                phase,
                step().title(),
                paragraphs(step().explanation()),
                step().question().map(this::prediction),
                run.states(),
                List.copyOf(values),
                concludes ? paragraphs(step().conclusion()) : List.of(),
                run.stop(),
                Optional.empty(),
                List.of());
    }

    private LessonPage.Prediction prediction(Lesson.Question question) {
        return new LessonPage.Prediction(
                question.text(),
                question.choices().stream().map(Lesson.Choice::label).toList(),
                guess,
                question.choices().stream()
                        .filter(choice ->
                                !readings.isEmpty() && readings.get(0).fits(choice.when()))
                        .map(Lesson.Choice::label)
                        .findFirst());
    }
}
