package io.biplane.cli.store;

import io.biplane.kernel.sim.Simulation;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.store.RunFolder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the digests of a run's traces were each 10 virtual seconds: they say where a replay that
 * takes another course left the recorded one. {@code checkpoints.tsv} holds variant, seconds and
 * digest.
 *
 * <p>Told by the threads of all variants, one at a time.
 */
public final class Checkpoints {
    private static final String NAME = "checkpoints.tsv";
    private static final long SECONDS = 10;
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final Map<String, Simulation> running = new TreeMap<>();
    /** By variant, then by virtual second. */
    private final Map<String, TreeMap<Long, String>> digests = new TreeMap<>();

    /** A variant's run begins. */
    public void begin(Scenario scenario, Simulation simulation) {
        running.put(scenario.variant().label(), simulation);
    }

    /** A variant's run has come to an instant; called between events. */
    public void reached(Scenario scenario, long atNanos) {
        String label = scenario.variant().label();
        if (atNanos >= 0 && atNanos % (SECONDS * SECOND_NANOS) == 0) {
            String digest = String.format(
                    Locale.ROOT, "%016x", running.get(label).trace().digest());
            digests.computeIfAbsent(label, variant -> new TreeMap<>())
                    .put(atNanos / SECOND_NANOS, digest);
        }
    }

    /** A variant's run is over. */
    public void end(String label) {
        running.remove(label);
    }

    /** Writes them into a run's folder. */
    public void write(RunFolder folder) throws IOException {
        StringBuilder text = new StringBuilder();
        digests.forEach((label, own) -> own.forEach((second, digest) -> text.append(label)
                .append('\t')
                .append(second)
                .append('\t')
                .append(digest)
                .append('\n')));
        folder.write(NAME, text.toString());
    }

    /** Those of a past run; none when its folder has none, or something else in their place. */
    public static Checkpoints read(Path folder) throws IOException {
        Checkpoints read = new Checkpoints();
        Path file = folder.resolve(NAME);
        if (Files.isRegularFile(file)) {
            for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
                String[] fields = line.split("\t", -1);
                if (fields.length == 3 && fields[1].matches("[0-9]{1,9}")) {
                    read.digests
                            .computeIfAbsent(fields[0], label -> new TreeMap<>())
                            .put(Long.parseLong(fields[1]), fields[2]);
                }
            }
        }
        return read;
    }

    /**
     * Where a run that should be the same leaves this one, in words; empty when this one has no
     * checkpoints.
     */
    public Optional<String> partingFrom(Checkpoints other) {
        long last = -1;
        for (Map.Entry<String, TreeMap<Long, String>> own : digests.entrySet()) {
            TreeMap<Long, String> others =
                    other.digests.getOrDefault(own.getKey(), new TreeMap<>());
            long same = -1;
            for (Map.Entry<Long, String> checkpoint : own.getValue().entrySet()) {
                if (!checkpoint.getValue().equals(others.get(checkpoint.getKey()))) {
                    return Optional.of(words(own.getKey(), same, checkpoint.getKey()));
                }
                same = checkpoint.getKey();
            }
            last = Math.max(last, same);
        }
        return last < 0
                ? Optional.empty()
                : Optional.of("the traces diverge after the last checkpoint, at " + last + "s");
    }

    /** Those of these at whose variant and time another run has one, too. */
    public Checkpoints within(Checkpoints other) {
        Checkpoints common = new Checkpoints();
        digests.forEach((label, own) -> {
            TreeMap<Long, String> both = new TreeMap<>(own);
            both.keySet()
                    .retainAll(
                            other.digests.getOrDefault(label, new TreeMap<>()).keySet());
            common.digests.put(label, both);
        });
        return common;
    }

    /** Of all variants. */
    public int count() {
        return digests.values().stream().mapToInt(Map::size).sum();
    }

    /** Whether another run has each of these, with the same digest. */
    public boolean areAllIn(Checkpoints other) {
        return digests.entrySet().stream()
                .allMatch(own -> other.digests
                        .getOrDefault(own.getKey(), new TreeMap<>())
                        .entrySet()
                        .containsAll(own.getValue().entrySet()));
    }

    private static String words(String label, long same, long other) {
        String variant = label.isEmpty() ? "" : " of " + label;
        return same < 0
                ? "the traces" + variant + " diverge before 0s, while the cluster is set up"
                : "the traces" + variant + " diverge between " + same + "s and " + other
                        + "s of virtual time";
    }
}
