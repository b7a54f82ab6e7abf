package io.biplane.runner.live;

import io.biplane.scenario.lesson.LessonFile;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.ServiceLoader;

/**
 * Serves simulated clusters to people and real clients, and repeats what they did. Found as a
 * service ({@code META-INF/services}), so that commands without sockets load nothing of it.
 */
public interface LiveEngine {
    /**
     * Serves a cluster until its user has enough.
     *
     * @return false if one of the request's statements has failed
     * @throws CannotServe when what was asked for cannot be had
     */
    boolean demo(DemoRequest request, Terminal terminal);

    /**
     * Serves the clusters of a lesson, and the lesson in their console, until the user quits.
     *
     * @param request of its cluster, only the seed counts
     * @throws CannotServe when what was asked for cannot be had
     */
    void lesson(LessonFile lesson, DemoRequest request, Terminal terminal);

    /**
     * Plays the same lesson at full speed and prints its pages. No port is opened.
     *
     * @return whether all steps went as the lesson expects
     */
    boolean playLesson(LessonFile lesson, DemoRequest request, Terminal terminal);

    /** Whether a file is the recording of a session. */
    boolean isRecording(Path file);

    /**
     * Repeats a recorded session and shows what its console said.
     *
     * @param build of this process
     * @param view what is looked at, and how fast
     * @throws CannotServe when the file cannot be read
     * @throws io.biplane.kernel.trace.ReplayDiverged when the session takes another course
     */
    void replay(Path file, String build, ReplayView view, Terminal terminal);

    /**
     * Serves a scenario's cluster while a command runs.
     *
     * @return the command's exit code, or the result's if every commit is struck; empty if the user
     *     has interrupted it
     * @throws CannotServe when the cluster cannot be served, or the command cannot start
     * @throws IllegalStateException when the simulation has stopped
     */
    OptionalInt exec(ExecRequest request, Terminal terminal);

    /** The engine on the class path. */
    static Optional<LiveEngine> installed() {
        return ServiceLoader.load(LiveEngine.class).findFirst();
    }

    /** What a user asked for is not to be had; the message says why in his terms. */
    final class CannotServe extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public CannotServe(String message) {
            super(message, null, false, false);
        }
    }
}
