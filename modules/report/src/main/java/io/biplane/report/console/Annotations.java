package io.biplane.report.console;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What was broken, as annotations of the scenario file's lines for a code host. The most relevant
 * come first, since few are shown: a run that did not come to its end, then what always has to
 * hold, steps, bounds, and what did not happen; of each what most runs broke.
 */
public final class Annotations {
    private static final Comparator<Found> MOST_RELEVANT_FIRST = Comparator.comparing(
                    (Found found) -> found.broken().kind())
            .thenComparingInt(found -> -found.details().size());

    private final String file;
    private final Map<Broken, List<String>> all = new LinkedHashMap<>();
    /** How many runs had each bound: a variant may lack it, and a seed leave it out. */
    private final Map<Broken, Integer> judged = new LinkedHashMap<>();

    /** What an expectation is; the gravest first. */
    private enum Kind {
        CRASH,
        CHECK,
        STEP,
        THRESHOLD,
        ABSENCE,
        UNDECIDED;

        static Kind of(CheckResult check) {
            return switch (check.kind()) {
                case INVARIANT, EXCEPTION, CRASH -> CRASH;
                case ALWAYS -> CHECK;
                case STEP -> STEP;
                case SOMETIMES -> ABSENCE;
            };
        }
    }

    /** An expectation, where it is written. */
    private record Broken(Kind kind, SourcePosition position, String text) {}

    /**
     * How it was broken.
     *
     * @param runs how many there were; of a bound, how many had it
     */
    private record Found(Broken broken, List<String> details, int runs) {
        Annotation alone() {
            return new Annotation(broken.position(), broken.text() + ": " + details.get(0));
        }

        /** Says enough to repeat the first. */
        Annotation counted() {
            return new Annotation(
                    broken.position(),
                    broken.text() + ": failed in " + details.size() + " of " + runs + " runs, "
                            + details.get(0));
        }
    }

    private Annotations(String file) {
        this.file = file;
    }

    /** Those of the files of one command, which share what a code host shows. */
    public static final class OfFiles {
        private final List<Ranked> all = new ArrayList<>();

        private record Ranked(Found found, Annotation annotation) {}

        /** One for each expectation that a variant broke, and for what leaves it inconclusive. */
        public void add(RunResult result) {
            for (VariantResult variant : result.variants()) {
                Annotations ofVariant = new Annotations(result.header().file());
                ofVariant.add(
                        variant.findings().checks(),
                        variant.findings().thresholds(),
                        named(variant.variant().label()));
                ofVariant.found(1).forEach(found -> all.add(new Ranked(found, found.alone())));
                if (variant.verdict() == RunVerdict.INCONCLUSIVE) {
                    addUndecided(variant, head(result.header().file()));
                }
            }
        }

        private void addUndecided(VariantResult variant, SourcePosition head) {
            String which = named(variant.variant().label());
            variant.findings().checks().stream()
                    .filter(check -> check.outcome() == Outcome.UNKNOWN)
                    .forEach(check -> addUndecided(
                            in(head.file(), check.position()),
                            which + check.name() + ": " + check.detail()));
            variant.findings().thresholds().stream()
                    .filter(bound -> bound.outcome() == Outcome.UNKNOWN)
                    .forEach(bound -> addUndecided(
                            in(head.file(), bound.threshold().position()),
                            which + bound.threshold().text() + ": " + bound.measured()));
            variant.findings().notes().forEach(note -> addUndecided(head, which + note));
        }

        private void addUndecided(SourcePosition position, String why) {
            Found found =
                    new Found(new Broken(Kind.UNDECIDED, position, "undecided"), List.of(why), 1);
            all.add(new Ranked(found, found.alone()));
        }

        /**
         * One for each expectation that was broken with some seeds, and one for those undecided.
         */
        public void add(Sweep sweep) {
            found(sweep).forEach(found -> all.add(new Ranked(found, found.counted())));
            List<SeedRun> open = sweep.runs().stream()
                    .filter(run -> run.ending() == SeedRun.Ending.INCONCLUSIVE)
                    .toList();
            if (!open.isEmpty()) {
                addUndecided(
                        head(sweep.header().file()),
                        open.size() + " of " + sweep.runs().size() + " seeds; to see why, run "
                                + sweep.replayCommand(open.get(0).seed()));
            }
        }

