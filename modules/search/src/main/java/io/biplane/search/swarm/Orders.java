package io.biplane.search.swarm;

import io.biplane.clustered.message.ToWorker;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The runs of a swarm by number, each seed with all files; and the swarm as another machine, or a
 * later process, is told of it.
 *
 * @param files the scenarios
 */
public record Orders(List<ScenarioFile> files, List<Long> seeds) {
    private static final int ID_BYTES = 8;

    public Orders {
        files = List.copyOf(files);
        seeds = List.copyOf(seeds);
    }

    /** How many runs there are. */
    public int count() {
        return files.size() * seeds.size();
    }

    public ScenarioFile file(int number) {
        return files.get(number % files.size());
    }

    public ScenarioFile fileOf(SwarmRun run) {
        return files.get(paths().indexOf(run.file()));
    }

    public long seed(int number) {
        return seeds.get(number / files.size());
    }

    /**
     * Whether a run is the last of so many of its file. The files begin to count at even distances,
     * so that the share is met also where none of them has that many runs.
     */
    public boolean isLastOf(int runs, int number) {
        long ahead = (long) (number % files.size()) * runs / files.size();
        return (number / files.size() + ahead) % runs == runs - 1;
    }

    /**
     * What the swarm is; its id is of everything that says what a run comes to, and of the paths
     * that results name.
     *
     * @param explores whether later runs depend on earlier ones
     */
    public ToWorker.Order order(
            String build, List<String> flags, long seedBudgetNanos, boolean explores) {
        List<ToWorker.File> texts =
                files.stream().map(file -> forWorkers(file, List.of())).toList();
        String id = id(build, flags, explores, paths());
        List<String> all = new ArrayList<>(flags);
        // What is drawn when a file is read, as it was here.
        all.addAll(List.of("--seed", String.valueOf(files.get(0).seed())));
        return new ToWorker.Order(id, texts, all, seedBudgetNanos);
    }

    /** A file as a worker gets it, with the flags that apply to it alone. */
    public static ToWorker.File forWorkers(ScenarioFile file, List<String> flags) {
        return new ToWorker.File(file.file(), file.text(), flags);
    }

    /** The id that the swarm has with its files at these paths, one for each. */
    public String id(String build, List<String> flags, boolean explores, List<String> paths) {
        MessageDigest digest = sha();
        add(digest, build);
        add(digest, explores ? "explores" : "");
        flags.forEach(flag -> add(digest, flag));
        for (int i = 0; i < files.size(); i++) {
            add(digest, paths.get(i) + "\n" + files.get(i).text());
        }
        seeds.forEach(seed -> paths.forEach(path -> add(digest, name(path, seed))));
        return HexFormat.of().formatHex(digest.digest(), 0, ID_BYTES);
    }

    /** Of its files, as the user gave them. */
    public List<String> paths() {
        return files.stream().map(ScenarioFile::file).toList();
    }

    private static void add(MessageDigest digest, String text) {
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
    }

    private static MessageDigest sha() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }

    /** A run as a worker is told of it. */
    public ToWorker.Job job(int number, Lineage drawsOf) {
        return new ToWorker.Job(number, number % files.size(), seed(number), drawsOf);
    }

    /** The number of each run, by its name. */
    public Map<String, Integer> numbers() {
        TreeMap<String, Integer> numbers = new TreeMap<>();
        for (int number = 0; number < count(); number++) {
            numbers.put(name(number), number);
        }
        return numbers;
    }

    /** The same of runs that are over. */
    public ToIntFunction<SwarmRun> numbering() {
        Map<String, Integer> numbers = numbers();
        return run -> numbers.get(name(run.file(), run.seed()));
    }

    private String name(int number) {
        return name(file(number).file(), seed(number));
    }

    /** What a run is known by among those of a swarm. */
    public static String name(String file, long seed) {
        return seed + " " + file;
    }

    /** What each of two runs had need not be possible at once, or in a file that has changed. */
    boolean isPossible(int number, Lineage drawsOf) {
        try {
            file(number).swarming(drawsOf).scenarios(seed(number));
            return true;
        } catch (InvalidScenario together) {
            return false;
        }
    }

    /** Whether a run has come to its end, and no budget has cut off its later variants. */
    public boolean isWhole(SwarmRun run) {
        if (run.verdict() != SwarmRun.Verdict.BROKEN) {
            return run.run().isPresent();
        }
        SeedRun made = run.run().orElseThrow();
        try {
            return made.isStopped()
                    || made.variants().size()
                            == fileOf(run)
                                    .swarming(run.drawsOf())
                                    .scenarios(run.seed())
                                    .size();
        } catch (InvalidScenario drawn) {
            throw new IllegalStateException("seed " + run.seed() + " has run", drawn);
        }
    }
}
