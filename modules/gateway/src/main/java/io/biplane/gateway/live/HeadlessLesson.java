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
     * Goes through the pages up to the exercise, or to a step that cannot be completed.
     *
     * @param printer takes the text of each page
     * @return whether all steps went as the lesson expects
     */
    public boolean play(Consumer<String> printer, BooleanSupplier interrupted) {
        Simulation simulation = world.simulation();
        boolean isAsExpected = true;
        String line = "\\lesson";
        do {
            simulation.inbox().submit(Console.CHANNEL, line);
            simulation.inbox().drain();
            while (answers.isEmpty()) {
                if (interrupted.getAsBoolean() || !simulation.step()) {
                    return false;
                }
            }
            printer.accept(answers.remove());
            isAsExpected &= lesson.page().wentAsExpected();
            line = LessonCommand.NEXT;
        } while (lesson.page().phase() != LessonPage.Phase.EXERCISE
                && lesson.page().stop().isEmpty());
        return isAsExpected;
    }

    @Override
    public void close() {
        world.close();
    }
}