        /** All so far, the most relevant first. */
        public List<Annotation> sorted() {
            return all.stream()
                    .sorted(Comparator.comparing(Ranked::found, MOST_RELEVANT_FIRST))
                    .map(Ranked::annotation)
                    .toList();
        }
    }

    /**
     * One for each expectation of each file that was broken with some seeds.
     *
     * @param missed what the swarm fell short of, in words; each stands behind those, at the head
     *     of the file that it names, or of the first
     */
    public static List<Annotation> of(Swarm swarm, List<String> missed) {
        Stream<Annotation> diverged = swarm.diverged().stream()
                .limit(1)
                .map(run -> new Annotation(
                        head(run.file()), "seed " + run.seed() + " diverged in another process"));
        Stream<Annotation> broken = swarm.files().stream()
                .flatMap(file -> found(swarm.sweep(file)).stream())
                .sorted(MOST_RELEVANT_FIRST)
                .map(Found::counted);
        Stream<Annotation> absent =
                missed.stream().map(words -> new Annotation(head(fileOf(words, swarm)), words));
        return Stream.of(diverged, broken, absent).flatMap(some -> some).toList();
    }

    private static SourcePosition head(String file) {
        return new SourcePosition(file, 1, 1, "");
    }

    /** What a flag has set is shown at the head of the file that it was set in. */
    private static SourcePosition in(String file, SourcePosition position) {
        return position.file().equals(SourcePosition.COMMAND_LINE) ? head(file) : position;
    }

    private static String fileOf(String words, Swarm swarm) {
        return swarm.files().stream()
                .filter(file -> (words + " ").contains(" of " + file.path() + " ")
                        || words.contains(" in " + file.path() + " with seed "))
                .findFirst()
                .orElse(swarm.files().get(0))
                .path();
    }

    private static List<Found> found(Sweep sweep) {
        Annotations ofSweep = new Annotations(sweep.header().file());
        int runs = 0;
        for (SeedRun run : sweep.runs()) {
            String seed = "seed " + run.seed()
                    + sweep.header().flags()
                    + sweep.flagsOf(run.seed()) + ": ";
            runs += run.isStopped()
                    ? sweep.header().scenarios().size()
                    : run.variants().size();
            if (run.isStopped()) {
                Broken stop = new Broken(
                        Kind.CRASH,
                        head(sweep.header().file()),
                        run.failures().get(0).toString());
                ofSweep.add(stop, seed + run.crash());
                // A seed tells one stop, however many of its variants have stopped.
                ofSweep.judged.put(stop, sweep.runs().size());
            }
            for (SeedRun.Variant variant : run.variants()) {
                ofSweep.add(variant.checks(), variant.thresholds(), named(variant.label()) + seed);
            }
        }
        return ofSweep.found(runs);
    }

    private static String named(String variant) {
        return variant.isEmpty() ? "" : variant + ", ";
    }

    private List<Found> found(int runs) {
        return all.entrySet().stream()
                .map(entry -> new Found(
                        entry.getKey(),
                        entry.getValue(),
                        judged.getOrDefault(entry.getKey(), runs)))
                .toList();
    }

    private void add(List<CheckResult> checks, List<ThresholdResult> thresholds, String which) {
        // Of the firings of a repeated step the first stands for the run.
        Map<Broken, String> own = new LinkedHashMap<>();
        for (CheckResult check : checks) {
            if (check.outcome() == Outcome.BROKEN) {
                own.putIfAbsent(
                        new Broken(Kind.of(check), in(file, check.position()), check.name()),
                        check.detail());
            }
        }
        thresholds.stream()
                .map(this::boundOf)
                .distinct()
                .forEach(bound -> judged.merge(bound, 1, Integer::sum));
        for (ThresholdResult threshold : thresholds) {
            if (threshold.outcome() == Outcome.BROKEN) {
                own.putIfAbsent(boundOf(threshold), threshold.measured());
            }
        }
        own.forEach((broken, detail) -> add(broken, which + detail));
    }

    private Broken boundOf(ThresholdResult result) {
        return new Broken(
                Kind.THRESHOLD,
                in(file, result.threshold().position()),
                result.threshold().text());
    }

    private void add(Broken broken, String detail) {
        all.computeIfAbsent(broken, first -> new ArrayList<>()).add(detail);
    }
}
