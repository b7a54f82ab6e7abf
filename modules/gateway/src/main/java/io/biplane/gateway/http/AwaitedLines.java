package io.biplane.gateway.http;

import io.biplane.gateway.console.ConsoleOutput;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/** Lines whose HTTP request waits for the prompt's answer. Any thread. */
@NullMarked
final class AwaitedLines {
    /** A statement gets no answer while time is paused, or while its range has no quorum. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ToLongFunction<String> typist;
    private final BooleanSupplier isWorking;
    private final Duration patience;
    private final Map<Long, CompletableFuture<ConsoleOutput>> waiting = new TreeMap<>();

    record Answer(long line, String answer) {}

    /**
     * @param isWorking whether long work with a certain end is under way; patience starts after it
     */
    AwaitedLines(ToLongFunction<String> typist, BooleanSupplier isWorking, Duration patience) {
        this.isWorking = isWorking;
        this.patience = patience;
        this.typist = typist;
    }

    /** @throws IllegalArgumentException with the prompt's error, or if no answer comes */
    Answer ask(String line) throws InterruptedException {
        CompletableFuture<ConsoleOutput> answer = new CompletableFuture<>();
        long number;
        synchronized (this) {
            number = typist.applyAsLong(line.strip());
            waiting.put(number, answer);
        }
        try {
            ConsoleOutput output = await(answer);
            if (output.isError()) {
                throw new IllegalArgumentException(output.text());
            }
            return new Answer(number, output.text());
        } catch (TimeoutException | ExecutionException none) {
            throw new IllegalArgumentException(
                    "no answer within " + patience.toSeconds()
                            + " s; the line may still take effect."
                            + " Check whether time is paused or the cluster is unavailable.",
                    none);
        } finally {
            synchronized (this) {
                waiting.remove(number);
            }
        }
    }

    private ConsoleOutput await(CompletableFuture<ConsoleOutput> answer)
            throws InterruptedException, ExecutionException, TimeoutException {
        while (true) {
            boolean wasWorking = isWorking.getAsBoolean();
            try {
                return answer.get(patience.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException late) {
                if (!wasWorking && !isWorking.getAsBoolean()) {
                    throw late;
                }
            }
        }
    }

    synchronized void add(ConsoleOutput output) {
        CompletableFuture<ConsoleOutput> answer = waiting.get(output.line());
        if (answer != null && output.isLast()) {
            answer.complete(output);
        }
    }
}
