package io.biplane.search.swarm;

import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.LineageText;
import io.biplane.scenario.model.Lineage;
import io.biplane.search.process.CommandFailure;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Seeds that were broken, kept in the store, so that the next swarm of the same files begins with
 * them. A seed that has held since is forgotten.
 *
 * @param path of the file; need not exist
 */
public record Corpus(Path path) {
    private static final Pattern LINE =
            Pattern.compile("(\\d{1,18})\\t([^\\t]+)\\t([^\\t]+)(?:\\t([^\\t]+))?");

    private static final Pattern QUOTED = Pattern.compile("\"((?:[\\w.*+-]|%\\p{XDigit}{2})++)\"");

    private static final String UNKNOWN_BUILD = "unknown";

    /** Seeds that are named in a sentence. */
    private static final int NAMED_MAX = 8;

    /**
     * A seed to begin with.
     *
     * @param buildId that it was broken with; another build may make another run of it
     * @param flags by which the swarm had changed its file; empty for none
     * @param file path of the scenario
     * @param drawsOf what it had of other seeds
     */
    record Entry(long seed, String buildId, String flags, String file, Lineage drawsOf) {
        boolean isOf(SwarmRun run) {
            return seed == run.seed() && drawsOf.equals(run.drawsOf()) && isOfFile(run.file());
        }

        /** However its path is spelled. */
        boolean isOfFile(String other) {
            try {
                return file.equals(other) || Files.isSameFile(Path.of(file), Path.of(other));
            } catch (IOException | InvalidPathException gone) {
                return false;
            }
        }

        /** Whether the action has written it down, which does not know what it was broken with. */
        boolean isOnlyListed() {
            return buildId.equals(UNKNOWN_BUILD);
        }

        /** The same of another spelling. */
        public Entry of(String other) {
            return new Entry(seed, buildId, flags, other, drawsOf);
        }

        String name() {
            return Orders.name(file, seed);
        }

        String words() {
            return "seed " + seed + " of " + file
                    + (drawsOf.isEmpty() ? "" : " with --draws-of " + drawsOf);
        }

        String line() {
            return seed + "\t" + (buildId + " " + flags).strip() + "\t" + cell(file)
                    + (drawsOf.isEmpty() ? "" : "\t" + drawsOf) + "\n";
        }
    }

    /**
     * A name that would break its line, or be read as another, is quoted and encoded as in a URL.
     */
    private static String cell(String file) {
        boolean isPlain =
                !file.matches("(?s).*[\\t\\r\\n].*") && !QUOTED.matcher(file).matches();
        return isPlain ? file : '"' + URLEncoder.encode(file, StandardCharsets.UTF_8) + '"';
    }

    private static String fileOf(String cell) {
        Matcher quoted = QUOTED.matcher(cell);
        return quoted.matches() ? URLDecoder.decode(quoted.group(1), StandardCharsets.UTF_8) : cell;
    }

