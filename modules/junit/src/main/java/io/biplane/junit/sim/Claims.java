package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;
import io.biplane.junit.seeds.SkippedVariant;

import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;

/** What a test says has to be true sometimes, over all its seeds. */
public final class Claims {
    private static final String TIME_PASSED = "time passed in this @BiplaneTest, as all that it"
            + " awaits is there at once: await something else, or call run(\"10s\")";

    /** Our choice. */
    private static final int UNCAUGHT_SEEDS_MAX = 10;

    /** By seed, the exceptions that escaped on threads of libraries. */
    private final Map<Long, Set<String>> uncaught = new ConcurrentSkipListMap<>();

    /** Whether it was true once, by claim. */
    private final Map<String, Boolean> seen = new ConcurrentSkipListMap<>();

    /** Variants that seeds have skipped, by label. */
    private final Map<String, SkippedVariant> skipped = new ConcurrentSkipListMap<>();

    /** Of one run. */
    private boolean hasAwaited;

    /** What {@link io.biplane.junit.sim.Expect#sometimes} does. */
    public static void sometimes(boolean condition, String claim) {
        RunningTest.here().claims().add(claim, condition);
    }

    /** Notes whether a claim is true this time. */
    public void add(String claim, boolean isTrue) {
        seen.merge(claim, isTrue, Boolean::logicalOr);
    }

    void noteAwait() {
        hasAwaited = true;
    }

    /**
     * Notes whether the test has let time pass in a run. What it awaits may be there at once with
     * one seed, and then another has to take time.
     *
     * @return the mistake, if it has not even waited for anything
     */
    public Optional<Throwable> noteTime(boolean hasPassed) {
        if (!hasPassed && !hasAwaited) {
            return Optional.of(new TestMistake("@BiplaneTest: the test lets no time pass, so"
                    + " nothing happened: call run(\"10s\") of an injected SimClock"));
        }
        add(TIME_PASSED, hasPassed);
        return Optional.empty();
    }

    /**
     * Takes those of one run.
     *
     * @param counts whether the run does; one that is skipped makes nothing true
     */
    public void addAll(Claims ofRun, boolean counts) {
        ofRun.seen.forEach((claim, isTrue) -> add(claim, isTrue && counts));
        ofRun.uncaught.forEach((seed, lines) -> lines.forEach(line -> noteUncaught(seed, line)));
    }

    void noteUncaught(long seed, String line) {
        uncaught.computeIfAbsent(seed, _ -> new ConcurrentSkipListSet<>()).add(line);
    }

    /** Lists the exceptions that escaped on threads of libraries, in the result and in the log. */
    public void publishUncaught(ExtensionContext context) {
        if (uncaught.isEmpty()) {
            return;
        }
        int more = uncaught.size() - UNCAUGHT_SEEDS_MAX;
        String text = uncaught.entrySet().stream()
                .limit(UNCAUGHT_SEEDS_MAX)
                .map(seed -> "seed " + seed.getKey() + ": " + String.join("; ", seed.getValue()))
                .collect(Collectors.joining(
                        "\n", "", more > 0 ? "\nand in " + more + " more seeds" : ""));
        context.publishReportEntry("biplane.uncaught", text);
        System.err.println(text);
    }

    /** Claims that were asked for and never true, in the order of their texts. */
    public List<String> neverTrue() {
        return seen.entrySet().stream()
                .filter(claim -> !claim.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Notes that a seed has skipped a variant. */
    public void add(SkippedVariant variant) {
        skipped.merge(variant.label(), variant, SkippedVariant::and);
    }

    /** The variants that so many seeds have skipped, in the order of their labels. */
    public List<SkippedVariant> skippedBy(int seedCount) {
        return skipped.values().stream()
                .filter(variant -> variant.times() == seedCount)
                .toList();
    }
}
