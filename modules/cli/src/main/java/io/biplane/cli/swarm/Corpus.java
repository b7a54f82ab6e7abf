package io.biplane.cli.swarm;

import io.biplane.cli.flags.CommandFailure;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.runner.swarm.SwarmRun;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Seeds that were broken, kept in the store, so that the next swarm of the same files begins with
 * them. A seed that has held since is forgotten.
 *
 * @param path of the file; need not exist
 */
record Corpus(Path path) {
    private static final Pattern LINE = Pattern.compile(
            "(\\d{1,18})\\t([^\\t]+)\\t([^\\t]+)(?:\\t(\\d{1,18}(?:,\\d{1,18})*))?");

    /**
     * A seed to begin with.
     *
     * @param buildId that it was broken with; another build may make another run of it
     * @param flags by which the swarm had changed its file; empty for none
     * @param file path of the scenario
     * @param drawsOf seeds that drew its faults and conditions; empty: it drew them itself
     */
    record Entry(long seed, String buildId, String flags, String file, List<Long> drawsOf) {
        Entry {
            drawsOf = List.copyOf(drawsOf);
        }

        boolean isOf(SwarmRun run) {
            return seed == run.seed() && file.equals(run.file()) && drawsOf.equals(run.drawsOf());
        }

        String line() {
            String draws = drawsOf.stream().map(String::valueOf).collect(Collectors.joining(","));
            return seed + "\t" + (buildId + " " + flags).strip() + "\t" + file
                    + (draws.isEmpty() ? "" : "\t" + draws) + "\n";
        }
    }

    /** The one of a store. */
    static Corpus of(Path store) {
        return new Corpus(store.resolve("swarm-corpus.tsv"));
    }

    /** As an entry has them. */
    static String flags(List<String> changes) {
        return String.join(" ", changes).replaceAll("\\s+", " ").strip();
    }

    /** Its entries, in file order; none without a file. */
    List<Entry> read() throws IOException {
        if (!Files.isRegularFile(path)) {
            return List.of();
        }
        List<Entry> entries = new ArrayList<>();
        for (String text : new String(Files.readAllBytes(path), StandardCharsets.UTF_8)
                .lines()
                .toList()) {
            Matcher line = LINE.matcher(text);
            if (text.isBlank()) {
                continue;
            }
            if (!line.matches()) {
                throw CommandFailure.usage(path + " has a line that is no seed, build and file: '"
                        + text + "'; remove the line, or the file");
            }
            List<Long> drawsOf = line.group(4) == null
                    ? List.of()
                    : Stream.of(line.group(4).split(",")).map(Long::valueOf).toList();
            String[] build = (line.group(2) + " ").split(" ", 2);
            entries.add(new Entry(
                    Long.parseLong(line.group(1)),
                    build[0],
                    build[1].strip(),
                    line.group(3),
                    drawsOf));
        }
        return entries;
    }

    /**
     * Replaces what it knew of the runs that held or were broken. With other draws or flags a seed
     * is another run.
     */
    void update(List<SwarmRun> runs, String buildId, List<String> changes) throws IOException {
        String flags = flags(changes);
        List<Entry> entries = new ArrayList<>(read());
        for (SwarmRun run : runs) {
            if (run.verdict() == SwarmRun.Verdict.HELD
                    || run.verdict() == SwarmRun.Verdict.BROKEN) {
                entries.removeIf(entry -> entry.isOf(run) && entry.flags().equals(flags));
            }
            if (run.verdict() == SwarmRun.Verdict.BROKEN) {
                entries.add(new Entry(run.seed(), buildId, flags, run.file(), run.drawsOf()));
            }
        }
        // A name with a tab or a line's end in it would leave a file that no swarm can read.
        entries.removeIf(entry -> entry.file().matches("(?s).*[\\t\\r\\n].*"));
        String text = entries.stream().map(Entry::line).collect(Collectors.joining());
        if (!text.isEmpty() || Files.exists(path)) {
            WholeFile.write(path, text);
        }
    }

    /**
     * The entries that a swarm runs first, one for each seed and file at most. Draws that broke a
     * file with other flags do not take the place of the seed's own.
     *
     * @param names of the swarm's runs
     * @param changes its flags that change files
     * @param explores whether seeds may have the draws of others
     * @param tell takes a word on each known failure that another of its seed keeps from running
     */
    Collection<Entry> toRun(
            Set<String> names, List<String> changes, boolean explores, Consumer<String> tell)
            throws IOException {
        Map<String, Entry> chosen = new TreeMap<>();
        for (Entry entry : read()) {
            String name = Orders.name(entry.file(), entry.seed());
            boolean isOwn = entry.flags().equals(flags(changes));
            if (!names.contains(name) || !entry.drawsOf().isEmpty() && !(isOwn && explores)) {
                continue;
            }
            Entry before = isOwn ? chosen.put(name, entry) : chosen.putIfAbsent(name, entry);
            if (isOwn
                    && before != null
                    && before.flags().equals(entry.flags())
                    && !before.drawsOf().equals(entry.drawsOf())) {
                tell.accept(path + " has another failure of seed " + entry.seed() + " of "
                        + entry.file() + ", with other draws; it is run once this one holds");
            }
        }
        return chosen.values();
    }

    /** A word on those of some entries that were broken with another build than this one. */
    Optional<String> warningOfBuilds(Collection<Entry> entries, String buildId) {
        Set<String> others = new TreeSet<>();
        entries.forEach(entry -> others.add(entry.buildId()));
        // The action writes seeds down whose builds nobody knows.
        others.removeAll(List.of(buildId, "unknown"));
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        path() + " has seeds that were broken with another build ("
                                + String.join(", ", others)
                                + "); they may take another course now. To keep a failure, keep what 'biplane shrink' makes of it");
    }
}
