package io.biplane.gateway.live;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.Tempo;
import io.biplane.gateway.lesson.LessonCommand;
import io.biplane.gateway.lesson.LessonPage;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.kernel.sim.Simulation;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Plays a lesson at full speed and without sockets, by the lines that a student would send. */
@NullMarked
public final class HeadlessLesson implements AutoCloseable {
    private final SessionWorld world;
    private final LessonCommand lesson;
    private final Queue<String> answers = new ArrayDeque<>();

    /** Boots the clusters of a plan whose scenario has a lesson. */
    public HeadlessLesson(SessionPlan plan) {
        this.world = new SessionWorld(plan, SourceUris.NONE, (watch, homes) -> Tempo.NONE);
        this.lesson = world.lesson().orElseThrow();
        world.console().onOutput(output -> {
            if (output.isLast()) {
                answers.add(output.text());
            }
        });
    }

    /**
     * Goes through the pages up to the recap, or to a step that cannot be completed. If the
     * exercise has goals and an answer, it checks the goals before and after the answer.
     *
     * @param printer takes the text of each page
     * @return whether all steps went as the lesson expects, and the goals are reached after the
     *     answer but not before
     */
    public boolean play(Consumer<String> printer, BooleanSupplier interrupted) {
        Predicate<String> type = line -> type(line, printer, interrupted);
        boolean isAsExpected = true;
        String line = "\\lesson";
        do {
            if (!type.test(line) || lesson.page().stop().isPresent()) {
                return false;
            }
            isAsExpected &= lesson.page().wentAsExpected();
            if (lesson.page().phase() == LessonPage.Phase.EXERCISE) {
                isAsExpected &= tryAnswer(type, printer);
            }
            line = LessonCommand.NEXT;
        } while (lesson.page().phase() != LessonPage.Phase.RECAP);
        return isAsExpected;
    }

    private boolean tryAnswer(Predicate<String> type, Consumer<String> printer) {
        if (exercise().goals().isEmpty() || exercise().answer().isEmpty()) {
            return true;
        }
        if (!type.test(LessonCommand.CHECK)) {
            return false;
        }
        if (exercise().verdict() == LessonPage.Verdict.SOLVED) {
            printer.accept("UNEXPECTED: the goals are reached before the student does anything");
            return false;
        }
        if (!type.test(LessonCommand.SOLVE)
                || exercise().stop().isPresent()
                || !type.test(LessonCommand.CHECK)) {
            return false;
        }
        boolean isSolved = exercise().verdict() == LessonPage.Verdict.SOLVED;
        if (!isSolved) {
            printer.accept("UNEXPECTED: the answer does not reach the goals");
        }
        return isSolved;
    }

    private LessonPage.Exercise exercise() {
        return lesson.page().exercise().orElseThrow();
    }

    /** Returns false if the run ended before the answer. */
    private boolean type(String line, Consumer<String> printer, BooleanSupplier interrupted) {
        Simulation simulation = world.simulation();
        simulation.inbox().submit(Console.CHANNEL, line);
        simulation.inbox().drain();
        while (answers.isEmpty()) {
            if (interrupted.getAsBoolean() || !simulation.step()) {
                return false;
            }
        }
        printer.accept(answers.remove());
        return true;
    }

    @Override
    public void close() {
        world.close();
    }
}
