package io.biplane.search.blame;

import io.biplane.base.random.SimRandom;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunRequest.Reseeding;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.Moment;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Share;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.shrink.Judge;
import io.biplane.search.threads.VariantThreads;
import io.biplane.testbed.result.Inspection;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * Runs what would have become of a run, had other numbers been drawn from a moment on.
 *
 * @param written what the file says is to happen, by the seed that draws it
 * @param wanted the kind of failure that counts
 * @param isCutShort whether they may end at the horizon: what counts has ended the run before it
 * @param executor runs them
 * @param over polled between events: the budget has ended, or the user has had enough
 */
public record Futures(
        Judge judge,
        Rewritten written,
        FailureClass wanted,
        boolean isCutShort,
        Executor executor,
        BooleanSupplier over) {
    /**
     * What came of the futures of one moment.
     *
     * @param others the worst failure of each that failed, but not in the way that counts
     */
    record Tried(Moment moment, List<FailureClass> others) {}

    /**
     * Tries some. The same numbers are drawn from each moment on, so that moments are compared and
     * not luck.
     *
     * @param progress told how many are over, whenever one more is
     * @return empty when not one was tried to its end
     */
    Optional<Tried> from(long atNanos, int count, IntConsumer progress) {
        Queue<FutureTask<Optional<List<FailureClass>>>> tasks = new ArrayDeque<>();
        List<List<FailureClass>> tried = new ArrayList<>();
        Runnable takeFirst = () -> VariantThreads.result(tasks.remove()).ifPresent(failures -> {
            tried.add(failures);
            progress.accept(tried.size());
        });
        for (int i = 0; i < count; i++) {
            long seed = new SimRandom(written.seed(), "blame." + i).nextLong(Integer.MAX_VALUE);
            FutureTask<Optional<List<FailureClass>>> task =
                    new FutureTask<>(() -> failures(new Reseeding(atNanos, seed)));
            tasks.add(task);
            executor.execute(task);
            // With one job it is over by now, and is told before the next begins.
            if (tasks.element().isDone()) {
                takeFirst.run();
            }
        }
        while (!tasks.isEmpty()) {
            takeFirst.run();
        }
        int failed = (int)
                tried.stream().filter(failures -> failures.contains(wanted)).count();
        List<FailureClass> others = tried.stream()
                .filter(failures -> !failures.contains(wanted))
                .flatMap(failures -> failures.stream().limit(1))
                .filter(failure -> failure.kind() != FailureClass.Kind.ABSENCE)
                .toList();
        return tried.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Tried(new Moment(atNanos, new Share(failed, tried.size())), others));
    }

    private Optional<List<FailureClass>> failures(Reseeding reseeding) {
        if (over.getAsBoolean()) {
            return Optional.empty();
        }
        Scenario future = written.from(reseeding);
        RunRequest request = RunRequest.measuring(judge.header(future), over).reseeded(reseeding);
        return isCutShort
                ? crashes(request.inspecting(untilHorizon(future)))
                : SeedRun.measure(judge.engine(), request, RunObserver.NONE).map(SeedRun::failures);
    }

    /**
     * What ends a run at once is seen without its judgement: the recovery after the horizon and the
     * final reads take as long as all before.
     */
    private Optional<List<FailureClass>> crashes(RunRequest request) {
        try {
            judge.engine().run(request, RunObserver.NONE);
            return over.getAsBoolean() ? Optional.empty() : Optional.of(List.of());
        } catch (RunCrashed crash) {
            return Optional.of(SeedRun.of(0, crash).failures());
        }
    }

    /** Ends a run just before its horizon, so that nothing comes behind that. */
    private static Inspection untilHorizon(Scenario scenario) {
        return new Inspection(
                Long.MAX_VALUE, scenario.horizonNanos() - 1, (at, number, event) -> {});
    }
}
