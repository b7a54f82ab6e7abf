package io.biplane.search.blame;

import io.biplane.runner.api.RunObserver;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.shrink.Baseline;
import io.biplane.search.shrink.Failing;
import io.biplane.search.shrink.Judge;
import io.biplane.search.threads.VariantThreads;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Looks for a failed run's point of no return, and says how it goes. */
public final class Blaming {
    /**
     * How much later than the run a future may fail and count. Our choice: a lease runs out and is
     * taken by another in that time.
     */
    private static final long LATER_NANOS = 5_000_000_000L;

    /** Real time without a word, if a future is over by then. Our choice. */
    private static final long SILENCE_NANOS_MAX = 15_000_000_000L;

    private final CliEnvironment environment;
    private final Judge judge;

    /**
     * What it may take.
     *
     * @param moments to try
     * @param futures from each moment on
     * @param budgetNanos real time until the rest is left out
     * @param jobs futures tried at the same time
     */
    public record Means(int moments, int futures, long budgetNanos, int jobs) {}

    /** What was found, and whether all that was asked for was tried. */
    public record Found(Blame blame, boolean isWhole) {}

    public Blaming(CliEnvironment environment, Judge judge) {
        this.environment = environment;
        this.judge = judge;
    }

    /**
     * Does it all.
     *
     * @param source the scenario before its random values were chosen, if it is known
     * @param named what names the run behind {@code biplane replay}
     * @throws CommandFailure when there is no failure, or no time to try a single future
     */
    public Found run(
            Failing failing,
            Optional<ScenarioFile> source,
            Function<Variant, String> named,
            Optional<String> variant,
            Means means)
            throws InvalidScenario, IOException {
        long startedAt = environment.nanos().getAsLong();
        Baseline baseline = baseline(failing, variant, means);
        Scenario scenario = needed(baseline);
        Rewritten written = new Rewritten(
                scenario,
                source.map(ScenarioFile::withoutSplices),
                baseline.scenario().variant().label(),
                baseline.judged().fired());
        BooleanSupplier over = () -> environment.interruption().isRequested()
                || environment.nanos().getAsLong() - startedAt > means.budgetNanos();
        // An operation that was due within a bound's scope may be decided behind it.
        boolean isOfBound = baseline.failure().kind() == FailureClass.Kind.THRESHOLD;
        long endNanos = isOfBound ? scenario.horizonNanos() : baseline.endNanos();
        long horizonNanos = baseline.scenario().horizonNanos();
        Bisection bisection = new Bisection(endNanos, means.futures());
        boolean isCutShort = baseline.failure().kind().endsRun()
                && baseline.endNanos() < scenario.horizonNanos();
        SortedMap<FailureClass, Integer> others = new TreeMap<>();
        try (VariantThreads threads = VariantThreads.of(means.jobs())) {
            Futures futures = new Futures(
                    judge, written, baseline.failure(), isCutShort, threads.executor(), over);
            LongConsumer tryFrom =
                    atNanos -> tried(futures, atNanos, means, startedAt).ifPresent(tried -> {
                        bisection.add(tried.moment());
                        tried.others().forEach(other -> others.merge(other, 1, Integer::sum));
                    });
            bisection.search(means.moments(), isOfBound ? endNanos : horizonNanos, over, tryFrom);
        }
        boolean isWhole = !over.getAsBoolean();
        if (bisection.moments().size() < 2) {
            throw new CommandFailure(
                    environment.interruption().isRequested()
                            ? ExitCode.INTERRUPTED
                            : ExitCode.INCONCLUSIVE,
                    "no future was tried to its end; give it a larger --budget");
        }
        if (!isWhole && !environment.interruption().isRequested()) {
            say("the budget has ended before all futures were tried; give a larger --budget");
        }
        long failedNanos = Math.min(baseline.judged().endedAtNanos(), endNanos);
        Around around = Around.of(scenario, judge, bisection.turn(), failedNanos);
        return new Found(
                new Blame(
                        baseline.failure(),
                        bisection.moments(),
                        others,
                        bisection.turn(),
                        around,
                        replay(named.apply(baseline.scenario().variant()), bisection.turn()),
                        written.file().isEmpty(),
                        Optional.of(scenario.horizonNanos()).filter(at -> at < horizonNanos)),
                isWhole);
    }

    private Baseline baseline(Failing failing, Optional<String> variant, Means means)
            throws InvalidScenario, IOException {
        say("looking for the failure of " + failing.file().file() + " with seed "
                + failing.file().seed());
        Baseline baseline =
                Baseline.of(failing, variant, judge, environment.interruption()::isRequested);
        say(String.format(
                Locale.ROOT,
                "%s, after %.1f s; trying %d futures from each of %d moments on",
                baseline.what(),
                baseline.failedByNanos() / 1e9,
                means.futures(),
                means.moments()));
        return baseline;
    }

    /** The run as far as it matters; all of it where the failure does not come back without. */
    private Scenario needed(Baseline baseline) {
        return baseline.until(
                        Math.min(
                                baseline.scenario().horizonNanos(),
                                baseline.failedByNanos() + LATER_NANOS),
                        judge)
                .filter(shorter -> SeedRun.measure(
                                judge.engine(),
                                judge.header(shorter),
                                environment.interruption()::isRequested,
                                RunObserver.NONE)
                        .filter(run -> run.failures().contains(baseline.failure()))
                        .isPresent())
                .orElse(baseline.scenario());
    }

    private static String replay(String named, Bisection.Turn turn) {
        return String.format(
                Locale.ROOT,
                "biplane replay %s --step --from %.3fs --until %.3fs",
                named,
                turn.before().atNanos() / 1e9,
                turn.after().atNanos() / 1e9);
    }

    private void say(String text) {
        environment.tell(text);
    }

    /** The futures of one moment, with a row when they are over, and meanwhile if that is long. */
    private Optional<Futures.Tried> tried(
            Futures futures, long atNanos, Means means, long startedAt) {
        AtomicLong toldAt = new AtomicLong(environment.nanos().getAsLong());
        Optional<Futures.Tried> tried = futures.from(atNanos, means.futures(), done -> {
            long now = environment.nanos().getAsLong();
            if (done < means.futures() && now - toldAt.get() >= SILENCE_NANOS_MAX) {
                toldAt.set(now);
                progress(atNanos, done + " of " + means.futures() + " are tried", startedAt);
            }
        });
        tried.map(all -> all.moment().failed())
                .ifPresent(failed -> progress(
                        atNanos, failed.count() + " of " + failed.total() + " fail", startedAt));
        return tried;
    }

    private void progress(long atNanos, String what, long startedAt) {
        environment
                .err()
                .print(String.format(
                        Locale.ROOT,
                        "%6.1fs  from %.3fs on %s%n",
                        (environment.nanos().getAsLong() - startedAt) / 1e9,
                        atNanos / 1e9,
                        what));
        environment.err().flush();
    }
}
