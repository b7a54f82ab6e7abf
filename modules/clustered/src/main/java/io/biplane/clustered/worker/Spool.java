package io.biplane.clustered.worker;

import io.biplane.clustered.message.Json;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;

/**
 * Results that the coordinator may not have yet, in a file: {@code ORDER TAB JOB TAB RUN}, one a
 * line. Read when a worker begins, so that neither the end of its process nor a lost network costs
 * a run that was made.
 *
 * <p>Thread-safe.
 */
final class Spool {
    private static final int PARTS = 3;

    /** What a run is known by: the swarm's id and its number there. */
    record Place(String order, int job) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byOrder = order.compareTo(other.order);
            return byOrder == 0 ? Integer.compare(job, other.job) : byOrder;
        }
    }

    private final Path file;
    private final TreeMap<Place, SwarmRun> kept = new TreeMap<>();

    /** The one in a file, which need not exist. */
    Spool(Path file) throws IOException {
        this.file = file;
        if (Files.isRegularFile(file)) {
            for (String line : Json.wholeLines(file)) {
                String[] parts = line.split("\t", PARTS);
                // The run of a damaged line is made again: the coordinator has not heard of it.
                if (parts.length == PARTS && parts[1].matches("[0-9]{1,9}")) {
                    Json.readIfWhole(parts[2], SwarmRun.class)
                            .ifPresent(run ->
                                    kept.put(new Place(parts[0], Integer.parseInt(parts[1])), run));
                }
            }
            rewrite();
        }
    }

    /** Keeps a result. */
    synchronized void add(Place place, SwarmRun run) {
        kept.put(place, run);
        try {
            Files.writeString(
                    file,
                    line(place, run),
                    StandardCharsets.UTF_8,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException unwritable) {
            throw lost(unwritable);
        }
    }

    /** All that may not have arrived. */
    synchronized Map<Place, SwarmRun> all() {
        return new TreeMap<>(kept);
    }

    /** Whether a run was made already. */
    synchronized boolean has(Place place) {
        return kept.containsKey(place);
    }

    /** The coordinator has it. */
    synchronized void remove(Place place) {
        if (kept.remove(place) != null) {
            rewrite();
        }
    }

    /** Forgets runs that their budget has ended: a swarm that is resumed may have another. */
    synchronized void removeRanOut() {
        if (kept.values().removeIf(run -> run.run().isEmpty())) {
            rewrite();
        }
    }

    private void rewrite() {
        StringBuilder text = new StringBuilder();
        kept.forEach((place, run) -> text.append(line(place, run)));
        try {
            WholeFile.write(file, text);
        } catch (IOException unwritable) {
            throw lost(unwritable);
        }
    }

    private static String line(Place place, SwarmRun run) {
        return place.order() + "\t" + place.job() + "\t" + Json.write(run) + "\n";
    }

    private UncheckedIOException lost(IOException unwritable) {
        return new UncheckedIOException("cannot keep results in " + file, unwritable);
    }
}
