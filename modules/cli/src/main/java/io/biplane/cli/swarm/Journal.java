package io.biplane.cli.swarm;

import io.biplane.checker.history.Visible;
import io.biplane.cli.flags.CommandFailure;
import io.biplane.cli.process.BuildId;
import io.biplane.cli.seeds.SeedList;
import io.biplane.clustered.message.Json;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.runner.api.ShellWord;
import io.biplane.testbed.runner.swarm.SwarmRun;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The runs of a swarm that are over, in full, one a line behind the swarm's id. Whatever ends the
 * process, the next one goes on from here. Gone when the swarm has come to its end.
 */
record Journal(Path path) {
    private static final String NAME = "journal.jsonl";

    /** Behind the id: a run's number, and the seeds that draw it. */
    private static final Pattern FIRST = Pattern.compile(" (\\d+)((?:,\\d+)*)");

    /** The one of a folder. */
    static Journal in(Path folder) {
        return new Journal(folder.resolve(NAME));
    }

    /** All that a swarm's id is of, but the texts of its files. */
    static String words(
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
     */
    void begin(String id, String asked, Map<Integer, List<Long>> first, List<SwarmRun> known)
            throws IOException {
        StringBuilder text = new StringBuilder(id);
        first.forEach((number, draws) -> {
            text.append(' ').append(number);
            draws.forEach(seed -> text.append(',').append(seed));
        });
        text.append('\t').append(Visible.line(asked)).append('\n');
        known.forEach(run -> text.append(Json.write(run)).append('\n'));
        WholeFile.write(path, text);
    }

    /** Adds a run; for any thread. */
    synchronized void add(SwarmRun run) throws IOException {
        Files.writeString(
                path, Json.write(run) + "\n", StandardCharsets.UTF_8, StandardOpenOption.APPEND);
    }

    /** Adds again those of the runs that took another course elsewhere: that may not recur. */
    void addDiverged(List<SwarmRun> runs) throws IOException {
        for (SwarmRun run : runs) {
            if (run.confirmation() == SwarmRun.Confirmation.DIFFERENT) {
                add(run);
            }
        }
    }

    /** The swarm has come to its end. */
    void end() throws IOException {
        Files.deleteIfExists(path);
    }

    /**
     * Its runs, each as its last line has it. What it has no result of is made again: a line that
     * is damaged or was not written to its end, and a run whose budget ended, which may be another
     * now.
     *
     * @param id that it has to have
     * @param asked as for {@link #begin}
     * @param names of the swarm's runs
     * @param tell takes a word on each damaged line
     */
    List<SwarmRun> read(String id, String asked, Set<String> names, Consumer<String> tell)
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
        String[] head = lines.isEmpty() ? new String[] {""} : lines.get(0).split("\t", 2);
        if (!head[0].split(" ")[0].equals(id)) {
            throw CommandFailure.usage("--resume: " + path.getParent()
                    + " is a swarm of other files, flags, seeds or another build"
                    + (head.length < 2 ? ";" : difference(head[1], asked) + ", or")
                    + " start a new one without --resume");
        }
        Map<String, SwarmRun> runs = new LinkedHashMap<>();
        for (int i = 1; i < lines.size(); i++) {
            Optional<SwarmRun> read = Json.readIfWhole(lines.get(i), SwarmRun.class)
                    .filter(run -> names.contains(Orders.name(run.file(), run.seed())));
            if (read.isEmpty()) {
                tell.accept(path + ":" + (i + 1) + " is damaged; its run is made again");
            }
            read.filter(run -> run.run().isPresent())
                    .ifPresent(run -> runs.put(Orders.name(run.file(), run.seed()), run));
        }
        return List.copyOf(runs.values());
    }

    private static String difference(String then, String now) {
        return then.equals(Visible.line(now))
                ? ": the text of a file has changed. Undo that"
                : ". It was " + then + "; give it so, to the letter";
    }

    /** What it was begun with, once it has been {@link #read}. */
    Map<Integer, List<Long>> first() throws IOException {
        Map<Integer, List<Long>> first = new TreeMap<>();
        Matcher run = FIRST.matcher(Json.wholeLines(path).get(0).split("\t", 2)[0]);
        while (run.find()) {
            first.put(
                    Integer.valueOf(run.group(1)),
                    Stream.of(run.group(2).split(","))
                            .skip(1)
                            .map(Long::valueOf)
                            .toList());
        }
        return first;
    }

    /**
     * What is told when results cannot be written.
     *
     * @param begun the swarm's folder, once it has a journal
     */
    static CommandFailure unwritable(Path store, Optional<Path> begun, IOException failure) {
        CommandFailure told =
                CommandFailure.of("cannot write results to " + begun.orElse(store), failure);
        return begun.map(folder -> CommandFailure.usage(told.getMessage()
                        + "; what was found is kept: "
                        + CommandFailure.remedy(failure, "name another --out")
                        + ", and go on with --resume "
                        + folder))
                .orElse(told);
    }
}
