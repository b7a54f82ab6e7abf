package io.biplane.runner.api;

import io.biplane.testbed.detail.Following;
import io.biplane.testbed.result.Inspection;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * What the command asks of the engine.
 *
 * @param header scenarios to run
 * @param folder of the run; exists; the engine writes history, events and logs into it while it
 *     runs. Empty: only verdicts and measures are wanted, so nothing is written, and what only
 *     files and pictures need (single operations, messages, ticks) is neither kept nor in the
 *     result; trace and digest are the same
 * @param displayEveryNanos interval of the ticks an observer is told; those of results are a second
 *     apart
 * @param interrupted polled between events, by all threads; once true, the run ends with what it
 *     has
 * @param executor runs one task for each scenario; how many at once is its affair and has no
 *     influence on any result
 * @param inspection a close look, for a replay
 * @param messagesOf id or verb of the step whose messages are kept; empty: the first that fires
 * @param following whether single operations are followed through the layers
 * @param reseeding another future for the run, from an instant on
 * @param canary a violation that is planted; empty but for a run that has to fail
 */
public record RunRequest(
        RunHeader header,
        Optional<Path> folder,
        long displayEveryNanos,
        BooleanSupplier interrupted,
        Executor executor,
        Optional<Inspection> inspection,
        Optional<String> messagesOf,
        Following following,
        Optional<Reseeding> reseeding,
        Optional<Canary> canary) {
    /**
     * What is drawn from an instant on comes from another seed. The run is the same until then.
     *
     * @param atNanos since the run's zero
     */
    public record Reseeding(long atNanos, long seed) {}

    /** A request to run all scenarios one after another on the calling thread. */
    public RunRequest(
            RunHeader header, Path folder, long displayEveryNanos, BooleanSupplier interrupted) {
        this(
                header,
                Optional.of(folder),
                displayEveryNanos,
                interrupted,
                Runnable::run,
                Optional.empty(),
                Optional.empty(),
                Following.SLOWEST,
                Optional.empty(),
                Optional.empty());
    }

    /** A request for verdicts and measures alone; there are no ticks. */
    public static RunRequest measuring(RunHeader header, BooleanSupplier interrupted) {
        return new RunRequest(
                header,
                Optional.empty(),
                Long.MAX_VALUE,
                interrupted,
                Runnable::run,
                Optional.empty(),
                Optional.empty(),
                Following.OFF,
                Optional.empty(),
                Optional.empty());
    }

    /** The same with ticks for its observer, so many nanoseconds apart. */
    public RunRequest showingEvery(long nanos) {
        return new RunRequest(
                header,
                folder,
                nanos,
                interrupted,
                executor,
                inspection,
                messagesOf,
                following,
                reseeding,
                canary);
    }

    /** The same on threads of somebody's. */
    public RunRequest on(Executor other) {
        return new RunRequest(
                header,
                folder,
                displayEveryNanos,
                interrupted,
                other,
                inspection,
                messagesOf,
                following,
                reseeding,
                canary);
    }

    /** The same with a close look, which follows nothing else. */
    public RunRequest inspecting(Inspection look) {
        return new RunRequest(
                header,
                folder,
                displayEveryNanos,
                interrupted,
                executor,
                Optional.of(look),
                messagesOf,
                Following.OFF,
                reseeding,
                canary);
    }

    /** The same with other operations followed, or none. */
    public RunRequest following(Following other) {
        return new RunRequest(
                header,
                folder,
                displayEveryNanos,
                interrupted,
                executor,
                inspection,
                messagesOf,
                other,
                reseeding,
                canary);
    }

    /** The same with the messages of another step; empty: the first that fires. */
    public RunRequest keepingMessagesOf(Optional<String> step) {
        return new RunRequest(
                header,
                folder,
                displayEveryNanos,
                interrupted,
                executor,
                inspection,
                step,
                following,
                reseeding,
                canary);
    }

    /** The same, interrupted when {@code other} says so. */
    public RunRequest interruptedBy(BooleanSupplier other) {
        return new RunRequest(
                header,
                folder,
                displayEveryNanos,
                other,
                executor,
                inspection,
                messagesOf,
                following,
                reseeding,
                canary);
    }

    /** The same with another future. */
    public RunRequest reseeded(Reseeding other) {
        return new RunRequest(
                header,
                folder,
                displayEveryNanos,
                interrupted,
                executor,
                inspection,
                messagesOf,
                following,
                Optional.of(other),
                canary);
    }

    /** The same with a violation, which has to be found. */
    public RunRequest with(Canary planted) {
        return new RunRequest(
                header,
                folder,
                displayEveryNanos,
                interrupted,
                executor,
                inspection,
                messagesOf,
                following,
                reseeding,
                Optional.of(planted));
    }
}
