package io.biplane.gateway.live;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.Tempo;
import io.biplane.gateway.lesson.LessonCommand;
import io.biplane.gateway.lesson.LessonPage;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.scenario.lesson.Act;
import io.biplane.scenario.lesson.Lesson;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Plays a lesson at full speed and without sockets, by the lines that a student would send. */
@NullMarked
public final class HeadlessLesson implements AutoCloseable {
    private final SessionPlan plan;
    private final Consumer<String> printer;
    private final BooleanSupplier interrupted;
    private final Queue<String> answers = new ArrayDeque<>();

    /** Replaced after a wrong answer that cannot be undone. */
    private SessionWorld world;

    /**
     * Boots the clusters of a plan whose scenario has a lesson.
     *
     * @param printer takes the text of each page
     */
    public HeadlessLesson(SessionPlan plan, Consumer<String> printer, BooleanSupplier interrupted) {
        this.plan = plan;
        this.printer = printer;
        this.interrupted = interrupted;
        this.world = boot(plan, answers);
    }

    private static SessionWorld boot(SessionPlan plan, Queue<String> answers) {
        SessionWorld world = new SessionWorld(plan, SourceUris.NONE, (_, _) -> Tempo.NONE);
        world.console().onOutput(output -> {
            if (output.isLast()) {
                answers.add(output.text());
            }
        });
        return world;
    }

    /**
     * Goes through the pages up to the recap, or to a step that cannot be completed.
     *
     * @return whether all steps went as the lesson expects, and the goals are reached after the
     *     answer, but neither before it nor after a wrong answer
     */
    public boolean play() {
        boolean isAsExpected = playSteps(printer);
        if (lesson().page().phase() != LessonPage.Phase.EXERCISE) {
            return false;
        }
        isAsExpected &= tryAnswers();
        return type(LessonCommand.NEXT, printer) && isAsExpected;
    }

    /** Returns whether they went as expected, and the exercise is open. */
    boolean playSteps(Consumer<String> pages) {
        boolean isAsExpected = true;
        String line = "\\lesson";
        do {
            if (!type(line, pages) || lesson().page().stop().isPresent()) {
                return false;
            }
            isAsExpected &= lesson().page().wentAsExpected();
            line = LessonCommand.NEXT;
        } while (lesson().page().phase() != LessonPage.Phase.EXERCISE);
        return isAsExpected;
    }

    private boolean tryAnswers() {
        Lesson.Exercise written = lesson().lesson().exercise();
        if (written.goals().isEmpty()
                || written.answer().isEmpty() && written.wrongAnswers().isEmpty()) {
            return true;
        }
        if (!check()
                || !expect(!isSolved(), "the goals are reached before the student does anything")) {
            return false;
        }
        boolean areRejected = true;
        int number = 0;
        for (Lesson.WrongAnswer wrong : written.wrongAnswers()) {
            printer.accept("\n== Wrong answer " + ++number + " ==");
            if (!attempt(wrong.acts()) || !check()) {
                return false;
            }
            areRejected &= isRejected(wrong, "wrong answer " + number);
            boolean isLast =
                    number == written.wrongAnswers().size() && written.answer().isEmpty();
            if (!isLast && !undo(wrong)) {
                return false;
            }
        }
        return (written.answer().isEmpty() || tryAnswer()) && areRejected;
    }

    private boolean isRejected(Lesson.WrongAnswer wrong, String name) {
        List<String> missed = exercise().goals().stream()
                .filter(goal -> !goal.reached().orElseThrow())
                .map(LessonPage.GoalState::label)
                .toList();
        return expect(!isSolved(), name + " reaches the goals")
                && wrong.misses().stream()
                        .allMatch(label -> expect(
                                missed.contains(label),
                                name + " reaches the goal '" + label + "'"));
    }

    private boolean undo(Lesson.WrongAnswer wrong) {
        if (wrong.undo().isPresent()) {
            return wrong.undo().get().isEmpty() || attempt(wrong.undo().get());
        }
        printer.accept("\nPlaying the steps again.");
        world.close();
        world = boot(plan, answers);
        playSteps(_ -> {});
        return lesson().page().phase() == LessonPage.Phase.EXERCISE;
    }

    private boolean tryAnswer() {
        printer.accept("\n== The worked answer ==");
        return type(LessonCommand.SOLVE, printer)
                && exercise().stop().isEmpty()
                && check()
                && expect(isSolved(), "the answer does not reach the goals");
    }

    private boolean expect(boolean holds, String otherwise) {
        if (!holds) {
            printer.accept("UNEXPECTED: " + otherwise);
        }
        return holds;
    }

    private boolean attempt(List<Act> acts) {
        world.simulation().after(0, () -> lesson().attempt(acts, (text, _) -> answers.add(text)));
        return await(printer) && exercise().stop().isEmpty();
    }

    private boolean check() {
        return type(LessonCommand.CHECK, printer);
    }

    private boolean isSolved() {
        return exercise().verdict() == LessonPage.Verdict.SOLVED;
    }

    SessionWorld world() {
        return world;
    }

    private LessonCommand lesson() {
        return world.lesson().orElseThrow();
    }

    private LessonPage.Exercise exercise() {
        return lesson().page().exercise().orElseThrow();
    }

    /** Returns false if the run ended before the answer. */
    boolean type(String line, Consumer<String> answered) {
        world.simulation().inbox().submit(Console.CHANNEL, line);
        world.simulation().inbox().drain();
        return await(answered);
    }

    private boolean await(Consumer<String> answered) {
        while (answers.isEmpty()) {
            if (interrupted.getAsBoolean() || !world.simulation().step()) {
                return false;
            }
        }
        answered.accept(answers.remove());
        return true;
    }

    @Override
    public void close() {
        world.close();
    }
}
