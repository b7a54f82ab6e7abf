package io.biplane.junit;

import io.biplane.junit.instance.Framework;
import io.biplane.junit.instance.TestBody;
import io.biplane.junit.seeds.Found;
import io.biplane.junit.seeds.OmittedSteps;
import io.biplane.junit.seeds.OrphanedSeeds;
import io.biplane.junit.seeds.SharedBudget;
import io.biplane.junit.seeds.SkippedVariant;
import io.biplane.junit.shrink.Part;
import io.biplane.junit.sim.Claims;
import io.biplane.runner.swarm.SwarmRun;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/**
 * Runs all seeds of a test, those that failed before first, and keeps one of each kind of failure.
 */
final class Search {
    private static final double NANOS_PER_SECOND = 1e9;

    private final TestPlan plan;
    private final Claims claims = new Claims();
    /** Seeds of the corpus as it was before. */
    private final List<Long> kept;
    /** The seeds that have failed so far. */
    private final TreeMap<Long, Found> failed = new TreeMap<>();
    /** The {@link Found#group groups} of those. */
    private final Set<String> groups = new TreeSet<>();

    /** Those that each seed skips; known when all seeds have run, and none has failed. */
    private final List<SkippedVariant> skippedVariants = new ArrayList<>();

    private long startedAt;
    private boolean isTold;

    /**
     * @param claimed what the test's code says has to be true sometimes, whether it gets there or
     *     not
     */
    Search(TestPlan plan, List<String> claimed) {
        this.plan = plan;
        claimed.forEach(claim -> claims.add(claim, false));
        plan.scenario().bounds().forEach(claim -> claims.add(claim, false));
        this.kept = plan.only().isPresent() ? List.of() : plan.corpus().seeds();
    }

    TestPlan plan() {
        return plan;
    }

    Claims claims() {
        return claims;
    }

    List<Long> kept() {
        return kept;
    }

    /** The kind of failure that a seed showed; empty when it held, or has not run. */
    String kindOf(long seed) {
        return failed.containsKey(seed) ? failed.get(seed).kind() : "";
    }

    /**
     * One of each kind that no kept seed has shown, in the order in which they are kept; known bugs
     * and mistakes of the test are not, and come last.
     */
    List<Found> found() {
        Map<String, Found> kinds = new LinkedHashMap<>();
        failed.values()
                .forEach(one -> kinds.merge(one.group(), one, (first, next) -> first.again()));
        kept.stream()
                .filter(failed::containsKey)
                .forEach(seed -> kinds.remove(failed.get(seed).group()));
        return kinds.values().stream()
                .sorted(Comparator.comparing(one -> !one.isKept()))
                .toList();
    }

    List<SkippedVariant> skippedVariants() {
        return List.copyOf(skippedVariants);
    }

    /** A seed has had an invocation of its own. */
    void tell() {
        isTold = true;
    }

    /** Throws when seeds have failed and none had an invocation: the search was asked for alone. */
    void refuseUntold() {
        List<Found> untold = failed.values().stream()
                .filter(one -> !isTold && !one.isKnown())
                .toList();
        if (!untold.isEmpty()) {
            Found first = untold.get(0);
            throw failure(FailureText.replay(plan.test(), first.seed()) + "\nseed " + first.seed()
                    + ": " + first.kind() + "\nseeds that failed: " + untold.size()
                    + "; run the whole test to see their summaries");
        }
    }

    /** Whether its budget has ended, which what it found may use as well; never without one. */
    boolean isBudgetOver() {
        return System.nanoTime() - startedAt >= plan.budgetNanos();
    }

