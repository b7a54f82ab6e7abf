package io.biplane.clustered.lease;

import io.biplane.clustered.message.Json;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Who was given which run, one attempt a line. A line is written before its holder hears of the
 * run, so the next process knows it whatever ends this one.
 */
public record AttemptLog(Path path) {
    /** A holder was given the run of that number. */
    public record Attempt(int job, String holder) {}

    /** Begins it with what the log of an earlier process has. */
    public void takeOver(AttemptLog earlier) throws IOException {
        Files.write(path, earlier.read().stream().map(Json::write).toList());
    }

    /** In their order, without damaged lines; none if there is no file. */
    public List<Attempt> read() throws IOException {
        if (!Files.isRegularFile(path)) {
            return List.of();
        }
        return Json.wholeLines(path).stream()
                .flatMap(line -> Json.readIfWhole(line, Attempt.class).stream())
                .filter(attempt -> attempt.holder() != null)
                .toList();
    }

    /**
     * Adds attempts, and never throws: actors call it, and no result depends on it.
     *
     * @param tell takes a word on the first that cannot be written
     */
    public Consumer<Attempt> adding(Consumer<String> tell) {
        AtomicBoolean isTold = new AtomicBoolean();
        return attempt -> {
            try {
                Files.writeString(
                        path,
                        Json.write(attempt) + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException unwritable) {
                if (!isTold.getAndSet(true)) {
                    tell.accept("cannot write " + path
                            + "; after a --resume, timings.json lacks attempts from here on");
                }
            }
        };
    }
}
