package io.biplane.bench.mutants;

import io.biplane.runner.sweep.FailureClass;
import io.biplane.search.seeds.SeedList;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * Looks for planted bugs. Used by several threads, each with a warm process that gets one bug after
 * another; a bug that adds a method or a field has a process of its own.
 */
final class Hunt implements AutoCloseable {
    private final Sources sources;
    private final String classPath;
    private final Path folder;
    private final SeedList seeds;
    private final Budget budget;
    private final ArrayDeque<SeedProcess> idle = new ArrayDeque<>();
    private final Set<SeedProcess> all = ConcurrentHashMap.newKeySet();
    /** What seeds break as the sources are, by scenario and seed; most of them nothing. */
    private final Map<String, List<String>> unplanted = new ConcurrentSkipListMap<>();

    /**
     * What bugs are planted in.
     *
     * @param classPath what was built from the sources
     * @param folder gets a folder a bug: its changed sources and their classes
     */
    record Build(Sources sources, String classPath, Path folder) {}

    /**
     * Processor time that each bug has.
     *
     * @param shrinkNanos empty: what is found is not shrunk
     */
    record Budget(long searchNanos, OptionalLong shrinkNanos) {}

    Hunt(Build build, SeedList seeds, Budget budget) {
        this.sources = build.sources();
        this.classPath = build.classPath();
        this.folder = build.folder().toAbsolutePath();
        this.seeds = seeds;
        this.budget = budget;
    }

    /**
     * Runs seeds until the bug is found, or the budget ends; then shrinks the run that found it.
     */
    Finding search(PlantedBug bug) throws IOException {
        Path own = Files.createDirectories(folder.resolve(bug.name()));
        List<String> errors = Sources.compile(sources.changed(bug.changes()), own, classPath);
        if (!errors.isEmpty()) {
            throw new IOException(bug.name() + " does not compile: " + errors.get(0));
        }
        SeedProcess warm = take();
        try {
            if (unplanted.isEmpty()) {
                // The first process learns to run here, at no bug's expense.
                isBrokenAnyway(warm, bug, seeds.seeds().get(0));
            }
            return search(bug, warm);
        } finally {
            giveBack(warm);
        }
    }

    /** A seed that proves nothing is passed over: the search goes on behind it. */
    private Finding search(PlantedBug bug, SeedProcess warm) throws IOException {
        List<SeedLine> lines = new ArrayList<>();
        long spentNanos = 0;
        while (lines.size() < seeds.seeds().size() && spentNanos < budget.searchNanos()) {
            String left = seeds.seeds().stream()
                    .skip(lines.size())
                    .map(String::valueOf)
                    .collect(Collectors.joining(","));
            Seeds.Job job = job(kindOf(bug), bug, left, budget.searchNanos() - spentNanos);
            List<SeedLine> more = SeedLine.in(planted(job, warm));
            for (SeedLine line : more) {
                lines.add(line.after(spentNanos));
            }
            if (more.stream().noneMatch(SeedLine::isFound)) {
                break;
            }
            Optional<Finding> proven =
                    proven(bug, Finding.of(bug, budget.searchNanos(), lines), warm);
            if (proven.isPresent()) {
                return proven.get();
            }
            spentNanos = lines.get(lines.size() - 1).processorNanos();
        }
        return Finding.of(bug, budget.searchNanos(), lines).withoutProof();
    }

