package io.biplane.search.swarm;

import io.biplane.clustered.lease.Leases;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.model.Lineage;
import io.biplane.search.threads.VariantThreads;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Threads that run seeds, several at the same time.
 *
 * @param engine simulates; used by several threads at once
 * @param isOver polled by all threads: the user interrupted, or the whole budget has ended. Then
 *     running seeds are given up and no other begins
 * @param nanos wall-clock nanoseconds
 * @param seedBudgetNanos for one run
 * @param isLate whether it is over because the whole budget has ended: what a run has broken stands
 *     then
 */
public record Workers(
        ScenarioEngine engine,
        BooleanSupplier isOver,
        LongSupplier nanos,
        long seedBudgetNanos,
        BooleanSupplier isLate) {
    /** Holder of what this process makes. */
    private static final String HERE = "coordinator";

    public Workers(
            ScenarioEngine engine,
            BooleanSupplier isOver,
            LongSupplier nanos,
            long seedBudgetNanos) {
        this(engine, isOver, nanos, seedBudgetNanos, () -> false);
    }

    /**
     * A run to make.
     *
     * @param drawsOf what it has of other seeds
     */
    public record Job(String file, long seed, Lineage drawsOf, HeaderOf header) {}

    /** Makes what is known of a run before it begins. */
    @FunctionalInterface
    public interface HeaderOf {
        RunHeader make() throws InvalidScenario;
    }

    /** A seed draws what cannot happen: a mistake of its file. */
    public static final class ImpossibleDraw extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ImpossibleDraw(Job job, InvalidScenario drawn) {
            super(
                    job.file() + " with seed " + job.seed() + " chooses an impossible value: "
                            + drawn.problems().get(0).message(),
                    drawn);
        }
    }

    /** Time in which a run could work: not that in which its process was stopped. */
    private static final class Stopwatch {
        /** Our choice: a run that works asks many times a second. */
        private static final long BETWEEN_READINGS_NANOS_MAX = 2_000_000_000L;

        private final LongSupplier nanos;
        private long readAtNanos;
        private long spentNanos;

        Stopwatch(LongSupplier nanos) {
            this.nanos = nanos;
            this.readAtNanos = nanos.getAsLong();
        }

        synchronized long read() {
            long now = nanos.getAsLong();
            spentNanos += Math.min(now - readAtNanos, BETWEEN_READINGS_NANOS_MAX);
            readAtNanos = now;
            return spentNanos;
        }
    }

    /** The same, with another reason for which all is over. */
    Workers until(BooleanSupplier isEnded) {
        BooleanSupplier either = () -> isEnded.getAsBoolean() || isOver.getAsBoolean();
        return new Workers(engine, either, nanos, seedBudgetNanos, isLate);
    }

    /**
     * Makes the runs that nobody else does, in order as far as there are threads, until all are
     * over.
     *
     * @param jobs the run of each number that can be leased
     * @param leases who has which of them
     * @param settle told of each run that was made here, by the thread that made it
     */
    public void run(
            IntFunction<Job> jobs, Leases leases, int threadCount, Consumer<SwarmRun> settle) {
        List<FutureTask<Void>> tasks = new ArrayList<>();
        // A thread that fails keeps its lease, for which the others would wait for ever.
        AtomicBoolean hasFailed = new AtomicBoolean();
        Workers together = until(hasFailed::get);
        try (VariantThreads threads = VariantThreads.of(threadCount)) {
            for (int thread = 0; thread < threadCount; thread++) {
                FutureTask<Void> task = new FutureTask<>(() -> {
                    boolean isDone = false;
                    try {
                        together.work(jobs, leases, settle);
                        isDone = true;
                    } finally {
                        hasFailed.compareAndSet(false, !isDone);
                    }
                    return null;
                });
                tasks.add(task);
                threads.executor().execute(task);
            }
            // Another thread may be confirming a failure, which must not be lost.
            tasks.forEach(Workers::awaitEnd);
            tasks.forEach(Workers::await);
        }
    }

    private void work(IntFunction<Job> jobs, Leases leases, Consumer<SwarmRun> settle)
            throws InterruptedException {
        OptionalInt next = leases.await(HERE, isOver);
        while (next.isPresent()) {
            int job = next.getAsInt();
            Optional<SwarmRun> run = one(jobs.apply(job));
            if (run.isPresent() && leases.end(job)) {
                settle.accept(run.get());
            }
            next = leases.await(HERE, isOver);
        }
    }

    /** Empty when all is over. */
    public Optional<SwarmRun> one(Job job) {
        return made(job).map(run -> run.drawnBy(job.drawsOf()));
    }

    private Optional<SwarmRun> made(Job job) {
        if (isOver.getAsBoolean()) {
            return Optional.empty();
        }
        Stopwatch spent = new Stopwatch(nanos);
        BooleanSupplier isStopped = () -> isOver.getAsBoolean() || spent.read() > seedBudgetNanos;
        RunHeader header = headerOf(job);
        try {
            RunResult result =
                    engine.run(RunRequest.measuring(header, isStopped), RunObserver.NONE);
            if (result.verdict() != RunVerdict.INTERRUPTED) {
                return Optional.of(SwarmRun.of(job.file(), result));
            }
            return Optional.of(cutShort(job, result))
                    .filter(run -> !isOver.getAsBoolean()
                            || isLate.getAsBoolean() && run.verdict() == SwarmRun.Verdict.BROKEN);
        } catch (RunCrashed crash) {
            return Optional.of(SwarmRun.of(job.file(), header, crash));
        } catch (RuntimeException failure) {
            // Outside any event: setting a variant up, or judging it.
            RunCrashed crash = new RunCrashed(header.first().variant(), 0, 0, failure);
            return Optional.of(SwarmRun.of(job.file(), header, crash));
        }
    }

    /** Under a budget not all seeds are checked beforehand. */
    private static RunHeader headerOf(Job job) {
        try {
            return job.header().make();
        } catch (InvalidScenario drawn) {
            throw new ImpossibleDraw(job, drawn);
        }
    }

    /** Why a run cannot be made, for one that is left to a worker; empty when it can. */
    public static Optional<ImpossibleDraw> impossible(Job job) {
        try {
            headerOf(job);
            return Optional.empty();
        } catch (ImpossibleDraw drawn) {
            return Optional.of(drawn);
        }
    }

    /** What a variant has broken stands, though the budget ended in a later one. */
    private static SwarmRun cutShort(Job job, RunResult result) {
        RunResult finished = RunResult.of(
                result.header(),
                result.variants().stream()
                        .takeWhile(variant -> variant.verdict() != RunVerdict.INTERRUPTED)
                        .toList());
        return finished.verdict() == RunVerdict.FAILED
                ? SwarmRun.of(job.file(), finished)
                : SwarmRun.ranOut(job.file(), job.seed());
    }

    private static void awaitEnd(FutureTask<Void> task) {
        try {
            task.get();
        } catch (ExecutionException failed) {
            // Thrown when all have ended.
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static void await(FutureTask<Void> task) {
        try {
            task.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            if (failed.getCause() instanceof RuntimeException known) {
                throw known;
            }
            throw new IllegalStateException("a run ended without a result", failed.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while seeds ran", stopped);
        }
    }
}
