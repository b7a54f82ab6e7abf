package io.biplane.search.swarm;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
            long simulatingNanos,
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
        try (JsonGenerator json =
                new JsonFactory().createGenerator(Files.newBufferedWriter(folder.resolve(FILE)))) {
            json.useDefaultPrettyPrinter().writeStartObject();
            json.writeNumberField("wall_ns", wallNanos);
            json.writeObjectFieldStart("coordinator");
            json.writeNumberField("runs", work.runs);
            json.writeNumberField("virtual_ns", work.virtualNanos);
            json.writeNumberField("events", work.events);
            json.writeNumberField("cpu_ns", work.cpuNanos);
            json.writeNumberField("simulating_cpu_ns", work.simulatingNanos);
            json.writeNumberField("collecting_ns", work.collectingNanos);
            json.writeEndObject();
            json.writeArrayFieldStart("runs");
            for (Map.Entry<Integer, List<String>> run : attempts.entrySet()) {
                json.writeStartObject();
                json.writeStringField("file", orders.file(run.getKey()).file());
                json.writeNumberField("seed", orders.seed(run.getKey()));
                json.writeFieldName("attempts");
                json.writeArray(
                        run.getValue().toArray(String[]::new), 0, run.getValue().size());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
            json.writeRaw('\n');
        }
    }
}
