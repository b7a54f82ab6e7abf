package io.biplane.cli.swarm;

import io.biplane.clustered.message.Json;
import io.biplane.clustered.message.ToWorker;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.threads.VariantThreads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * Runs of a swarm that another process makes again, and what they come to: files through which the
 * two speak.
 *
 * @param asked the order and, a line each, its runs
 * @param made a line a run, in any order
 */
public record RepeatedRuns(Path asked, Path made) {
    /** Those of a folder. */
    static RepeatedRuns in(Path folder) {
        return new RepeatedRuns(folder.resolve("asked.jsonl"), folder.resolve("made.jsonl"));
    }

    /** Says which runs to make. */
    void ask(ToWorker.Order order, List<ToWorker.Job> jobs) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(Json.write(order));
        jobs.forEach(job -> lines.add(Json.write(job)));
        Files.write(asked, lines, StandardCharsets.UTF_8);
        Files.writeString(made, "", StandardCharsets.UTF_8);
    }

    /** Makes them all; each is written down when it is over. */
    public void make(CliEnvironment environment, int threadCount) throws IOException {
        List<String> lines = Files.readAllLines(asked, StandardCharsets.UTF_8);
        ToWorker.Order order = Json.read(lines.get(0), ToWorker.Order.class);
        OrderedRuns runs = new OrderedRuns(environment);
        List<FutureTask<Void>> tasks = new ArrayList<>();
        try (VariantThreads threads = VariantThreads.of(threadCount)) {
            for (String line : lines.subList(1, lines.size())) {
                ToWorker.Job job = Json.read(line, ToWorker.Job.class);
                FutureTask<Void> task = new FutureTask<>(() -> {
                    runs.run(order, job, () -> false).ifPresent(this::add);
                    return null;
                });
                tasks.add(task);
                threads.executor().execute(task);
            }
            tasks.forEach(VariantThreads::result);
        }
    }

    private synchronized void add(SwarmRun run) {
        try {
            Files.writeString(
                    made,
                    Json.write(run) + "\n",
                    StandardCharsets.UTF_8,
                    StandardOpenOption.APPEND);
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /** Removes both. */
    void remove() throws IOException {
        Files.deleteIfExists(asked);
        Files.deleteIfExists(made);
    }

    /** What was made so far. */
    List<SwarmRun> read() throws IOException {
        return Json.wholeLines(made).stream()
                .map(line -> Json.read(line, SwarmRun.class))
                .toList();
    }
}
