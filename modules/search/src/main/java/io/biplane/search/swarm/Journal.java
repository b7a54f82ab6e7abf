package io.biplane.search.swarm;

import io.biplane.checker.history.Visible;
import io.biplane.clustered.lease.AttemptLog;
import io.biplane.clustered.lease.Leases;
import io.biplane.clustered.message.Json;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.seeds.SeedList;
import io.biplane.testbed.files.TextFile;
import io.biplane.testbed.files.WholeFile;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The runs of a swarm that are over, in full, one a line behind the swarm's id. Whatever ends the
 * process, the next one goes on from here. Who was given which run stands in a file beside it. Both
 * are gone when the swarm has come to its end.
 */
public record Journal(Path path) {
    private static final String NAME = "journal.jsonl";
    private static final String ATTEMPTS = "attempts.jsonl";

    /** Behind the id: a run's number, and the seeds that draw it. */
    private static final Pattern FIRST = Pattern.compile(" (\\d+)(?:,(\\S+))?");

    /** The end of its first line: the swarm's files, as its runs name them. */
    record Named(List<String> paths) {}

    /** A file as JSON has it in a run, and in each place of a check or bound. */
    record Naming(String file) {
        String field() {
            String json = Json.write(this);
            return json.substring(1, json.length() - 1);
        }
    }

    /** The one of a folder. */
    public static Journal in(Path folder) {
        return new Journal(folder.resolve(NAME));
    }

    /** All that a swarm's id is of, but the texts of its files. */
    public static String words(
            List<ScenarioFile> files, SeedList seeds, List<String> flags, boolean explores) {
        List<String> words = new ArrayList<>();
        files.forEach(file -> words.add(ShellWord.of(file.file())));
        words.addAll(List.of("--seeds", seeds.text()));
        words.addAll(flags);
        if (!explores) {
            words.add("--no-explore");
        }
        return "'" + String.join(" ", words) + "' with the build " + BuildId.running();
    }

    /**
     * Begins it, with what an earlier process has made.
     *
     * @param first by number, the draws of the runs that go first: the corpus may be another when
     *     the swarm goes on
     * @param asked the swarm in words, for whoever comes back with another
     * @param paths of its files
     */
    public void begin(
            String id,
            String asked,
            List<String> paths,
            Map<Integer, Lineage> first,
            List<SwarmRun> known)
            throws IOException {
        StringBuilder text = new StringBuilder(id);
        first.forEach((number, draws) -> {
            text.append(' ').append(number);
            text.append(draws.isEmpty() ? "" : "," + draws);
        });
        text.append('\t').append(Visible.line(asked));
        text.append('\t').append(Json.write(new Named(paths))).append('\n');
        known.forEach(run -> text.append(Json.write(run)).append('\n'));
        WholeFile.write(path, text);
    }

    private AttemptLog attempts() {
        return new AttemptLog(path.resolveSibling(ATTEMPTS));
    }

    /** Takes over who was given which run by the processes before this one. */
    public void takeAttemptsOf(Path earlier) throws IOException {
        attempts().takeOver(in(earlier).attempts());
    }

    /** Leases that know the attempts so far, and write down each further one. */
    public Leases leases(int count, Set<Integer> first, Consumer<String> tell) throws IOException {
        return new Leases(count, first, attempts().read(), attempts().adding(tell));
    }

    /** Adds a run; for any thread. */
    public synchronized void add(SwarmRun run) throws IOException {
        TextFile.write(path, Json.write(run) + "\n", StandardOpenOption.APPEND);
    }

    /** Adds again those of the runs that took another course elsewhere: that may not recur. */
    public void addDiverged(List<SwarmRun> runs) throws IOException {
        for (SwarmRun run : runs) {
            if (run.confirmation() == SwarmRun.Confirmation.DIFFERENT) {
                add(run);
            }
        }
    }

    /** The swarm has come to its end. */
    public void end() throws IOException {
        Files.deleteIfExists(path);
        Files.deleteIfExists(attempts().path());
    }