    /** Runs them; throws when together they show less than the test is there for. */
    void run(ExtensionContext context) {
        OrphanedSeeds.warn(plan.folders().corpus(), BiplaneTest.class, context);
        startedAt = System.nanoTime();
        FailedStart.refuseKnown(context);
        TestBody body = new TestBody(context);
        List<TrialResult> all;
        try (SharedBudget shared = new SharedBudget(context)) {
            all = results(body, shared, context);
        }
        long tookNanos = System.nanoTime() - startedAt;
        List<TrialResult> results =
                all.stream().filter(one -> isAskedFor(one.seed())).toList();
        List<TestAbortedException> skipped =
                results.stream().flatMap(one -> one.skipped().stream()).toList();
        context.publishReportEntry(
                "biplane.seeds",
                results.size() + " of " + plan.seeds()
                        + (skipped.isEmpty() ? "" : ", " + skipped.size() + " skipped"));
        claims.publishUncaught(context);
        if (plan.test().isApplication()) {
            context.publishReportEntry("biplane.times", body.times().perRun());
            // Not logged: Spring Boot leaves the JDK's logging without a handler.
            System.out.println(plan.test() + ", per run: " + body.times().perRun());
        }
        boolean isCutShort = results.size() < plan.seeds();
        if (isCutShort && !isBudgetOver()) {
            System.err.println(plan.test() + " ran " + results.size() + " of " + plan.seeds()
                    + " seeds within biplane.budget");
        } else if (isCutShort) {
            throw failure(String.format(
                    java.util.Locale.ROOT,
                    "ran out: the budget ended after %d of %d seeds (this machine runs %.2f per"
                            + " second); raise the budget, or use fewer seeds",
                    results.size(),
                    plan.seeds(),
                    results.size() / (tookNanos / NANOS_PER_SECOND)));
        }
        if (skipped.size() == results.size()) {
            throw skipped.get(0);
        }
        if (results.stream().noneMatch(TrialResult::isBroken)) {
            try {
                refuseWhatShowsNothing(results);
                missOmittedSteps(results.size(), context);
            } catch (AssertionFailedError little) {
                if (results.stream().anyMatch(one -> one.verdict() == SwarmRun.Verdict.RAN_OUT)) {
                    throw little;
                }
                if (isCutShort) {
                    throw new TestAbortedException(
                            "biplane.budget ended the search early; " + little.getMessage());
                }
                throw plan.test().isApplication() ? explained(little, body, context) : little;
            }
        }
    }

    /** Adds what the application did in one seed, which is often why nothing was tested. */
    private AssertionFailedError explained(
            AssertionFailedError vacuous, TestBody body, ExtensionContext context) {
        long seed = plan.firstSeed();
        Path folder = plan.folders().report(plan.test().ofPackage(), seed);
        Trial.Run run = SeedInvocation.reported(
                plan, new Trial(plan, body, new Claims()), seed, Part.WHOLE, folder);
        StringBuilder text = new StringBuilder(String.valueOf(vacuous.getMessage()));
        Framework.of(context)
                .forEach(one -> one.whyNothingCommits(context)
                        .ifPresent(why -> text.append("\n").append(why)));
        return failure(text + "\n\nSeed " + seed + ":" + run.connections() + "\n\nreport  "
                + folder.resolve("report.html") + "\n");
    }

    private void missOmittedSteps(int seedCount, ExtensionContext context) {
        OmittedSteps omitted = OmittedSteps.of(
                plan.file(), plan.scenario().swarmed(), plan.firstSeed(), seedCount);
        if (!omitted.steps().isEmpty()) {
            context.publishReportEntry("biplane.omitted", String.join(", ", omitted.steps()));
        }
        omitted.complaint().ifPresent(why -> {
            throw failure("vacuous: " + why);
        });
    }

    /** @param results of all seeds of the test, none of them broken */
    void refuseWhatShowsNothing(List<TrialResult> results) {
        skippedVariants.addAll(claims.skippedBy(results.size()));
        plan.knownBug().ifPresent(bug -> {
            throw failure("none of " + results.size() + " seeds shows the expected failure: "
                    + bug.value()
                    + "; remove @ExpectedToFail if the bug is fixed, or else "
                    + (plan.range().isPinned()
                            ? "remove @Seed to search for another seed"
                            : "use more seeds"));
        });
        List<String> never = claims.neverTrue();
        if (!never.isEmpty()) {
            throw failure("vacuous: with none of " + results.size() + " seeds "
                    + String.join(", and with none ", never));
        }
        if (results.stream().allMatch(one -> one.verdict() == SwarmRun.Verdict.VACUOUS)) {
            throw failure(
                    "vacuous: no seed had both an acknowledged operation and a fault that took"
                            + " effect; in a scenario without a load, a statement of the test must be"
                            + " answered in each variant");
        }
        results.stream()
                .filter(one -> one.verdict() == SwarmRun.Verdict.RAN_OUT)
                .findFirst()
                .ifPresent(one -> {
                    throw failure("ran out: with seed " + one.seed()
                            + " a check is undecided, " + one.detail() + "; see "
                            + FailureText.replay(plan.test(), one.seed()));
                });
    }

    private static AssertionFailedError failure(String text) {
        return new AssertionFailedError(text);
    }

