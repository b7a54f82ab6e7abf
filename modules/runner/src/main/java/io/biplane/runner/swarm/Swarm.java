package io.biplane.runner.swarm;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Share;
import io.biplane.runner.sweep.Sweep;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Scenario files with many seeds: the result of {@code run --seeds}, {@code sweep} and
 * {@code swarm}. In the last, each seed had faults of its own.
 *
 * @param files in the order given
 * @param seeds what was asked for, as it is typed: {@code 1..200}
 * @param wanted runs that were asked for
 * @param runs those that began, by file and seed
 * @param canaries runs that had to fail
 * @param ending why no more runs were made
 */
public record Swarm(
        List<File> files,
        String seeds,
        int wanted,
        List<SwarmRun> runs,
        List<CanaryRun> canaries,
        Ending ending) {
    /**
     * The worst first: by verdict and what was broken, then those whose clients were not served
     * again, then by how long clients had nothing, then by seed.
     */
    private static final Comparator<SwarmRun> WORST_FIRST = Comparator.comparing(SwarmRun::verdict)
            .thenComparing(
                    run -> run.failure().map(FailureClass::kind).orElse(FailureClass.Kind.ABSENCE),
                    Comparator.reverseOrder())
            .thenComparing(run -> run.reach().recovery() == Reach.Recovery.NOT_SERVED)
            .thenComparingDouble(run -> run.run().map(SeedRun::outageNanos).orElse(0.0))
            .reversed()
            .thenComparingLong(SwarmRun::seed);

    /** Why a swarm has made no more runs. */
    public enum Ending {
        /** It has all that were wanted. */
        COMPLETE,
        /** Its time is used up, or enough runs are broken in the same way. */
        BUDGET,
        /** Its user has ended it, or a seed that draws what cannot happen. */
        INTERRUPTED
    }

    /**
     * A scenario file.
     *
     * @param path as the user gave it; in a sweep, followed by the flags of its value
     * @param header of one seed's run with all that the file says; the flags of a swarm are in it
     */
    public record File(String path, RunHeader header) {
        public File(RunHeader header) {
            this(header.file(), header);
        }

        /** What to type to see a run in full. */
        public String replayCommand(SwarmRun run) {
            return command("replay", run);
        }

        /** What to type to do something with a run. */
        public String command(String verb, SwarmRun run) {
            return String.join(
                    " ",
                    Stream.concat(Stream.of(header.command(verb, run.seed())), run.flags().stream())
                            .toList());
        }

        private List<String> verbs(Predicate<TimelineStep> isMeant) {
            return header.scenarios().stream()
                    .flatMap(scenario -> scenario.timeline().stream())
                    .filter(isMeant)
                    .map(step -> step.verb().name())
                    .toList();
        }
    }

    /**
     * How many runs of a file saw what has to happen sometimes. A single seed need not: it has a
     * part of the faults.
     *
     * @param what as the file has it, and the variant where the file compares
     * @param share runs in which it happened at least once
     */
    public record Sometimes(File file, String what, Share share) {}

    public Swarm {
        files = List.copyOf(files);
        List<String> order = files.stream().map(File::path).toList();
        runs = runs.stream()
                .sorted(Comparator.comparingInt((SwarmRun run) -> order.indexOf(run.file()))
                        .thenComparingLong(SwarmRun::seed))
                .toList();
        canaries = List.copyOf(canaries);
    }

    /** One that nothing has ended before its time. */
    public Swarm(
            List<File> files,
            String seeds,
            int wanted,
            List<SwarmRun> runs,
            List<CanaryRun> canaries) {
        this(files, seeds, wanted, runs, canaries, Ending.COMPLETE);
    }

    /** One of which no run has begun. */
    public static Swarm before(List<File> files, String seeds, int wanted) {
        return new Swarm(files, seeds, wanted, List.of(), List.of());
    }

    /** The same when its runs are over. */
    public Swarm with(List<SwarmRun> made, Ending why) {
        return new Swarm(files, seeds, wanted, made, canaries, why);
    }

    /** The same with runs that had to fail. */
    public Swarm with(List<CanaryRun> planted) {
        return new Swarm(files, seeds, wanted, runs, planted, ending);
    }

    /** How many runs were worth that. */
    public Share share(SwarmRun.Verdict verdict) {
        return new Share(
                (int) runs.stream().filter(run -> run.verdict() == verdict).count(), runs.size());
    }

    /** How many of the runs that another process made again took the same course there. */
    public Share repeated() {
        int same = (int) count(SwarmRun.Confirmation.SAME);
        return new Share(same, same + (int) count(SwarmRun.Confirmation.DIFFERENT));
    }

    private long count(SwarmRun.Confirmation confirmation) {
        return runs.stream().filter(run -> run.confirmation() == confirmation).count();
    }

    /** The runs to look at first. */
    public List<SwarmRun> worst(int count) {
        return runs.stream().sorted(WORST_FIRST).limit(count).toList();
    }

    /**
     * What sets some runs apart: the faults and points of {@code buggify} that took effect in each
     * of them and not in all others, with their share of all runs. Of a run that an invariant ended
     * that is not known; it is left out.
     */
    public Map<String, Share> sharedBy(List<SwarmRun> some) {
        List<Set<String>> all = traits(runs);
        List<Set<String>> own = traits(some);
        TreeMap<String, Share> shared = new TreeMap<>();
        for (String trait : own.isEmpty() ? List.<String>of() : own.get(0)) {
            int count = (int) all.stream().filter(each -> each.contains(trait)).count();
            if (count < all.size() && own.stream().allMatch(each -> each.contains(trait))) {
                shared.put(trait, new Share(count, all.size()));
            }
        }
        return shared;
    }

    private static List<Set<String>> traits(List<SwarmRun> runs) {
        return runs.stream()
                .filter(SwarmRun::isReachKnown)
                .map(SwarmRun::reach)
                .map(Reach::traits)
                .toList();
    }

    /** The file a run is of. */
    public File file(SwarmRun run) {
        return files.stream()
                .filter(file -> file.path().equals(run.file()))
                .findFirst()
                .orElseThrow();
    }

    /** What a file is called: by its name, or by its path where another has the same. */
    public String nameOf(File file) {
        return isNamedAlone(file) ? file.header().first().name() : file.path();
    }

    private boolean isNamedAlone(File file) {
        String name = file.header().first().name();
        return files.stream()
                        .filter(other -> other.header().first().name().equals(name))
                        .count()
                == 1;
    }

    /** The store in which a broken run is made again, below the swarm's folder. */
    public String storeOf(SwarmRun run) {
        File file = file(run);
        return "failures/" + (isNamedAlone(file) ? "" : files.indexOf(file) + 1 + "-")
                + file.header().first().name() + "-s" + run.seed();
    }

    /** The same as if that file had been the only one. */
    public Swarm only(File file) {
        return new Swarm(
                List.of(file),
                seeds,
                wanted / files.size(),
                runs.stream().filter(run -> run.file().equals(file.path())).toList(),
                List.of(),
                ending);
    }

    /** Runs that took another course in another process. */
    public List<SwarmRun> diverged() {
        return runs.stream()
                .filter(run -> run.confirmation() == SwarmRun.Confirmation.DIFFERENT)
                .toList();
    }

    /** How often each kind of fault that the files have took effect, by verb. */
    public Map<String, Integer> faults() {
        TreeMap<String, Integer> counts = new TreeMap<>();
        files.stream()
                .flatMap(file -> file.header().scenarios().stream())
                .flatMap(TriedFaults::faults)
                .forEach(step -> counts.put(step.verb().name(), 0));
        runs.forEach(run -> run.reach()
                .faults()
                .forEach((verb, count) -> counts.merge(verb, count, Integer::sum)));
        return counts;
    }

    /**
     * The steps that some runs had and that fired in none, each behind its file's
     * {@link #prefixOf}.
     */
    public List<String> neverFired() {
        return files.stream()
                .flatMap(file -> only(file).fired().entrySet().stream()
                        .filter(step -> step.getValue() == Reach.Firing.NEVER)
                        .map(step -> prefixOf(file) + step.getKey()))
                .sorted()
                .toList();
    }

    /**
     * The items of {@code decisions} that no draw took in any run that came to its end, likewise.
     */
    public List<String> neverTaken() {
        List<String> never = new ArrayList<>();
        for (File file : files) {
            only(file).runs.stream()
                    .filter(run -> run.run().filter(made -> !made.isStopped()).isPresent())
                    .map(run -> run.reach().untaken())
                    .reduce((some, others) ->
                            some.stream().filter(others::contains).toList())
                    .ifPresent(items -> items.forEach(item -> never.add(prefixOf(file) + item)));
        }
        return never;
    }

    /** Of a swarm of one file: the most that each step came to in the runs that had it. */
    Map<String, Reach.Firing> fired() {
        Map<String, Reach.Firing> most = new TreeMap<>();
        runs.forEach(run -> run.reach()
                .fired()
                .forEach((step, has) -> most.merge(step, has, Reach.Firing::or)));
        return most;
    }

    /** How many runs are of files that have a verb. */
    public int runsWith(String verb) {
        return files.stream()
                .filter(file -> file.verbs(step -> true).contains(verb))
                .mapToInt(file -> only(file).runs().size())
                .sum();
    }

    /** Which state changes the runs saw, and during which faults. */
    public ChangeCoverage changes() {
        Set<String> verbs = new TreeSet<>();
        files.forEach(
                file -> verbs.addAll(file.verbs(step -> step.verb().facts().fault())));
        return ChangeCoverage.of(verbs, runs);
    }

    /** How long clients had nothing, phase by phase. */
    public List<PhaseOutages> outages() {
        return PhaseOutages.of(runs);
    }

    /** What the runs did at each point of {@code buggify}; empty when none was active in any. */
    public List<BuggifyCoverage> buggified() {
        return BuggifyCoverage.of(runs);
    }

    /** Runs whose faults and conditions are those of earlier ones that reached something new. */
    public int exploring() {
        return (int) runs.stream().filter(run -> !run.drawsOf().isEmpty()).count();
    }

    /** Runs that were broken, by the worst thing in each; the worst class first. */
    public Map<FailureClass, List<SwarmRun>> failures() {
        TreeMap<FailureClass, List<SwarmRun>> classes = new TreeMap<>();
        runs.stream()
                .filter(run -> run.verdict() == SwarmRun.Verdict.BROKEN)
                .forEach(run -> run.failure()
                        .ifPresent(failure -> classes.computeIfAbsent(
                                        failure, first -> new ArrayList<>())
                                .add(run)));
        return classes;
    }

    /** What some runs have broken besides the worst thing in each, and how many of them have. */
    public static Map<FailureClass, Integer> alsoBroken(List<SwarmRun> some) {
        TreeMap<FailureClass, Integer> counts = new TreeMap<>();
        some.forEach(
                run -> run.lesserFailures().forEach(one -> counts.merge(one, 1, Integer::sum)));
        return counts;
    }

    /** Some of the runs, file by file. */
    public List<List<SwarmRun>> byFile(List<SwarmRun> some) {
        return files.stream()
                .map(file -> some.stream()
                        .filter(run -> run.file().equals(file.path()))
                        .toList())
                .filter(own -> !own.isEmpty())
                .toList();
    }

    /** What stands before something of one file: its name and a colon, if there are several. */
    public String prefixOf(File file) {
        return files.size() == 1 ? "" : nameOf(file) + ": ";
    }

    /**
     * What each file's {@code sometimes} came to over all its seeds. As in a single run, each
     * variant that it is about has to see it itself.
     */
    public List<Sometimes> sometimes() {
        List<Sometimes> all = new ArrayList<>();
        for (File file : files) {
            List<SwarmRun> ended = only(file).runs.stream()
                    .filter(run -> run.run().isPresent())
                    .toList();
            for (Scenario scenario : file.header().scenarios()) {
                String variant = scenario.variant().label();
                scenario.expectations().sometimes().stream()
                        .map(coverage -> sometimes(file, variant, coverage, ended))
                        .distinct()
                        .forEach(all::add);
            }
        }
        return all;
    }

    private static Sometimes sometimes(
            File file, String variant, Coverage coverage, List<SwarmRun> ended) {
        long count = ended.stream()
                .filter(run -> run.reach().hasSeen(variant, coverage.stateChange()))
                .count();
        // The way to a mark is one run, however many seeds take it.
        boolean isOfPast = ended.stream()
                .anyMatch(run -> run.reach().hadSeen(variant, coverage.stateChange()));
        return new Sometimes(
                file,
                coverage.label() + (variant.isEmpty() ? "" : " with " + variant),
                new Share((int) Math.max(count, isOfPast ? 1 : 0), ended.size()));
    }

    private static boolean saw(SwarmRun run, String stateChange) {
        return run.reach().changes().kinds().contains(stateChange);
    }

    /**
     * In how many runs a mechanism was reached.
     *
     * @param mechanism one of {@link #mechanisms}
     */
    public long reached(String mechanism) {
        return runs.stream()
                .filter(run -> run.reach().buggified().getOrDefault(mechanism, 0L) > 0
                        || Arrays.stream(Coverage.Word.values())
                                .anyMatch(word -> word.word().equals(mechanism)
                                        && saw(run, word.stateChange())))
                .count();
    }

    /** The words of {@code sometimes}, and the points of {@code buggify}. */
    public static List<String> mechanisms() {
        return Stream.concat(
                        Arrays.stream(Coverage.Word.values()).map(Coverage.Word::word),
                        Arrays.stream(BuggifyPoint.values()).map(BuggifyPoint::word))
                .toList();
    }

    /** The distributions of one file's runs, each of which counts by its own verdict. */
    public Sweep asRun(File file) {
        return sweep(file, Sweep.InSwarm.NONE);
    }

    /** The same with what a swarm says of them. */
    public Sweep sweep(File file) {
        Swarm own = only(file);
        Map<Long, List<String>> flags = new TreeMap<>();
        own.runs.forEach(run -> flags.put(run.seed(), run.flags()));
        List<Long> givenUp = own.seeds(run -> run.run().isEmpty());
        List<Long> vacuous = own.seeds(run -> run.verdict() == SwarmRun.Verdict.VACUOUS);
        return sweep(file, new Sweep.InSwarm(flags, givenUp, vacuous, ending == Ending.BUDGET));
    }

    private Sweep sweep(File file, Sweep.InSwarm inSwarm) {
        List<SeedRun> made =
                only(file).runs.stream().flatMap(run -> run.run().stream()).toList();
        return new Sweep(file.header(), seeds, wanted / files.size(), made, inSwarm);
    }

    private List<Long> seeds(Predicate<SwarmRun> isMeant) {
        return runs.stream().filter(isMeant).map(SwarmRun::seed).toList();
    }
}