    /**
     * The finding, shrunk if that is wanted; empty when it is not what the bug is for; and when its
     * seed breaks without the bug too, or the small file does in the same way: a bug may only have
     * led the run to a fault that was there.
     */
    private Optional<Finding> proven(PlantedBug bug, Finding finding, SeedProcess warm)
            throws IOException {
        Finding.Caught caught = finding.caught();
        if (bug.aim().filter(aim -> !aim.firesIn(finding)).isPresent()
                || isBrokenAnyway(warm, bug, caught.seed())) {
            return Optional.empty();
        }
        if (budget.shrinkNanos().isEmpty()
                || Seeds.BUILT_IN.containsKey(bug.scenario())
                || !bug.isDrawn()
                || caught.worst().startsWith(Seeds.word(FailureClass.Kind.ABSENCE))) {
            return Optional.of(finding);
        }
        String seed = String.valueOf(caught.seed());
        Seeds.Job job = job(Seeds.Kind.SHRINK, bug, seed, budget.shrinkNanos().getAsLong());
        Shrunk shrunk = planted(job, warm).stream()
                .filter(line -> line.startsWith(Seeds.SHRUNK))
                .map(line -> Shrunk.parse(line.substring(Seeds.SHRUNK.length())))
                .findFirst()
                .orElseThrow();
        if (!failures(Seeds.Kind.WRITTEN, job.small().toString(), seed, warm)
                .contains(caught.worst())) {
            return Optional.of(finding.with(shrunk));
        }
        // A bound need not hold of a part of its file; anything else is a fault of its own.
        if (!caught.worst().startsWith(Seeds.word(FailureClass.Kind.THRESHOLD))) {
            Path kept = job.small().resolveSibling("unplanted-s" + seed + ".yaml");
            Files.move(job.small(), kept, StandardCopyOption.REPLACE_EXISTING);
            unplanted.put(kept + " --seed " + seed, List.of(caught.worst()));
        }
        return Optional.empty();
    }

    private static Seeds.Kind kindOf(PlantedBug bug) {
        return bug.isDrawn() ? Seeds.Kind.SEARCH : Seeds.Kind.WRITTEN;
    }

    private Seeds.Job job(Seeds.Kind kind, PlantedBug bug, String some, long budgetNanos) {
        String own = folder.resolve(bug.name()).toString();
        return new Seeds.Job(kind, bug.name(), own, path(bug.scenario()), some, budgetNanos);
    }

    /** What a job prints: in the warm process, or in one of its own if the bug does not fit. */
    private List<String> planted(Seeds.Job job, SeedProcess warm) throws IOException {
        Optional<List<String>> lines = warm.run(job.line());
        return lines.isPresent() ? lines.get() : apart(job);
    }

    /** What one seed breaks as the sources are. */
    private static List<String> failures(
            Seeds.Kind kind, String scenario, String seed, SeedProcess warm) throws IOException {
        Seeds.Job job = new Seeds.Job(kind, "", "", scenario, seed, Long.MAX_VALUE);
        return SeedLine.in(warm.run(job.line()).orElseThrow()).get(0).failures();
    }

    private String path(String scenario) {
        return Seeds.BUILT_IN.containsKey(scenario)
                ? scenario
                : sources.root().resolve(scenario).toString();
    }

    private List<String> apart(Seeds.Job job) throws IOException {
        String changed = job.classes() + File.pathSeparator + classPath;
        // It is over before the second compiler's better code would pay.
        try (SeedProcess process = start(List.of("-XX:TieredStopAtLevel=1"), changed, job.bug())) {
            return process.run(job.line()).orElseThrow();
        }
    }

    private SeedProcess start(List<String> flags, String classPath, String name)
            throws IOException {
        SeedProcess process = new SeedProcess(
                Seeds.class, flags, classPath, folder.resolve(name + ".errors.txt"));
        all.add(process);
        return process;
    }

    private synchronized SeedProcess take() throws IOException {
        SeedProcess known = idle.poll();
        return known != null
                ? known
                : start(
                        List.of("-javaagent:" + Redefinition.agent(folder)),
                        classPath,
                        "process-" + all.size());
    }

    private synchronized void giveBack(SeedProcess process) {
        idle.add(process);
    }

    /** Whether a seed breaks as the sources are; asked once for each. */
    private boolean isBrokenAnyway(SeedProcess warm, PlantedBug bug, long seed) throws IOException {
        String name = bug.scenario() + " --seed " + seed + (bug.isDrawn() ? " --swarm" : "");
        List<String> known = unplanted.get(name);
        if (known == null) {
            known = failures(kindOf(bug), path(bug.scenario()), String.valueOf(seed), warm);
            unplanted.put(name, known);
        }
        return !known.isEmpty();
    }

    /**
     * For people: the seeds met so far that break without any bug, which are faults of their own.
     */
    List<String> brokenAnyway() {
        return unplanted.entrySet().stream()
                .filter(seed -> !seed.getValue().isEmpty())
                .map(seed -> seed.getKey() + ": " + seed.getValue().get(0))
                .toList();
    }

    /** Ends all processes. */
    @Override
    public void close() {
        all.forEach(SeedProcess::close);
    }
}
