package io.biplane.runner.sweep;

import io.biplane.runner.api.RunHeader;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One scenario with many seeds.
 *
 * @param header of the first seed's run; all others differ in what their seed draws
 * @param seeds what was asked for, as it is typed: {@code 1..200}
 * @param seedCount how many that are
 * @param runs what came to its end, ascending by seed; fewer than {@code seedCount} when the user
 *     interrupted, or runs were given up
 * @param inSwarm what only a swarm knows of its seeds
 */
public record Sweep(
        RunHeader header, String seeds, int seedCount, List<SeedRun> runs, InSwarm inSwarm) {
    /**
     * The worst first: by how it ended and what was broken, then by how long its clients had
     * nothing, then by seed.
     */
    private static final Comparator<SeedRun> WORST_FIRST = Comparator.comparing(SeedRun::ending)
            .reversed()
            .thenComparing(run -> run.failures().stream()
                    .findFirst()
                    .map(FailureClass::kind)
                    .orElse(FailureClass.Kind.ABSENCE))
            .thenComparing(SeedRun::outageNanos, Comparator.reverseOrder())
            .thenComparingLong(SeedRun::seed);

    /**
     * What a swarm adds.
     *
     * @param flags by seed, what its run has beside those of the header
     * @param givenUp seeds whose runs a budget of real time has ended, ascending
     * @param vacuous seeds whose runs have tried nothing, ascending
     * @param isOutOfBudget whether seeds that are missing are so for a budget of the swarm
     */
    public record InSwarm(
            Map<Long, List<String>> flags,
            List<Long> givenUp,
            List<Long> vacuous,
            boolean isOutOfBudget) {
        public static final InSwarm NONE =
                new InSwarm(new TreeMap<>(), List.of(), List.of(), false);

        public InSwarm {
            flags = Collections.unmodifiableMap(new TreeMap<>(flags));
            givenUp = List.copyOf(givenUp);
            vacuous = List.copyOf(vacuous);
        }
    }

    public Sweep {
        runs = runs.stream().sorted(Comparator.comparingLong(SeedRun::seed)).toList();
    }

    /** Of runs that their seeds alone tell apart. */
    public Sweep(RunHeader header, String seeds, int seedCount, List<SeedRun> runs) {
        this(header, seeds, seedCount, runs, InSwarm.NONE);
    }

    /** A seed's own flags, each behind a space. */
    public String flagsOf(long seed) {
        return inSwarm.flags().getOrDefault(seed, List.of()).stream()
                .map(flag -> " " + flag)
                .collect(Collectors.joining());
    }

    /** Whether seeds are missing that were not given up. */
    public boolean isPartial() {
        return runs.size() + inSwarm.givenUp().size() < seedCount;
    }

    /**
     * How it ended, in capitals: as its worst run, or {@code INTERRUPTED} if seeds are missing and
     * none of the others has failed. It has not passed if a budget has ended a run, or kept one
     * from beginning.
     */
    public String verdict() {
        boolean isInterrupted = isPartial() && !inSwarm.isOutOfBudget();
        return worst().map(SeedRun::ending)
                .filter(ending -> !isInterrupted || ending.compareTo(SeedRun.Ending.FAILED) >= 0)
                .map(ending -> ending == SeedRun.Ending.PASSED && runs.size() < seedCount
                        ? SeedRun.Ending.INCONCLUSIVE
                        : ending)
                .map(SeedRun.Ending::name)
                .orElse("INTERRUPTED");
    }

    /** How many runs ended so. */
    public Share share(SeedRun.Ending ending) {
        int count = (int) runs.stream().filter(run -> run.ending() == ending).count();
        return new Share(count, runs.size());
    }

    /** The run to look at first; empty when there is none. */
    public Optional<SeedRun> worst() {
        return runs.stream().min(WORST_FIRST);
    }

    /** What to type to see a seed's run in full. */
    public String replayCommand(long seed) {
        return header.command("replay", seed) + flagsOf(seed);
    }

    /**
     * What has stopped runs, the worst first. A variant that has stopped has no checks, bounds or
     * measures, and is not in {@link #variants}.
     */
    public List<VariantStatistics.OfExpectation> stops() {
        return stops(SeedRun::isStopped);
    }

    /** The same of the variant with a label. */
    public List<VariantStatistics.OfExpectation> stops(String label) {
        return stops(run -> run.stoppedVariants().contains(label));
    }

    private List<VariantStatistics.OfExpectation> stops(Predicate<SeedRun> isStopped) {
        Map<FailureClass, List<Long>> byFailure = new TreeMap<>();
        runs.stream()
                .filter(isStopped)
                .forEach(run -> byFailure
                        .computeIfAbsent(run.failures().get(0), failure -> new ArrayList<>())
                        .add(run.seed()));
        return byFailure.entrySet().stream()
                .map(stop -> new VariantStatistics.OfExpectation(
                        stop.getKey().toString(),
                        runs.size(),
                        stop.getValue(),
                        List.of(),
                        Optional.empty()))
                .toList();
    }

    /** One entry a variant, in file order. */
    public List<VariantStatistics> variants() {
        return header.scenarios().stream()
                .map(scenario -> VariantStatistics.of(scenario.variant().label(), runs))
                .toList();
    }
}