    /**
     * Its runs, each as its last line has it. What it has no result of is made again: a line that
     * is damaged or was not written to its end, and a run whose budget ended, which may be another
     * now. They name their files as the swarm does now.
     *
     * @param idAt the id that it has to have, by the paths of its files
     * @param asked as for {@link #begin}
     * @param orders the swarm's runs
     * @param tell takes a word on each damaged line
     */
    public List<SwarmRun> read(
            Function<List<String>, String> idAt, String asked, Orders orders, Consumer<String> tell)
            throws IOException {
        if (!Files.isDirectory(path.getParent())) {
            throw CommandFailure.usage("--resume: there is no folder " + path.getParent());
        }
        if (!Files.isRegularFile(path)) {
            throw CommandFailure.usage(
                    "--resume: there is no " + path
                            + "; that is no swarm's folder, or one of a swarm that came to its end and has nothing left to do."
                            + " A store's 'current' follows every command; its swarms lie in its folder 'swarm'");
        }
        List<String> lines = Json.wholeLines(path);
        String[] head = lines.isEmpty() ? new String[] {""} : lines.get(0).split("\t", 3);
        List<String> now = orders.paths();
        List<String> then = Json.readIfWhole(head[head.length - 1], Named.class)
                .map(Named::paths)
                .filter(paths -> fileNames(paths).equals(fileNames(now)))
                .orElse(now);
        if (!head[0].split(" ")[0].equals(idAt.apply(then))) {
            throw CommandFailure.usage("--resume: " + path.getParent()
                    + " is a swarm of other files, flags, seeds or another build"
                    + (head.length < 2 ? ";" : difference(head[1], asked) + ", or")
                    + " start a new one without --resume");
        }
        Set<String> names = orders.numbers().keySet();
        Map<String, SwarmRun> runs = new LinkedHashMap<>();
        for (int i = 1; i < lines.size(); i++) {
            Optional<SwarmRun> read = Json.readIfWhole(
                            renamed(lines.get(i), then, now), SwarmRun.class)
                    .filter(run -> names.contains(Orders.name(run.file(), run.seed())));
            if (read.isEmpty()) {
                tell.accept(path + ":" + (i + 1) + " is damaged; its run is made again");
            }
            read.filter(run -> run.run().isPresent())
                    .ifPresent(run -> runs.put(Orders.name(run.file(), run.seed()), run));
        }
        return List.copyOf(runs.values());
    }

    /** A scenario is called after its file, so only the way to that may be another. */
    private static List<String> fileNames(List<String> paths) {
        return paths.stream().map(path -> new File(path).getName()).toList();
    }

    /** A run is of one file. */
    private static String renamed(String line, List<String> then, List<String> now) {
        for (int i = 0; i < then.size(); i++) {
            String field = new Naming(then.get(i)).field();
            if (line.contains(field)) {
                return line.replace(field, new Naming(now.get(i)).field());
            }
        }
        return line;
    }

    private static String difference(String then, String now) {
        return then.equals(Visible.line(now))
                ? ": the text of a file has changed. Undo that"
                : ". It was " + then + "; give it so, its flags to the letter";
    }

    /** What it was begun with, once it has been {@link #read}. */
    public Map<Integer, Lineage> first() throws IOException {
        Map<Integer, Lineage> first = new TreeMap<>();
        Matcher run = FIRST.matcher(Json.wholeLines(path).get(0).split("\t", 2)[0]);
        while (run.find()) {
            first.put(
                    Integer.valueOf(run.group(1)),
                    Corpus.lineage(run.group(2)).orElse(Lineage.NONE));
        }
        return first;
    }

    /**
     * What is told when results cannot be written.
     *
     * @param begun the swarm's folder, once it has a journal
     */
    public static CommandFailure unwritable(Path store, Optional<Path> begun, IOException failure) {
        CommandFailure told =
                CommandFailure.of("cannot write results to " + begun.orElse(store), failure);
        return begun.map(folder -> CommandFailure.usage(told.getMessage()
                        + "; what was found is kept: "
                        + CommandFailure.remedy(failure, "name another --out")
                        + ", and continue with --resume " + ShellWord.of(folder)))
                .orElse(told);
    }
}