    /** The one of a store. */
    public static Corpus of(Path store) {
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
            Optional<Lineage> drawsOf = line.matches() ? lineage(line.group(4)) : Optional.empty();
            if (drawsOf.isEmpty()) {
                throw CommandFailure.usage(path + " has a line that is no seed, build and file: '"
                        + text + "'; remove the line, or the file");
            }
            String[] build = (line.group(2) + " ").split(" ", 2);
            entries.add(new Entry(
                    Long.parseLong(line.group(1)),
                    build[0],
                    build[1].strip(),
                    fileOf(line.group(3)),
                    drawsOf.get()));
        }
        return entries;
    }

    /** Empty if the cell, which may be missing, is none. */
    static Optional<Lineage> lineage(String cell) {
        try {
            return Optional.of(cell == null ? Lineage.NONE : LineageText.parse(cell));
        } catch (BadValue none) {
            return Optional.empty();
        }
    }

    /**
     * Replaces what it knew of the runs that held or were broken. With other draws or flags a seed
     * is another run. Does not fail: the results of a swarm are worth more.
     *
     * @param tell takes a word on what is forgotten, on what stays undecided, and on a failure
     */
    public void update(
            List<SwarmRun> runs, String buildId, List<String> changes, Consumer<String> tell) {
        String left = path + " is left as it was, without the seeds of this swarm";
        try {
            replace(runs, buildId, flags(changes), tell);
        } catch (CommandFailure spoiled) {
            tell.accept(left + ": " + spoiled.getMessage());
        } catch (IOException failure) {
            tell.accept(CommandFailure.of(left, failure).getMessage());
        }
    }

    private void replace(List<SwarmRun> runs, String buildId, String flags, Consumer<String> tell)
            throws IOException {
        List<Entry> entries = new ArrayList<>(read());
        List<String> held = new ArrayList<>();
        List<String> undecided = new ArrayList<>();
        for (SwarmRun run : runs) {
            Predicate<Entry> isOwn = entry -> entry.flags().equals(flags) && entry.isOf(run);
            List<Entry> own = entries.stream().filter(isOwn).toList();
            Optional<String> known = known(own);
            if (run.verdict() == SwarmRun.Verdict.BROKEN) {
                entries.removeIf(isOwn);
                entries.add(new Entry(run.seed(), buildId, flags, run.file(), run.drawsOf()));
            } else if (run.verdict() == SwarmRun.Verdict.HELD) {
                entries.removeIf(isOwn);
                known.ifPresent(held::add);
            } else {
                known.ifPresent(undecided::add);
                // The last of a seed is run: it must not keep another from its turn.
                entries.removeIf(isOwn);
                entries.addAll(0, own);
            }
        }
        String text = entries.stream().map(Entry::line).collect(Collectors.joining());
        if (!text.isEmpty() || Files.exists(path)) {
            WholeFile.write(path, text);
        }
        if (!held.isEmpty()) {
            tell.accept("failed before, passed now, and removed from the corpus: " + some(held)
                    + ". If the file has changed, the seed may only have made other choices");
        }
        if (!undecided.isEmpty()) {
            tell.accept("failed before, and undecided now: " + some(undecided) + ". " + path
                    + " keeps it, and the next swarm runs it with the same choices");
        }
    }

    /**
     * The entries of one run in words. The action lists seeds in a copy of its corpus, and speaks
     * of them itself.
     */
    private static Optional<String> known(List<Entry> own) {
        return own.stream().anyMatch(Entry::isOnlyListed)
                ? Optional.empty()
                : own.stream().findFirst().map(Entry::words);
    }

    private static String some(List<String> seeds) {
        int named = Math.min(NAMED_MAX, seeds.size());
        return String.join(", ", seeds.subList(0, named))
                + (named < seeds.size() ? " and " + (seeds.size() - named) + " more" : "");
    }

    /**
     * By the number of a run, the draws with which a swarm begins it before all others.
     *
     * @param tell takes what there is to say of them
     */
    public Map<Integer, Lineage> first(
            Orders orders,
            List<String> changes,
            boolean explores,
            String buildId,
            Consumer<String> tell)
            throws IOException {
        Set<String> files = new LinkedHashSet<>();
        Set<Long> seeds = new TreeSet<>();
        for (int number = 0; number < orders.count(); number++) {
            files.add(orders.file(number).file());
            seeds.add(orders.seed(number));
        }
        Map<String, Integer> numbers = orders.numbers();
        Predicate<Entry> isPossible = entry -> entry.drawsOf().isEmpty()
                || orders.isPossible(numbers.get(entry.name()), entry.drawsOf());
        Collection<Entry> entries =
                toRun(List.copyOf(files), seeds, changes, explores, isPossible, tell);
        Map<Integer, Lineage> first = new TreeMap<>();
        for (Entry broken : entries) {
            first.put(numbers.get(broken.name()), broken.drawsOf());
        }
        warningOfBuilds(entries, buildId).ifPresent(tell);
        return first;
    }

    /**
     * The entries that a swarm runs first, one for each seed and file at most. Draws that broke a
     * file with other flags do not take the place of the seed's own.
     *
     * @param files of the swarm, as it spells them; so do the entries that are given
     * @param seeds of the swarm
     * @param changes its flags that change files
     * @param explores whether seeds may have the draws of others
     * @param isPossible whether the file allows an entry's draws
     * @param tell takes a word on each known failure that flags, or another of its seed, keep from
     *     running
     */
    Collection<Entry> toRun(
            List<String> files,
            Set<Long> seeds,
            List<String> changes,
            boolean explores,
            Predicate<Entry> isPossible,
            Consumer<String> tell)
            throws IOException {
        Map<String, Entry> chosen = new TreeMap<>();
        List<Entry> ofSwarm = read().stream()
                .filter(entry -> seeds.contains(entry.seed())
                        && (explores || entry.drawsOf().isEmpty()))
                .flatMap(entry -> files.stream().filter(entry::isOfFile).map(entry::of))
                .toList();
        String flags = flags(changes);
        for (Entry entry :
                ofSwarm.stream().filter(one -> one.flags().equals(flags)).toList()) {
            if (!isPossible.test(entry)) {
                tell.accept("failed before, and not possible in the current file: " + entry.words()
                        + "; remove its line from " + path);
                continue;
            }
            Entry before = chosen.get(entry.name());
            boolean isOther = before != null && !before.drawsOf().equals(entry.drawsOf());
            if (isOther) {
                tell.accept(path + " has another failure of seed " + entry.seed() + " of "
                        + entry.file() + ", with other choices; it runs once this one passes");
            }
            if (before == null || isOther || !entry.isOnlyListed()) {
                chosen.put(entry.name(), entry);
            }
        }
        List<String> passedOver = new ArrayList<>();
        for (Entry entry :
                ofSwarm.stream().filter(one -> !one.flags().equals(flags)).toList()) {
            Entry own = chosen.get(entry.name());
            if (entry.drawsOf().isEmpty()) {
                chosen.putIfAbsent(entry.name(), entry);
            } else if (own == null || !own.drawsOf().equals(entry.drawsOf())) {
                passedOver.add(entry.words() + " ("
                        + (entry.flags().isEmpty() ? "no flags" : entry.flags()) + ")");
            }
        }
        if (!passedOver.isEmpty()) {
            tell.accept("failed before with other flags, and not run with them now: "
                    + some(passedOver));
        }
        return chosen.values();
    }

    /**
     * What a gate has missed of the failures of its files and flags.
     *
     * @param explores whether seeds may have the draws of others
     */
    public List<String> missedBy(
            List<SwarmRun> runs, Orders orders, List<String> changes, boolean explores) {
        List<Entry> entries = readIfWhole().stream()
                .filter(entry -> entry.flags().equals(flags(changes)))
                .toList();
        List<String> missed = new ArrayList<>();
        List<String> waiting = explores ? waiting(entries, runs, orders) : List.of();
        if (!waiting.isEmpty()) {
            missed.add("corpus: failed before, and not run in that way now: " + some(waiting)
                    + "; run the gate again, or remove the line from " + path);
        }
        List<String> undecided = runs.stream()
                .filter(run -> run.verdict() == SwarmRun.Verdict.VACUOUS
                        || run.verdict() == SwarmRun.Verdict.RAN_OUT)
                .flatMap(run ->
                        known(entries.stream().filter(entry -> entry.isOf(run)).toList()).stream())
                .toList();
        if (!undecided.isEmpty()) {
            missed.add("corpus: failed before, and undecided now: " + some(undecided)
                    + "; let it come to a verdict, or remove the line from " + path);
        }
        return missed;
    }

    /**
     * Those whose seeds have run with other draws, as when a seed has two, or one was found while a
     * swarm waited to be resumed.
     */
    private static List<String> waiting(List<Entry> entries, List<SwarmRun> runs, Orders orders) {
        ToIntFunction<SwarmRun> numberOf = orders.numbering();
        return entries.stream()
                .filter(entry -> runs.stream()
                        .filter(run -> run.seed() == entry.seed() && entry.isOfFile(run.file()))
                        .anyMatch(run -> !entry.isOf(run)
                                && orders.isPossible(numberOf.applyAsInt(run), entry.drawsOf())))
                .map(Entry::words)
                .toList();
    }

    private List<Entry> readIfWhole() {
        try {
            return read();
        } catch (CommandFailure | IOException toldWhenItIsUpdated) {
            return List.of();
        }
    }

    /** A word on those of some entries that were broken with another build than this one. */
    Optional<String> warningOfBuilds(Collection<Entry> entries, String buildId) {
        Set<String> others = new TreeSet<>();
        entries.forEach(entry -> others.add(entry.buildId()));
        // The action writes seeds down whose builds nobody knows.
        others.removeAll(List.of(buildId, UNKNOWN_BUILD));
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(path() + " has seeds that failed with another build ("
                        + String.join(", ", others)
                        + "); their runs may differ now. To keep a failure, keep the file that 'biplane"
                        + " shrink' writes for it");
    }
}
