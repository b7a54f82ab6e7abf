package io.biplane.runner;

import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.canary.Planting;
import io.biplane.runner.driven.Driver;
import io.biplane.runner.sql.SqlLint;
import io.biplane.runner.topology.Conflicts;
import io.biplane.runner.topology.Survival;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The engine that simulates a cluster for each variant of a scenario. Each variant is a task for
 * the request's executor; they share nothing, so results are the same whether they run at the same
 * time or one after another.
 */
public final class BiplaneEngine implements ScenarioEngine {
    private final boolean isWireChecked;

    /** The engine of the command. */
    public BiplaneEngine() {
        this(false);
    }

    /**
     * An engine.
     *
     * @param isWireChecked whether hosts get what is read from messages' bytes instead of the
     *     messages; slower, with the same results
     */
    public BiplaneEngine(boolean isWireChecked) {
        this.isWireChecked = isWireChecked;
    }

    @Override
    public RunResult run(RunRequest request, RunObserver observer) {
        observer.runStarted(request.header());
        List<Scenario> scenarios = request.header().scenarios();
        InOrder inOrder = new InOrder(observer, scenarios.size());
        // The first variant that left no result: those behind it are not wanted any more.
        AtomicInteger crashed = new AtomicInteger(Integer.MAX_VALUE);
        List<FutureTask<Optional<VariantResult>>> tasks = new ArrayList<>();
        for (int i = 0; i < scenarios.size(); i++) {
            int index = i;
            FutureTask<Optional<VariantResult>> task =
                    new FutureTask<>(() -> runOne(request, index, inOrder, crashed));
            tasks.add(task);
            request.executor().execute(task);
        }
        List<VariantResult> results = results(tasks);
        return results.size() < scenarios.size()
                ? new RunResult(request.header(), results, RunVerdict.INTERRUPTED)
                : RunResult.of(request.header(), results);
    }

    @Override
    public List<Problem> problems(Scenario scenario) {
        return Stream.concat(
                        StepStatements.problems(scenario).stream(),
                        SqlLint.problems(scenario).stream())
                .toList();
    }

    @Override
    public List<Note> notes(Scenario scenario) {
        List<Note> notes =
                new ArrayList<>(new Survival(scenario, Translation.clusters(scenario)).notes());
        notes.addAll(new Conflicts(scenario).notes());
        return notes;
    }

    /**
     * Empty when it was not begun: the user had interrupted, or another had left no result, before
     * its turn.
     */
    private Optional<VariantResult> runOne(
            RunRequest request, int index, InOrder inOrder, AtomicInteger crashed) {
        try {
            boolean late = index > 0 && request.interrupted().getAsBoolean();
            if (late || crashed.get() < index) {
                return Optional.empty();
            }
            RunRequest own = request.interruptedBy(
                    () -> crashed.get() < index || request.interrupted().getAsBoolean());
            Scenario scenario = request.header().scenarios().get(index);
            return Optional.of(drive(own, scenario, driver(own), inOrder.of(index)));
        } catch (RuntimeException | Error failure) {
            if (resultsOf(failure).isEmpty()) {
                crashed.accumulateAndGet(index, Math::min);
            }
            throw failure;
        } finally {
            inOrder.over(index);
        }
    }

    private static Driver driver(RunRequest request) {
        if (request.canary().isPresent()) {
            return new Planting(request.canary().get());
        }
        return request.reseeding()
                .<Driver>map(reseeding -> run -> {
                    run.runUntil(Math.min(reseeding.atNanos(), run.scenario().horizonNanos()));
                    run.clusters().all().get(0).simulation().reseed(reseeding.seed());
                    Driver.TO_HORIZON.drive(run);
                })
                .orElse(Driver.TO_HORIZON);
    }

    /**
     * Runs one scenario of a request on the calling thread, led by somebody.
     *
     * @throws RunCrashed when an invariant broke, or the driver or the simulator threw
     */
    public VariantResult drive(
            RunRequest request, Scenario scenario, Driver driver, RunObserver observer) {
        try (VariantRun run = new VariantRun(
                request,
                new World.Plan(scenario, isWireChecked, driver.startsAtMidnight()),
                folder(request, scenario),
                observer)) {
            return run.run(driver);
        }
    }

    private static List<VariantResult> resultsOf(Throwable failure) {
        return failure instanceof RunCrashed crash ? crash.results() : List.of();
    }

    /**
     * Waits for all. Of several crashes the first that left no result is thrown, else the first, as
     * if they had run in turn.
     */
    private static List<VariantResult> results(List<FutureTask<Optional<VariantResult>>> tasks) {
        List<VariantResult> results = new ArrayList<>();
        List<Throwable> failures = new ArrayList<>();
        for (FutureTask<Optional<VariantResult>> task : tasks) {
            try {
                task.get().ifPresent(results::add);
            } catch (ExecutionException failed) {
                failures.add(failed.getCause());
                results.addAll(resultsOf(failed.getCause()));
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("stopped while variants ran", stopped);
            }
        }
        for (Throwable failure : failures) {
            if (failure instanceof Error error) {
                throw error;
            }
            if (resultsOf(failure).isEmpty()) {
                throw (RuntimeException) failure;
            }
        }
        if (!failures.isEmpty()) {
            RunCrashed first = ((RunCrashed) failures.get(0)).with(results);
            failures.stream().skip(1).forEach(first::addSuppressed);
            throw first;
        }
        return results;
    }

    /** The run's folder; one below it for each variant when there are several. */
    public static Optional<Path> folder(RunRequest request, Scenario scenario) {
        return request.header().scenarios().size() == 1
                ? request.folder()
                : request.folder()
                        .map(folder -> folder.resolve(scenario.variant().fileName()));
    }
}
