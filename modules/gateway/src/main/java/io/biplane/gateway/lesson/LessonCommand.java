package io.biplane.gateway.lesson;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.ConsoleCommand;
import io.biplane.gateway.lesson.LessonPage.Phase;
import io.biplane.gateway.lesson.LessonPage.Revealed;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.scenario.lesson.Expected;
import io.biplane.scenario.lesson.Lesson;
import io.biplane.scenario.timeline.Amounts;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code \lesson}: shows the current page of a lesson, or goes on. Virtual time is paused between
 * steps, so the values do not depend on how fast a student reads.
 */
public final class LessonCommand implements ConsoleCommand {
    public static final String NEXT = "\\lesson next";

    public static final String HELP =
            "\\lesson [next [N]]    show the lesson's page, or go on with N as your guess";

    private static final Pattern GO_ON = Pattern.compile("next(?:\\s+(\\d{1,4}))?");

    /** Runs before the first page, so that clients are connected and charts are not empty. */
    private static final long OPENING_NANOS = 5_000_000_000L;

    /**
     * From the end of a step to the earliest start of the next. A pause takes effect up to 20 ms of
     * real time late, which is 200 ms at a step's highest speed.
     */
    private static final long GAP_NANOS = 250_000_000L;

    private final Lesson lesson;
    private final SessionWatch watch;
    private final Console console;
    private final List<StepRun> runs = new ArrayList<>();

    /** Of the current step; the number of steps for the exercise. */
    private int index;

    private Phase phase = Phase.READING;
    private Optional<String> guess = Optional.empty();
    private List<Reading> readings = List.of();
    private long readyAtNanos = OPENING_NANOS + GAP_NANOS;

    /** Of the line that started the running step. */
    private @Nullable Answer pending;

    private volatile LessonPage page;

    /** Opens the lesson. The session must be at its zero. */
    public LessonCommand(Lesson lesson, SessionWatch watch, Console console) {
        this.lesson = lesson;
        this.watch = watch;
        this.console = console;
        lesson.steps()
                .forEach(step ->
                        runs.add(new StepRun(watch, console, step.acts(), this::onProgress)));
        watch.run().simulation().trace().onStateChange(this::onEvent);
        time("pause");
        time("run " + Amounts.duration(OPENING_NANOS));
        this.page = stepPage();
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
        } else if (!next.matches()) {
            answer.error(HELP);
        } else if (phase == Phase.RUNNING) {
            answer.error("step " + (index + 1)
                    + " is still running; if time is paused, type \\time resume");
        } else if (phase == Phase.EXERCISE) {
            answer.error("the exercise is the last page of the lesson; \\q quits");
        } else {
            next(Optional.ofNullable(next.group(1)).map(Integer::parseInt), answer);
        }
    }

    private void next(Optional<Integer> choice, Answer answer) {
        List<Lesson.Choice> choices = step().question()
                .filter(any -> phase == Phase.READING)
                .map(Lesson.Question::choices)
                .orElse(List.of());
        if (choice.filter(number -> number < 1 || number > choices.size()).isPresent()) {
            answer.error(
                    choices.isEmpty()
                            ? "this page has no question; type " + NEXT
                            : "guess a number from 1 to " + choices.size());
        } else if (phase == Phase.READING && !step().acts().isEmpty()) {
            guess = choice.map(number -> choices.get(number - 1).label());
            start(answer);
        } else {
            turn();
            answer.last(PageText.of(page));
        }
    }

    private void start(Answer answer) {
        phase = Phase.RUNNING;
        pending = answer;
        if (step().speed() != 1) {
            time("x" + step().speed());
        }
        time("resume");
        long delayNanos = Math.max(0, readyAtNanos - watch.nowNanos());
        watch.run().simulation().after(delayNanos, runs.get(index)::begin);
        page = stepPage();
    }

    private void turn() {
        index++;
        guess = Optional.empty();
        readings = List.of();
        if (index < runs.size()) {
            phase = Phase.READING;
            page = stepPage();
            return;
        }
        phase = Phase.EXERCISE;
        time("resume");
        page = new LessonPage(
                lesson.title(),
                index + 1,
                index + 1,
                phase,
                "Exercise",
                paragraphs(lesson.exercise()),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    private void onEvent(TraceEvent event) {
        if (phase == Phase.RUNNING && event instanceof TraceEvent.StateChanged changed) {
            runs.get(index).onStateChange(changed.change().kind());
        }
    }

    private void onProgress() {
        Answer answer = pending;
        if (answer == null) {
            return;
        }
        if (!runs.get(index).isOver()) {
            page = stepPage();
            return;
        }
        pending = null;
        phase = Phase.RESULT;
        readyAtNanos = watch.nowNanos() + GAP_NANOS;
        readings = step().reveals().stream()
                .map(reveal -> Reading.of(reveal, watch.run(), runs))
                .toList();
        time("pause");
        if (step().speed() != 1) {
            time("x1");
        }
        page = stepPage();
        answer.say(PageText.of(page), !page.wentAsExpected());
    }

    private Lesson.Step step() {
        return lesson.steps().get(index);
    }

    private LessonPage stepPage() {
        StepRun run = runs.get(index);
        List<Revealed> values = new ArrayList<>();
        for (int i = 0; i < readings.size(); i++) {
            Lesson.Reveal reveal = step().reveals().get(i);
            Reading reading = readings.get(i);
            values.add(new Revealed(
                    reveal.label(),
                    reading.text(),
                    reveal.expected().filter(one -> !reading.fits(one)).map(Expected::text)));
        }
        boolean concludes = phase == Phase.RESULT && LessonPage.isAsExpected(run.stop(), values);
        return new LessonPage(
                lesson.title(),
                index + 1,
                runs.size() + 1,
                phase,
                step().title(),
                paragraphs(step().explanation()),
                step().question().map(this::prediction),
                run.states(),
                List.copyOf(values),
                concludes ? paragraphs(step().conclusion()) : List.of(),
                run.stop());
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

    private static List<String> paragraphs(String text) {
        return text.lines().filter(line -> !line.isBlank()).toList();
    }

    private void time(String words) {
        console.perform("\\time " + words, (text, isError) -> {});
    }
}