    /** A kept seed may lie beyond: it counts for nothing that the test's seeds are to show. */
    private boolean isAskedFor(long seed) {
        return plan.firstSeed() <= seed && seed <= plan.lastSeed();
    }

    /** In the order of seeds, however many run at a time and whichever were kept. */
    private List<TrialResult> results(
            TestBody body, SharedBudget shared, ExtensionContext context) {
        ExecutorService threads =
                Executors.newFixedThreadPool(plan.folders().jobs(), Search::thread);
        Map<Long, Future<Optional<TrialResult>>> pending = new LinkedHashMap<>();
        try {
            long first = kept.isEmpty() ? plan.firstSeed() : kept.getFirst();
            pending.put(first, threads.submit(() -> firstResult(first, body, context)));
            if (plan.test().isApplication()) {
                // Alone, or other seeds would race with it for the static fields.
                pending.get(first).get();
            }
            LongStream.concat(
                            kept.stream().mapToLong(seed -> seed),
                            LongStream.rangeClosed(plan.firstSeed(), plan.lastSeed()))
                    .forEach(seed -> pending.computeIfAbsent(
                            seed,
                            _ -> threads.submit(() -> isLeftOut(seed, shared)
                                    ? Optional.empty()
                                    : Optional.of(run(seed, body, claims).result()))));
            List<TrialResult> results = new ArrayList<>();
            for (Future<Optional<TrialResult>> one : pending.values()) {
                Optional<TrialResult> result = one.get();
                result.ifPresent(results::add);
                result.ifPresent(own -> plan.publishDigest(own, context));
                result.filter(TrialResult::isBroken).ifPresent(own -> note(own, context));
            }
            results.sort(Comparator.comparingLong(TrialResult::seed));
            return results;
        } catch (ExecutionException ended) {
            if (ended.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) ended.getCause();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            String running = pending.keySet().stream()
                    .filter(seed -> !pending.get(seed).isDone())
                    .findFirst()
                    .map(seed -> "; seed " + seed + " was not over: "
                            + FailureText.replay(plan.test(), seed))
                    .orElse("");
            throw new IllegalStateException("stopped while seeds ran" + running, stopped);
        } finally {
            threads.shutdownNow();
        }
    }

    /** At once: a later seed may hang, or the process be killed. Kept seeds come first. */
    private void note(TrialResult broken, ExtensionContext context) {
        long seed = broken.seed();
        Found found =
                new Found(seed, broken.kind(), 1, plan.isKnownBug(broken), plan.keeps(broken));
        failed.put(seed, found);
        boolean isFirst = groups.add(found.group());
        if (kept.contains(seed)) {
            context.publishReportEntry(
                    "biplane.kept", "seed " + seed + " still fails: " + found.kind());
        } else if (isFirst && found.isKept()) {
            plan.corpus().keep(seed, found.kind());
        }
    }

    /**
     * An application's first run sets static fields, such as a random id, and so takes other random
     * values than its seed does later. If it fails, or digests are compared, it runs again. The
     * second run counts, unless only the first one fails.
     */
    private Optional<TrialResult> firstResult(long seed, TestBody body, ExtensionContext context) {
        boolean repeats = plan.test().isApplication() && TestPlan.wantsDigests(context);
        Trial.Run first = run(seed, body, repeats ? new Claims() : claims);
        FailedStart.refuse(plan, first, context);
        TrialResult cold = first.result();
        if (!repeats && !(plan.test().isApplication() && cold.isBroken())) {
            return Optional.of(cold);
        }
        TrialResult warm = run(seed, body, repeats ? claims : new Claims()).result();
        return Optional.of(cold.isBroken() && !warm.isBroken() ? cold : warm);
    }

    /** No budget stops a kept seed or the first one. The JVM's also spares the first new one. */
    private boolean isLeftOut(long seed, SharedBudget shared) {
        return !kept.contains(seed)
                && (seed > plan.firstSeed() && isBudgetOver()
                        || shared.isOver()
                                && LongStream.range(plan.firstSeed(), seed)
                                        .anyMatch(earlier -> !kept.contains(earlier)));
    }

    private Trial.Run run(long seed, TestBody body, Claims counted) {
        return new Trial(plan, body, isAskedFor(seed) ? counted : new Claims())
                .run(seed, Part.WHOLE, Optional.empty());
    }

    /** Whoever waits for the seeds may be ended by a time-out; they must not outlive it. */
    private static Thread thread(Runnable task) {
        Thread thread = new Thread(task, "biplane-seeds");
        thread.setDaemon(true);
        return thread;
    }
}
