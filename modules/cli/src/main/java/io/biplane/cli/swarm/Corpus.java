package io.biplane.cli.swarm;

import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.runner.swarm.SwarmRun;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Seeds that were broken, kept in the store, so that the next swarm of the same files begins with
 * them. A seed that has held since is forgotten.
 *
 * @param path of the file; need not exist
 */
record Corpus(Path path) {
    private static final Pattern LINE = Pattern.compile("(\\d{1,18})\\t([^\\t]+)\\t(.+)");

    /**
     * A seed to begin with.
     *
     * @param buildId that it was broken with; another build may make another run of it
     * @param file path of the scenario
     */
    record Entry(long seed, String buildId, String file) {}

    /** The one of a store. */
    static Corpus of(Path store) {
        return new Corpus(store.resolve("swarm-corpus.tsv"));
    }

    /** Its entries, in file order; none without a file. */
    List<Entry> read() throws IOException {
        if (!Files.isRegularFile(path)) {
            return List.of();
        }
        List<Entry> entries = new ArrayList<>();
        for (String text : Files.readAllLines(path, StandardCharsets.UTF_8)) {
            Matcher line = LINE.matcher(text);
            if (!line.matches()) {
                throw new IOException(path + " has a line that is no seed, build and file: '" + text
                        + "'; remove the line, or the file");
            }
            entries.add(new Entry(Long.parseLong(line.group(1)), line.group(2), line.group(3)));
        }
        return entries;
    }

    /** Replaces what it knew of the seeds that came to a verdict. */
    void update(List<SwarmRun> runs, String buildId) throws IOException {
        TreeSet<String> ran = new TreeSet<>();
        runs.stream()
                .filter(run -> run.verdict() != SwarmRun.Verdict.RAN_OUT)
                .forEach(run -> ran.add(run.seed() + "\t" + run.file()));
        List<Entry> entries = new ArrayList<>(read().stream()
                .filter(entry -> !ran.contains(entry.seed() + "\t" + entry.file()))
                .toList());
        runs.stream()
                .filter(run -> run.verdict() == SwarmRun.Verdict.BROKEN)
                // With draws of others a seed alone does not make the run again.
                .filter(run -> run.drawsOf().isEmpty())
                .forEach(run -> entries.add(new Entry(run.seed(), buildId, run.file())));
        StringBuilder text = new StringBuilder();
        entries.forEach(entry -> text.append(entry.seed())
                .append('\t')
                .append(entry.buildId())
                .append('\t')
                .append(entry.file())
                .append('\n'));
        if (!text.isEmpty() || Files.exists(path)) {
            WholeFile.write(path, text);
        }
    }
}
