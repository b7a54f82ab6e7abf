package io.biplane.search.swarm;

import com.fasterxml.jackson.annotation.JsonProperty;

import io.biplane.report.export.JsonText;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;

/**
 * What depends on machines and luck, and so stands in no other file of a swarm.
 *
 * @param work of this process alone
 * @param attempts who was given each run, by its number; also by the processes that this one
 *     resumes
 */
public record SwarmTimings(long wallNanos, Work work, SortedMap<Integer, List<String>> attempts) {
    private static final String FILE = "timings.json";
    private static final double HOUR_NANOS = 3.6e12;

    /**
     * What a process has simulated, and what that took.
     *
     * @param virtualNanos from each run's zero to its horizon
     * @param cpuNanos of the whole process; 0 where Java does not tell
     * @param simulatingNanos of the threads that simulate
     * @param collectingNanos the pauses of the garbage collector
     */
    record Work(
            int runs,
            long virtualNanos,
            long events,
            long cpuNanos,
            @JsonProperty("simulating_cpu_ns") long simulatingNanos,
            long collectingNanos) {}

    /** For the console. */
    public String words() {
        String wall = String.format(Locale.ROOT, "%.1fs wall", wallNanos / 1e9);
        if (work.cpuNanos <= 0 || work.runs == 0 || work.virtualNanos == 0) {
            return wall;
        }
        return String.format(
                Locale.ROOT,
                "%.0f seeds per core-hour x %.0f virtual seconds x %.0f events per second;"
                        + " %.2f CPU-seconds per seed, %.0f%% of them simulating, %.0f%% collecting"
                        + " garbage, the rest mostly compiling; %s",
                work.runs * HOUR_NANOS / work.cpuNanos,
                work.virtualNanos / 1e9 / work.runs,
                work.events * 1e9 / work.virtualNanos,
                work.cpuNanos / 1e9 / work.runs,
                100.0 * work.simulatingNanos / work.cpuNanos,
                100.0 * work.collectingNanos / work.cpuNanos,
                wall);
    }

    /** Writes {@value #FILE} into a swarm's folder. */
    public void write(Path folder, Orders orders) throws IOException {
        record Run(String file, long seed, List<String> attempts) {}
        record Whole(long wallNanos, Work coordinator, List<Run> runs) {}
        List<Run> runs = new ArrayList<>();
        attempts.forEach((run, given) ->
                runs.add(new Run(orders.file(run).file(), orders.seed(run), given)));
        Files.writeString(
                folder.resolve(FILE), JsonText.withInlineArrays(new Whole(wallNanos, work, runs)));
    }
}
